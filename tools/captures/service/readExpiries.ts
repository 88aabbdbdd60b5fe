/** Reads how long recorded sessions outlived their clients. */
import { configOf, SESSIONS_MAX } from '../readRecording.ts';
import type { RecordedConfig } from '../recording.ts';
import {
  checked,
  integer,
  type Keyed,
  listOf,
  object,
  text,
  type ValueOf,
  word,
} from '../../../scenarios/story/shape/typed.ts';
import { seconds, secondsToUs } from '../seconds.ts';
import type { RecordedLine } from '../../../scenarios/story/syntax/json.ts';
import { INT_MAX } from './readSequence.ts';
import type { ServerMode } from '../../../apps/conform/lockstep/replyFields.ts';
import { serverModes } from './recordedServers.ts';
import { parsedCase } from '../mistake.ts';

export interface RecordedExpiry {
  /** Its place in the recording: `outcome.rows[3]`. */
  readonly place: string;
  readonly askedMs: number;
  readonly timeoutMs: number;
  readonly connectedTo: ServerMode;
  readonly lastPingMs: number;
  readonly goneMs: number;
}

export interface RecordedExpiries {
  readonly name: string;
  readonly config: RecordedConfig;
  /** When the leader that expired the sessions began to lead; null where it did before they began. */
  readonly leaderStartMs: number | null;
  readonly expiries: readonly RecordedExpiry[];
}

/** What is recorded of sessions: `session moves` and `reaping` lack the requests, so they cannot be replayed. */
const kinds = ['session expiry', 'session expiry over a leader change', 'session moves', 'reaping'] as const;

export const isOfSessions = ({ kind }: Keyed): boolean => kinds.some((known) => known === kind);

const timeout = integer(1, 3_600_000);
const times = { lastPing: seconds, gone: seconds };
const rowShape = object({
  connectedTo: word(...serverModes),
  asked: integer(1, INT_MAX),
  negotiated: timeout,
  ...times,
});
const caseShape = object({ case: text, kind: word(...kinds), config: object({}), outcome: object({}) });

const toMs = (time: number): number => secondsToUs(time) / 1_000;

const expiryOf = (row: ValueOf<typeof rowShape>, place: string): RecordedExpiry => ({
  place,
  askedMs: row.asked,
  timeoutMs: row.negotiated,
  connectedTo: row.connectedTo,
  lastPingMs: toMs(row.lastPing),
  goneMs: toMs(row.gone),
});

/** @throws ScenarioError with its position. */
export const readExpiries = (line: RecordedLine): RecordedExpiries =>
  parsedCase(line, (value) => {
    const { case: name, kind, config, outcome } = checked(caseShape, value);
    // Only `tickTime` is required.
    const defaults = { servers: [1, 2, 3], observers: [], initLimit: 10, syncLimit: 5, java: [] };
    const common = { name, config: configOf({ ...defaults, ...config }), leaderStartMs: null, expiries: [] };
    if (kind === 'session expiry') {
      const { rows } = checked(object({ rows: listOf(rowShape, 0, SESSIONS_MAX) }), outcome, ['outcome']);
      return { ...common, expiries: rows.map((row, index) => expiryOf(row, `outcome.rows[${index}]`)) };
    }
    if (kind !== 'session expiry over a leader change') return common;
    const change = checked(object({ newLeaderBroadcast: seconds, timeout, ...times }), outcome, ['outcome']);
    const row = {
      ...change,
      asked: change.timeout,
      negotiated: change.timeout,
      connectedTo: 'follower',
    } as const;
    return {
      ...common,
      leaderStartMs: toMs(change.newLeaderBroadcast),
      expiries: [expiryOf(row, 'outcome')],
    };
  });
