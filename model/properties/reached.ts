/** Properties of mood `sometimes`: places that a search must reach, or its silence about everything else proves nothing. */
import type { ProcessStates } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { ZabProcess } from '../server/server.ts';
import { type Check, statelessCheck } from './record.ts';

type Kind = ZabObservation['kind'];
type ObservationOf<K extends Kind> = Extract<ZabObservation, { readonly kind: K }>;

/** What the records of all situations have in common. */
export const situation = {
  mood: 'sometimes',
} as const;

/** @returns The check that finds the first observation of this kind for which `isIt` holds. */
export function reached<K extends Kind>(
  watched: K,
  isIt: (observation: ObservationOf<K>, process: number, states: ProcessStates<ZabProcess>) => boolean = () =>
    true,
): Check {
  return statelessCheck({
    watches: [watched],
    observe: (_ghost, { process, row, data }, states) =>
      isIt(data as ObservationOf<K>, process, states) ? { rows: [row], values: { server: process } } : null,
  });
}
