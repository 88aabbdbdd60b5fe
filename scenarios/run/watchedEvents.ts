/** The events that a claim or an added property watches must exist. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { TICK } from '../../sim/tick.ts';
import { eventKinds } from '../story/words/events.ts';
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { suggest } from '../text/suggest.ts';
import { GAVE_UP, INPUT } from '../../sim/property.ts';

export const watchableEvents: readonly string[] = [...eventKinds, 'fault', 'command'];

/** @throws ScenarioError about the first event that does not exist. */
export function requireKnownEvents(properties: readonly Property<ZabProcess>[]): void {
  const known = watchableEvents;
  for (const { name, watches } of properties) {
    const word = watches.find(
      (kind) => ![TICK, GAVE_UP].includes(kind) && !kind.startsWith(INPUT) && !known.includes(kind),
    );
    if (word === undefined) continue;
    const suggestion = suggest(word, known);
    const params = { kind: 'event', word, suggestion, known } as const;
    throw new ScenarioError(['properties', name, 'watches'], { id: 'error.unknownWord', params });
  }
}
