/** What clients asked, when, and what they were answered: the form into which every format of a history is read. */

/** What an operation does to its key, or shows of it. */
export type Effect =
  /** Nothing that a check of one key could use. */
  | 'none'
  /** The key has `value`; null: a znode without it. */
  | 'read'
  | 'absent'
  | 'present'
  /** The znode exists, with another version than `ifVersion`. */
  | 'otherVersion'
  /** The value is not `expected`. */
  | 'otherValue'
  /** Writes whether or not the key exists. */
  | 'write'
  | 'set'
  | 'create'
  | 'delete'
  | 'compareAndSet'
  | 'append';

export interface Operation {
  /** Where it is in the file; for a part of a multi, the line of the multi. */
  readonly line: number;
  /** A client within one session. */
  readonly session: string;
  readonly verb: string;
  /** Empty: about no single key. */
  readonly key: string;
  readonly effect: Effect;
  /** `lost`: no reply, so it may have happened, or may still happen. `failed`: it changed nothing. */
  readonly outcome: 'ok' | 'lost' | 'failed';
  /** Written or read; null: none. */
  readonly value: string | null;
  /** For `compareAndSet` and `otherValue`. */
  readonly expected: string | null;
  /** −1: any. */
  readonly ifVersion: number;
  /** After the operation; −1: not recorded. */
  readonly version: number;
  /** Of the request, in milliseconds or, without times, in lines. */
  readonly from: number;
  /** Of the reply; infinite if there was none. */
  readonly to: number;
  /** Of the reply; 0: not recorded. */
  readonly zxid: number;
  /** Parts of the same multi have the same number; 0: no part. */
  readonly multi: number;
  /** The znode can vanish without a request: it is ephemeral, a container, or has a time to live. */
  readonly vanishes: boolean;
  /** It vanishes only when the session that created it has ended. */
  readonly isEphemeral?: boolean;
  /** The names that a `children` returned. */
  readonly children?: readonly string[] | undefined;
  /** The error, such as `NOTEMPTY`. */
  readonly result?: string;
  /** One of the names that a sequential `create` without a reply may have got. */
  readonly isGuess?: true;
  /** Set if this is not in the history, but follows from that operation. */
  readonly origin?: Operation;
}

export interface History {
  readonly operations: readonly Operation[];
  /** Whether `from` and `to` are times. */
  readonly hasTimes: boolean;
  /** Whether znodes may have existed before the first operation. If not, every key begins without a value. */
  readonly mayHaveBegun: boolean;
  /** The format of a checker of linearizability: reads are expected to be linearizable, too. */
  readonly readsAreLinearizable: boolean;
  /** How old the data of a read may be, in milliseconds. */
  readonly staleMs: number;
  /** The sessions whose end the history shows. */
  readonly sessionEnds?: ReadonlyMap<string, SessionEnd>;
}

export interface SessionEnd {
  readonly at: number;
  /** `expired`: its client got `SESSIONEXPIRED`. `replaced`: its client got a reply in a later session, so this one will time out. */
  readonly how: 'expired' | 'replaced';
}

/** (`syncLimit` 5 + 1) × `tickTime` 2 s: after that, a server without its leader has closed its connections. */
export const STALE_MS = 12_000;

export const emptyOperation: Operation = {
  line: 0,
  session: '',
  verb: '',
  key: '',
  effect: 'none',
  outcome: 'ok',
  value: null,
  expected: null,
  ifVersion: -1,
  version: -1,
  from: 0,
  to: 0,
  zxid: 0,
  multi: 0,
  vanishes: false,
};

/** Whether the operation gives the key another value, if it happens. */
export const changes = ({ effect }: Operation): boolean =>
  effect === 'write' ||
  effect === 'set' ||
  effect === 'create' ||
  effect === 'delete' ||
  effect === 'compareAndSet' ||
  effect === 'append';

/** In the order of their requests. */
export const byRequest = (a: Operation, b: Operation): number => a.from - b.from || a.line - b.line;

/** The verb of the write that gives a register its initial value. It belongs to no session. */
export const INITIAL = 'initial value';

/** Ends the key of a znode whose number is not known. */
export const SEQUENCE = '\n#';
