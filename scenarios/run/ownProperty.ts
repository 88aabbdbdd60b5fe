/**
 * Properties of your own, for runs of ZAB: each event that they watch has the type of its data, and a name that no event
 * has is an error. A property that waits for such an event would hold in every run.
 */
import type { ClientCommand, ZabObservation, ZabProcess } from '../../model/index.ts';
import {
  type DiskFault,
  type Fault,
  type Finding,
  type Mood,
  type ProcessId,
  type Property,
  property,
  type Unsynced,
} from '../../sim/index.ts';
import { ScenarioError, type ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { eventKinds } from '../story/words/events.ts';
import { suggest } from '../text/suggest.ts';
import type { ZabStates } from './serverFacts.ts';

type Nothing = Readonly<Record<never, never>>;
type Ends = { readonly from: ProcessId; readonly to: ProcessId };

/** What the simulator does to processes and links, with its data. */
interface OutsideEvents {
  readonly start: { readonly incarnation: number };
  readonly boot: { readonly incarnation: number };
  readonly kill: Nothing;
  readonly exit: { readonly code: number };
  readonly powerOff: { readonly unsynced: Unsynced; readonly lost: number; readonly torn: boolean };
  readonly pause: Nothing;
  readonly resume: Nothing;
  readonly clockChange: { readonly ratePpm: number; readonly jumpUs: number };
  readonly diskFault: DiskFault;
  readonly linkCut: Ends;
  readonly linkHeal: Ends;
  readonly retransmitted: Ends & { readonly port: string };
  readonly messageHeld: Ends & { readonly name: string };
  readonly messageReleased: Ends & { readonly name: string };
  readonly fault: Fault;
  /** What a story asks a client to do. */
  readonly command: { readonly command: ClientCommand };
}

type Observed = { readonly [One in ZabObservation as One['kind']]: One };
type Events = Observed & OutsideEvents;

/** Name of an event: `docs/events.md` lists them with their data. */
export type EventKind = keyof Events;

/** An event that a property watches. `kind` decides the type of `data`. */
export type WatchedEvent<Kind extends EventKind = EventKind> = {
  readonly [One in Kind]: {
    readonly kind: One;
    /** The server or client; 0: none, the event comes from outside. */
    readonly process: ProcessId;
    readonly atUs: number;
    /** Index of its row in the trace. */
    readonly row: number;
    readonly data: Events[One];
  };
}[Kind];

export interface OwnPropertyDefinition<Ghost, Kind extends EventKind> {
  readonly name: string;
  /** `always` by default. */
  readonly mood?: Mood;
  readonly watches: readonly Kind[];
  /** What the property remembers of a run, at its beginning. */
  init(): Ghost;
  /** Copies the first level of it: runs may fork. */
  copy(ghost: Ghost): Ghost;
  /** Whether `observe` returns `HELD` for each case that it judges. By default each event that it watches is a case. */
  readonly countsCases?: boolean;
  /** @returns For `always`, what breaks the property; for `sometimes`, what reaches it; otherwise `HELD` or null. */
  observe(ghost: Ghost, event: WatchedEvent<Kind>, states: ZabStates): Finding | null;
  /** For `eventually`: virtual time by which something must have happened; Infinity if nothing is due. */
  deadlineUs?(ghost: Ghost): number;
}

/** @returns A property for `runScenario`, `beginRun` and `breachOf`. @throws ScenarioError if an event does not exist. */
export function ownProperty<Ghost, const Kind extends EventKind>(
  definition: OwnPropertyDefinition<Ghost, Kind>,
): Property<ZabProcess> {
  const checked = property<Ghost, ZabProcess>({
    mood: 'always',
    ...definition,
    // Only the kinds in `watches` arrive here, with the data that the tables above give them.
    observe: (ghost, seen, states) => definition.observe(ghost, seen as WatchedEvent<Kind>, states),
  });
  requireKnownEvents([checked]);
  return checked;
}

const known: readonly string[] = [...eventKinds, 'fault', 'command'];

/** @throws ScenarioError about the first event that does not exist. */
export function requireKnownEvents(properties: readonly Property<ZabProcess>[]): void {
  for (const { name, watches } of properties) {
    const word = watches.find((kind) => !known.includes(kind));
    if (word === undefined) continue;
    const params = { kind: 'event', word, suggestion: suggest(word, known), known } as const;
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
  const unseen = new Set(mood === 'sometimes' ? [] : watches);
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
