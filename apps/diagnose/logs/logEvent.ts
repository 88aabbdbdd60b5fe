import type { EventKind, Fields, Reason } from './messages.ts';

export interface LogEvent extends Fields {
  readonly kind: EventKind;
  readonly file: string;
  readonly line: number;
  /** Milliseconds, by the clock of its server. */
  at: number;
  /** The server that wrote it, as far as is known. */
  id: number | null;
  reason: Reason | null;
  /** How many times it came in a row, and when last. Of a start, `lastAt` is the time of the line before it. */
  times: number;
  lastAt: number;
  lastLine: number;
  /** Whether its own line, or the first line of its message, has the id. */
  readonly hasId: boolean;
  /** Of a session: how many clients have asked for one since, and got none. */
  unanswered?: number;
  /** If its server looks for a leader, the next line must come this soon after `lastAt`. */
  quietMs: number;
}
