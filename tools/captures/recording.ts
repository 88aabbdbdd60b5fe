/**
 * A checked recording of a real ensemble: what was done to it, what it showed at labelled moments, what its
 * servers logged. Times are integer microseconds from the start of the case.
 */
import type { Zxid } from '../../model/index.ts';

export interface Recording {
  /** Its name. */
  readonly name: string;
  readonly kind: string;
  readonly config: RecordedConfig;
  readonly actions: readonly RecordedAction[];
  readonly snapshots: readonly RecordedSnapshot[];
  /** In the order of their times. */
  readonly events: readonly LoggedEvent[];
}

export interface RecordedConfig {
  /** All sids, observers too, ascending. */
  readonly servers: readonly number[];
  readonly observers: readonly number[];
  readonly tickTime: number;
  readonly initLimit: number;
  readonly syncLimit: number;
  /** Command line of the JVM: `-Dzookeeper.commitLogCount=600`. */
  readonly java: readonly string[];
}

/** `index`: its place in the recording. */
export type RecordedAction = { readonly index: number; readonly atUs: number } & (
  | { readonly do: 'start' | 'kill' | 'sigstop' | 'sigcont'; readonly sid: number }
  /** A `write` ended at this time. For a `write-no-answer` the client did not wait. */
  | {
      readonly do: 'write' | 'write-no-answer';
      readonly sid: number;
      readonly count: number;
      /** Path of the first node. */
      readonly first: string;
    }
  /** Ended at this time. */
  | { readonly do: 'exists'; readonly path: string; readonly result: readonly FoundOn[] }
);

/** Whether a server found the node; null if it answered something else or nothing. */
export interface FoundOn {
  readonly sid: number;
  readonly found: boolean | null;
}

export interface RecordedSnapshot {
  readonly index: number;
  readonly label: string;
  readonly atUs: number;
  /** By sid, ascending. */
  readonly servers: readonly RecordedServer[];
}

/** The state of one server. */
export interface RecordedServer {
  readonly sid: number;
  /** Also false if it is stopped. */
  readonly up: boolean;
  /** The mode from `srvr`, or `looking` if it serves no clients; null if it was not asked. */
  readonly state: string | null;
  /** The Zxid from `srvr`; null if it shows no Zxid. */
  readonly zxid: Zxid | null;
  /** The epoch files; null if they do not exist yet. */
  readonly acceptedEpoch: number | null;
  readonly currentEpoch: number | null;
}

/** The log lines that are compared, by the names that the recorder gave them. */
export type LoggedEvent = { readonly atUs: number; readonly sid: number } & (
  | { readonly ev: 'elect.start' }
  | { readonly ev: 'state'; readonly state: string }
  /** "Have quorum of supporters". */
  | { readonly ev: 'newleader'; readonly zxid: Zxid }
  | { readonly ev: 'sync.with'; readonly learner: number; readonly peer: Zxid }
  /** `rest` is the rest of the line. */
  | { readonly ev: 'sync.send'; readonly what: string; readonly rest: string }
  /** The learner truncates its log. */
  | { readonly ev: 'sync.trunc' }
  /** "NEWLEADER ACK … is from a different epoch". */
  | { readonly ev: 'newleader.ack.refused'; readonly what: string }
  /** Among others "Shutdown called. For the reason …". */
  | { readonly ev: 'leader.lost'; readonly what: string }
);
