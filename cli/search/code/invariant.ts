/** An invariant of the user over a story, as a property. */
import { fileURLToPath } from 'node:url';
import { inspect, types } from 'node:util';
import type { ZabProcess } from '../../../model/index.ts';
import {
  type EventKind,
  ownProperty,
  resolveScenario,
  type Scenario,
  suggest,
} from '../../../scenarios/index.ts';
import { type EnsembleView, ensembleView, ServerView } from '../../../scenarios/run/ensembleView.ts';
import type { TimedProperty } from '../../../scenarios/run/play.ts';
import type { ZabStates } from '../../../scenarios/run/serverFacts.ts';
import { castOf } from '../../../scenarios/story/resolve/resolve.ts';
import { eventKinds } from '../../../scenarios/story/words/events.ts';
import type { Property } from '../../../sim/index.ts';
import type { Place } from '../../files/files.ts';
import { findStory } from '../../files/storySource.ts';
import { isMistake } from '../../live/programs/playOwn.ts';
import { InputError } from '../../terminal/errors.ts';
import { tell } from '../../terminal/language/message.ts';

/** A claim about the servers, whatever goes wrong. */
export interface Invariant {
  /** A story: its file, the name of a built-in one, or its content. */
  readonly story: string | URL | Scenario;
  /**
   * What must be true after each event, in each virtual second, and at the end of the run. It is violated if it throws, or
   * returns false, null, 0, NaN or ''. Or a property of `ownProperty`, which can remember what has happened.
   */
  readonly always: ((ensemble: EnsembleView) => unknown) | Property<ZabProcess>;
  /** Adds random faults to those of the story; true by default. */
  readonly faults?: boolean;
}

/** What an option must be, for messages, and the test of it. */
export type OptionRule = readonly [expected: string, isRight: (value: unknown) => boolean];

export const isBoolean: OptionRule = ['true | false', (value) => typeof value === 'boolean'];

/** A property of the mood `sometimes` cannot be violated. */
const isProperty = (value: Partial<Property<ZabProcess>> | null): boolean =>
  typeof value?.observe === 'function' &&
  Array.isArray(value.watches) &&
  value.watches.length > 0 &&
  value.mood !== 'sometimes';

export const invariantRules = {
  story: [
    "'story.yaml' | { zablab: 1, … }",
    (value) => typeof value === 'string' || (typeof value === 'object' && value !== null),
  ],
  always: [
    '(ensemble) => … | ownProperty({ … })',
    (value) => typeof value === 'function' || isProperty(value as null),
  ],
  faults: isBoolean,
} satisfies Record<string, OptionRule>;

/** @param path - Begins the message, if it is not empty. @throws InputError about an option that is unknown, wrong or missing. */
export function checkOptions(
  options: object,
  rules: Readonly<Record<string, OptionRule>>,
  required: readonly string[],
  path: string,
): void {
  const known = Object.keys(rules);
  for (const key of new Set([...Object.keys(options), ...required])) {
    const value: unknown = Reflect.get(options, key);
    if (value === undefined && !required.includes(key)) continue;
    const rule = known.includes(key) ? rules[key] : undefined;
    if (rule === undefined)
      throw new InputError({
        id: 'invariant.unknownOption',
        params: { path, key, suggestion: suggest(key, known), known },
      });
    const found = typeof value === 'number' ? String(value) : value === null ? 'null' : typeof value;
    if (!rule[1](value))
      throw new InputError({ id: 'invariant.wrongOption', params: { path, key, expected: rule[0], found } });
  }
}

/** @throws An input error about the story. */
export function storyOf(story: Invariant['story'], place: Place): Scenario {
  if (story instanceof URL) return findStory(fileURLToPath(story), place).scenario;
  if (typeof story === 'string') return findStory(story, place).scenario;
  resolveScenario(story);
  return story;
}

/** Not the object that an assertion returns. */
const isData = (value: unknown): boolean =>
  value instanceof ServerView || typeof value === 'string' || typeof value === 'number';

/** Every event may change what an invariant is about. @param mistake - What is thrown for an error in its code. */
export function propertyOf(
  name: string,
  holds: Invariant['always'],
  story: Scenario,
  mistake = (error: Error): Error => error,
): Property<ZabProcess> | TimedProperty {
  if (typeof holds !== 'function') return holds;
  const { servers } = castOf(story);
  const seen = { nothing: false, data: false };
  /** @returns Null if it holds. */
  const violation = (states: ZabStates, atUs: number): { readonly message?: string } | null => {
    try {
      const result: unknown = holds(ensembleView(states, servers, atUs));
      if (result instanceof Promise) {
        result.catch(() => {});
        throw new TypeError(tell({ id: 'invariant.wrongAsync', params: {} }, 'en'));
      }
      // `servers.find(…)` returns nothing, too, and `servers.map(…)` is true whatever it contains.
      seen.nothing ||= result === undefined;
      seen.data ||= isData(result);
      const isAlwaysTrue =
        typeof result === 'function' ||
        types.isGeneratorObject(result) ||
        (Array.isArray(result) && result.includes(false));
      if (isAlwaysTrue || (seen.nothing && seen.data))
        throw new TypeError(
          tell(
            {
              id: 'invariant.wrongResult',
              params: {
                found: isAlwaysTrue ? (Array.isArray(result) ? '[… false …]' : 'function') : 'undefined',
              },
            },
            'en',
          ),
        );
      // A function of assertions returns nothing.
      return result === undefined || Boolean(result) ? null : {};
    } catch (error) {
      if (isMistake(error)) throw mistake(error);
      return {
        message: error instanceof Error ? error.message : typeof error === 'string' ? error : inspect(error),
      };
    }
  };
  const watching = ownProperty({
    name,
    watches: eventKinds as readonly EventKind[],
    init: () => null,
    copy: () => null,
    observe(_ghost, { row, atUs }, states) {
      const values = violation(states, atUs);
      return values === null ? null : { rows: [row], values };
    },
  });
  const failureAt: TimedProperty['failureAt'] = ({ world }) => {
    const found = violation(world.states(), world.nowUs);
    return (
      found && { property: name, event: world.eventCount, atUs: world.nowUs, message: found.message ?? null }
    );
  };
  return Object.assign(watching, { failureAt });
}
