/** The events that a property of a user watches: they must exist, and should occur. */
import type { ZabProcess } from '../../model/index.ts';
import { type Property, property, type SeenObservation } from '../../sim/index.ts';
import { TICK } from '../../sim/tick.ts';
import { eventNamed, eventWords, plainNameOf } from '../story/words/events.ts';
import { ScenarioError, type ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { suggest } from '../text/suggest.ts';
import { warning } from './account/account.ts';
import { type Doubt, DOUBT, NOTES } from './ownFinding.ts';
import type { ZabStates } from './serverFacts.ts';
import { GAVE_UP, INPUT } from '../../sim/property.ts';

export const watchableEvents: readonly string[] = [...eventWords, 'fault', 'command'];

/** @throws ScenarioError about the first event that does not exist. */
export function requireKnownEvents(properties: readonly Property<ZabProcess>[]): void {
  const known = watchableEvents;
  for (const { name, watches } of properties) {
    const word = watches.find(
      (kind) =>
        ![TICK, GAVE_UP].includes(kind) &&
        !kind.startsWith(INPUT) &&
        (!known.includes(kind) || eventNamed(kind) !== kind),
    );
    if (word === undefined) continue;
    const suggestion = known.includes(word) ? eventNamed(word) : suggest(word, known);
    const params = { kind: 'event', word, suggestion, known } as const;
    throw new ScenarioError(['properties', name, 'watches'], { id: 'error.unknownWord', params });
  }
}

/** A property whose events come from rows of other kinds has this key. It watches more kinds than its user has named. */
export const DERIVED = Symbol.for('zablab.derived');

export interface Derived {
  readonly kinds: readonly string[];
  readonly eventsIn: (row: SeenObservation, states: ZabStates, known: unknown) => readonly string[];
}

/**
 * A property holds in every run that lacks its events, which proves nothing.
 *
 * @param sometimes - `demanded`: a property of that mood leaves no verdict unless it is reached.
 * @returns The same property, which says why it has no verdict, and the events that it watches and has not seen in any run so far.
 */
export function withUnseen(
  own: Property<ZabProcess>,
  sometimes: 'demanded' | 'reported' = 'reported',
): {
  readonly watched: Property<ZabProcess>;
  readonly unseen: ReadonlySet<string>;
} {
  const { name, mood, watches, knows, alsoKnows = null, countsCases = false } = own;
  const derived = Reflect.get(own, DERIVED) as Derived | undefined;
  const kinds = (derived?.kinds ?? watches).filter((kind) => kind !== TICK);
  // A property of the mood `sometimes` reports by itself that it was not reached.
  const unseen = new Set(mood === 'sometimes' ? [] : kinds);
  const events = kinds.map(plainNameOf);
  const doubtOf = (ghost: unknown, hasSeen: boolean): Doubt | undefined => {
    if (mood === 'sometimes') return sometimes === 'demanded' ? { idle: 'notReached', events } : undefined;
    const dueUs = mood === 'eventually' ? own.deadlineUs(ghost) : Number.POSITIVE_INFINITY;
    if (Number.isFinite(dueUs)) return { idle: 'owed', isOpen: true, dueUs };
    return mood === 'eventually'
      ? { idle: 'neverDue' }
      : { idle: hasSeen ? 'noJudgement' : 'noEvent', events };
  };
  const warnings = () =>
    events.map((event) =>
      warning(event, unseen.has(eventNamed(event)) && { id: 'account.unseen', params: { name, event } }),
    );
  // Not a spread: the property may be an instance of a class.
  const watched = property<
    { readonly own: unknown; [DOUBT]: Doubt | undefined },
    ZabProcess,
    unknown,
    unknown
  >({
    name,
    mood,
    watches,
    ...(knows && { knows }),
    ...(alsoKnows && { alsoKnows }),
    countsCases,
    init() {
      const ghost = own.init();
      return {
        own: ghost,
        [DOUBT]: doubtOf(ghost, false),
        ...(sometimes === 'demanded' && { [NOTES]: { entriesOf: warnings } }),
      };
    },
    copy: (ghost) => ({ ...ghost, own: own.copy(ghost.own) }),
    deadlineUs: (ghost) => own.deadlineUs(ghost.own),
    observe(ghost, seen, states, shared, also) {
      const come = derived?.eventsIn(seen, states, shared) ?? [seen.kind];
      for (const kind of come) unseen.delete(kind);
      const finding = own.observe(ghost.own, seen, states, shared, also);
      if (come.length > 0) ghost[DOUBT] = doubtOf(ghost.own, true);
      return finding;
    },
  });
  return { watched, unseen };
}

export const unseenWarning = (name: string, kind: string): ScenarioWarning => ({
  path: ['properties', name, 'watches'],
  problem: { id: 'error.neverSeen', params: { kind: plainNameOf(kind) } },
  within: null,
});
