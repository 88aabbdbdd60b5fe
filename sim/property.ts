/**
 * Properties of runs. A property watches some kinds of observations and keeps ghost state: knowledge of the whole run that no process has,
 * that survives crashes and forks with the world. It is incremental: its cost follows what it watches, not the length of the run.
 */
import type { ProcessStates } from './actor.ts';
import type { SeenObservation } from './kernel/seenObservation.ts';

/**
 * `always`: must hold in every state of every run; one breach is a bug.
 * `sometimes`: must be reached in some run; a search that never reaches it has proved nothing.
 * `eventually`: must come true within a bound after it is owed.
 */
export type Mood = 'always' | 'sometimes' | 'eventually';

/** What a property found: a breach of `always`, a witness of `sometimes`. */
export interface Finding {
  /** Rows of the trace that show it. */
  readonly rows: readonly number[];
  /** The values that show it, plain data. */
  readonly values: Readonly<Record<string, unknown>>;
  /** When it was so, if that was before the observation that has shown it. */
  readonly atUs?: number;
  /** Marks `HELD`, of which each bundle of the package has its own. */
  readonly isHeld?: true;
}

/** A property that watches this sees each wait of the plan that reaches its time limit. */
export const GAVE_UP = 'gaveUp';

/** A property that watches this, followed by the name of a channel, a timer, a disk operation or a dialled port, sees each of its events before their observations. */
export const INPUT = 'input ';

/** What `observe` returns when it had something to judge, and the property held. */
export const HELD: Finding = { rows: [], values: {}, isHeld: true };

/**
 * What several properties know together: ghost state that none of them owns. It is updated once for each observation that it
 * watches, before any property sees that observation.
 */
export interface Knowledge<Known, State> {
  readonly watches: readonly string[];
  init(): Known;
  /** Copies the first level, as `Actor.copy` does. */
  copy(known: Known): Known;
  /** @param event - Number of the event, which a run always passes. All observations of one event come with the same states. */
  note(known: Known, seen: SeenObservation, states: ProcessStates<State>, event?: number): void;
  /** As that of a property. */
  forget?(known: Known, before: number, gone?: readonly Party[]): void;
}

/** Someone outside the world who has talked to its processes, such as a client with its session. */
export interface Party {
  readonly id: number;
  readonly name: string;
}

export interface PropertyDefinition<Ghost, State, Known = null, Also = null> {
  readonly name: string;
  readonly mood: Mood;
  /** Kinds of observations, the kernel's (`start`, `kill`, `fault` …) or the protocol's. */
  readonly watches: readonly string[];
  init(): Ghost;
  /** Copies the first level, as `Actor.copy` does. */
  copy(ghost: Ghost): Ghost;
  /** What it shares with other properties, if anything: read only. */
  readonly knows?: Knowledge<Known, State>;
  /** A second thing that it shares. */
  readonly alsoKnows?: Knowledge<Also, State>;
  /** Whether `observe` returns `HELD` for each case that it judges. Otherwise each observation that it watches counts as a case. */
  readonly countsCases?: boolean;
  /** Takes note of one observation. @returns What it found, `HELD`, or null. */
  observe(
    ghost: Ghost,
    seen: SeenObservation,
    states: ProcessStates<State>,
    known: Readonly<Known>,
    also: Readonly<Also>,
  ): Finding | null;
  /** Of `eventually`: the virtual time by which something owed must have come true; Infinity while nothing is owed. */
  deadlineUs?(ghost: Ghost): number;
  /** Of `eventually`: whether a fault keeps it from expecting anything at this moment. Only a property with this can be undecided. */
  isOff?(ghost: Ghost, known: Readonly<Known>, also: Readonly<Also>): boolean;
  /** Of `eventually`: what shows that this time has passed; by default, only the time. */
  overdue?(ghost: Ghost): Finding;
  /** Frees what it knows of the time before a position that the protocol defines, in all copies of the ghost: see `Run.forget`. */
  forget?(ghost: Ghost, before: number, gone?: readonly Party[]): void;
}

/** A property whose ghost only it understands. */
export interface Property<State> {
  readonly name: string;
  readonly mood: Mood;
  readonly watches: readonly string[];
  init(): unknown;
  copy(ghost: unknown): unknown;
  readonly knows: Knowledge<unknown, State> | null;
  readonly alsoKnows?: Knowledge<unknown, State> | null;
  readonly countsCases?: boolean;
  observe(
    ghost: unknown,
    seen: SeenObservation,
    states: ProcessStates<State>,
    known: unknown,
    also?: unknown,
  ): Finding | null;
  deadlineUs(ghost: unknown): number;
  isOff?(ghost: unknown, known: unknown, also: unknown): boolean;
  overdue?(ghost: unknown): Finding;
  forget?(ghost: unknown, before: number, gone?: readonly Party[]): void;
}

/** Hides the type of the ghost, so that properties of different ghosts fit in one list. */
export const property = <Ghost, State, Known = null, Also = null>(
  definition: PropertyDefinition<Ghost, State, Known, Also>,
): Property<State> => Object.assign(blankProperty(), definition);

/** Tuned: with their fields in one order, V8 sees one shape where all properties are called. */
const blankProperty = () => ({
  name: '',
  mood: '',
  watches: [] as readonly string[],
  init: null as unknown,
  copy: null as unknown,
  observe: null as unknown,
  knows: null,
  alsoKnows: null,
  countsCases: false,
  deadlineUs: () => Number.POSITIVE_INFINITY,
  forget: () => {},
});

/** What became of a property in one run. */
export interface PropertyVerdict {
  readonly name: string;
  readonly mood: Mood;
  /** `always`: never broken. `sometimes`: reached. `eventually`: nothing owed is overdue. */
  readonly held: boolean;
  /** How many cases it has judged, a violation included. 0: the run says nothing about it. */
  readonly exercised: number;
  /** It has held so far. `excused`: a fault has turned it off. `waiting`: a deadline is still to come. */
  readonly undecided?: 'excused' | 'waiting';
  /** What decided it, if something did, and when. */
  readonly found: { readonly finding: Finding; readonly event: number; readonly atUs: number } | null;
}
