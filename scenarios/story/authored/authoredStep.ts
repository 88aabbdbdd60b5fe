/** The steps of a story, as people write them: one moment and one verb each. */
import type { FaultRecords } from '../verbs/faults.ts';
import type { StepsOf } from '../verbs/record.ts';
import type { AuthoredExpectation } from './authoredExpectation.ts';
import type { AuthoredService } from './authoredService.ts';
import type { AuthoredTarget, Time } from './values.ts';

export type { AuthoredDiskPlace, AuthoredMessage, AuthoredTarget, AuthoredTargets } from './values.ts';
import type { Gate } from '../words/vocabulary.ts';

/** When a step happens: exactly one of these forms. */
type AuthoredMoment =
  /** With `behind`: after this many events of the same instant, other steps among them; without it, before all that is not a step. */
  | { readonly at: Time; readonly behind?: number }
  /** This long after the step before. */
  | { readonly then: Time }
  /** `times` times, the first at `from` (by default one interval after the start). */
  | { readonly every: Time; readonly from?: Time; readonly times: number }
  /** `wait` after the `nth` event of this kind; further fields narrow down which events count. */
  | { readonly when: AuthoredWhen; readonly wait?: Time }
  /** The same as one line: `2nd appended by 3`, `stateChanged by 3 with to LEADING, leader 3`. */
  | { readonly after: string; readonly wait?: Time };

export interface AuthoredWhen {
  readonly event: string;
  /** The server that saw it; of what clients see, the client. */
  readonly by?: number;
  /** By default 1. */
  readonly nth?: number;
  /**
   * Any other key is a field of the event that must have this value. Undefined only for those who compile without
   * `exactOptionalPropertyTypes`, where the optional keys above include it; the checker refuses it.
   */
  readonly [field: string]: string | number | boolean | null | undefined;
}

/** Which server a client uses, and which client it is: 1 by default. */
interface Asked {
  /** `any`, the default: the client finds a server by itself, and another when that fails. */
  readonly through?: AuthoredTarget | 'any';
  readonly client?: number;
}

/** `own`: a session for this step alone, opened before and closed after it. `kept`: the client's open one, or one that stays open. */
interface InSession {
  readonly session?: 'own' | 'kept';
}

export interface AuthoredWrite extends Asked, InSession {
  readonly path: string;
  readonly value: string | number;
  /** How often; above 1 the paths are `path0`, `path1` … . */
  readonly count?: number;
  /** How many may wait for their answers at once; by default 1. */
  readonly window?: number;
}

/** What clients ask for. */
export type AuthoredRequest =
  | { readonly write: AuthoredWrite }
  | { readonly read: Asked & InSession & { readonly path: string } }
  | { readonly sync: Asked & InSession }
  | { readonly open: Asked }
  | { readonly close: Asked };

/** What happens to processes, and to what lies between them: a verb of [verbs.md](verbs.md) with its fields. */
export type AuthoredFault = StepsOf<FaultRecords>;

/** The `then` steps below it wait with it. If its time is over, they never happen. */
export type AuthoredWait = {
  /** Servers that must serve, or `reconfig`: the last such step above it must be committed. */
  readonly waitFor: number | readonly number[] | 'all' | 'running' | 'reconfig';
  /** By default two minutes. */
  readonly atMost?: Time;
  /** What it asks of these servers; by default that they serve. */
  readonly gate?: Gate;
};

/** What a step does: exactly one verb. */
export type AuthoredAction =
  AuthoredFault | AuthoredRequest | AuthoredService | AuthoredWait | { readonly expect: AuthoredExpectation };

export type AuthoredStep = AuthoredMoment &
  AuthoredAction & {
    /** From its moment on, the step waits for a request: `2nd create under /locks by 1`. */
    readonly on?: string;
    /** A run can pass although this step never happens, or finds nothing to act on. */
    readonly optional?: boolean;
    /** The error that its request must get, such as `NODEEXISTS`; or a list of those that it may get, in which `OK` is success. */
    readonly error?: string | readonly string[];
  };
