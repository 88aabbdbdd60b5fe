/** The events that a property of a user watches: they must exist, and should occur. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { TICK } from '../../sim/tick.ts';
import { eventNamed, eventWords } from '../story/words/events.ts';
import { ScenarioError, type ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { suggest } from '../text/suggest.ts';

const known: readonly string[] = [...eventWords, 'fault', 'command'];

/** @throws ScenarioError about the first event that does not exist. */
export function requireKnownEvents(properties: readonly Property<ZabProcess>[]): void {
  for (const { name, watches } of properties) {
    const word = watches.find(
      (kind) => kind !== TICK && (!known.includes(kind) || eventNamed(kind) !== kind),
    );
    if (word === undefined) continue;
    const suggestion = known.includes(word) ? eventNamed(word) : suggest(word, known);
    const params = { kind: 'event', word, suggestion, known } as const;
    throw new ScenarioError(['properties', name, 'watches'], { id: 'error.unknownWord', params });
  }
}

/**
 * A property holds in every run that lacks its events, which proves nothing.
 *
 * @returns The same property, and the events that it watches and has not seen in any run so far.
 */
export function withUnseen(own: Property<ZabProcess>): {
  readonly watched: Property<ZabProcess>;
  readonly unseen: ReadonlySet<string>;
} {
  const { name, mood, watches, knows, alsoKnows = null, countsCases = false } = own;
  // A property of the mood `sometimes` reports by itself that it was not reached.
  const unseen = new Set(mood === 'sometimes' ? [] : watches.filter((kind) => kind !== TICK));
  // Not a spread: the property may be an instance of a class.
  const watched: Property<ZabProcess> = {
    name,
    mood,
    watches,
    knows,
    alsoKnows,
    countsCases,
    init: () => own.init(),
    copy: (ghost) => own.copy(ghost),
    deadlineUs: (ghost) => own.deadlineUs(ghost),
    observe: (ghost, seen, states, shared, also) => {
      unseen.delete(seen.kind);
      return own.observe(ghost, seen, states, shared, also);
    },
  };
  return { watched, unseen };
}

export const unseenWarning = (name: string, kind: string): ScenarioWarning => ({
  path: ['properties', name, 'watches'],
  problem: { id: 'error.neverSeen', params: { kind } },
  within: null,
});
