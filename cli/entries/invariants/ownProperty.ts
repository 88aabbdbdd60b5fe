/** `ownProperty` for test files: a mistake in its definition is told in the language of the user. */
import type { ZabProcess } from '../../../model/index.ts';
import {
  type EventKind,
  type OwnPropertyDefinition,
  ownProperty as propertyOf,
} from '../../../scenarios/run/ownProperty.ts';
import type { Property } from '../../../sim/index.ts';
import { forUser, testContext } from './report.ts';

/** @returns A property for `always`. @throws Error about its definition. */
export function ownProperty<Ghost = Record<string, unknown>, const Kind extends EventKind = EventKind>(
  definition: OwnPropertyDefinition<Ghost, Kind>,
): Property<ZabProcess> {
  try {
    return propertyOf(definition);
  } catch (error) {
    throw forUser(error, testContext());
  }
}
