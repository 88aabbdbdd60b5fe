/** The events that keep servers from a leader: a vote that waits, a refusal, an attempt that times out. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import { groupBy } from '../../sim/data/groupBy.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import type { Past } from './past.ts';

/** In the order in which they explain each other: an attempt times out because a vote was late or a server has refused. Servers rightly ignore many votes. */
const KINDS = ['heldVote', 'refusal', 'timeout', 'ignoredVote', 'echo'] as const;

export type Setback = { readonly row: TraceRow } & (
  | {
      readonly kind: 'heldVote';
      readonly posted: TraceRow;
      readonly to: ProcessId;
      readonly dialled: ProcessId;
    }
  | { readonly kind: Exclude<(typeof KINDS)[number], 'heldVote'>; readonly line: Line }
);

/** The same setback of the same server, each time that it has happened. */
export type Series = readonly [Setback, ...Setback[]];

export const REFUSALS: ReadonlySet<string> = new Set([
  'epochRefused',
  'learnerAhead',
  'logUnreadable',
  'protocolViolation',
  'bindFailed',
  'handshakeTimedOut',
]);
const ENDS = new Set(['steppedDown', 'leaderLost', 'learnerDropped']);
/** These only report what the other side has done. */
const ECHOES = ['closed', 'reset', 'leaderEnds', 'rendezvousTimeout', 'voterLooking'];
const TIMEOUTS = [
  'noEpochQuorum',
  'noEpochAckQuorum',
  'noNewLeaderQuorum',
  'notSufficientFollowers',
  'cannotConnect',
  'timeout',
  'readTimeout',
  'proposalTimeout',
];
/** The finalize wait of an election: a vote that takes longer can change its outcome. */
const HELD_US = 200_000;
/** A thread takes its next item at once when its dial has failed. */
const AT_ONCE_US = 20_000;

/** @param rows - Those of the outage. @returns The series, with the one that explains most first. */
export function setbacksIn(
  past: Past,
  rows: readonly TraceRow[],
  lines: ReadonlyMap<number, Line>,
  servers: readonly ProcessId[],
): readonly Series[] {
  const failedDials = new Map<ProcessId, TraceRow>();
  const setbacks = rows.flatMap((row): Setback | readonly Setback[] => {
    if (!servers.includes(row.node)) return [];
    if (row.kind === 'refused' && reasonOf(row) === 'timeout') failedDials.set(row.node, row);
    if (row.kind === 'handOver') return heldVote(past, row, failedDials.get(row.node), servers);
    const [kind, line] = [kindOf(row), lines.get(row.i)];
    return kind === null || line === undefined ? [] : { kind, row, line };
  });
  const series = groupBy(setbacks, ({ row }) => `${row.node} ${row.kind} ${reasonOf(row)}`);
  return [...series.values()].toSorted(([a], [b]) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
}

const reasonOf = ({ data }: TraceRow): string => (data as { readonly reason?: string } | null)?.reason ?? '';

function kindOf(row: TraceRow): Exclude<Setback['kind'], 'heldVote'> | null {
  const reason = reasonOf(row);
  if (REFUSALS.has(row.kind)) return 'refusal';
  if (row.kind === 'notificationIgnored') {
    const isOwn = (row.data as { readonly from: ProcessId }).from === row.node;
    return reason === 'notAVoter' && !isOwn ? 'ignoredVote' : null;
  }
  if (!ENDS.has(row.kind)) return null;
  return ECHOES.includes(reason) ? 'echo' : TIMEOUTS.includes(reason) ? 'timeout' : 'refusal';
}

/** @param row - A thread takes an item from its queue. @param dial - The last dial of that server that has timed out. */
function heldVote(past: Past, row: TraceRow, dial: TraceRow | undefined, servers: readonly ProcessId[]) {
  const { type, peer: to = row.node } = row.data as { readonly type?: string; readonly peer?: ProcessId };
  const posted = past.rows[row.cause];
  if (type !== 'envelope' || to === row.node || !servers.includes(to)) return [];
  if (posted === undefined || dial === undefined) return [];
  return dial.t - posted.t >= HELD_US && row.t - dial.t <= AT_ONCE_US
    ? ({ kind: 'heldVote', row, posted, to, dialled: dial.peer } as const)
    : [];
}
