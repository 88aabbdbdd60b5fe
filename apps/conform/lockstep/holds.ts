/** When a thread of a real server must wait, because it would otherwise be ahead of that of the model. */
import type { ZabItem } from '../../../model/server/message.ts';
import type { TraceRow } from '../../../sim/index.ts';
import type { Thread } from './cue.ts';

export interface Hold {
  readonly node: number;
  readonly thread: Thread;
  /** It begins before this event, and ends at this row. */
  readonly event: number;
  readonly until: number;
}

const THREADS: Readonly<Partial<Record<ZabItem['type'], Thread>>> = {
  committed: 'commit',
  toLog: 'log',
};
/** What waits longer for its thread was put off by the story. */
const HAND_OVER_US_MAX = 900;

export function holdsIn(rows: readonly TraceRow[]): readonly Hold[] {
  const handOvers = new Map(rows.flatMap((row) => (row.kind === 'handOver' ? [[row.cause, row]] : [])));
  return rows.flatMap((row) => {
    const thread = row.kind === 'post' ? THREADS[(row.data as ZabItem).type] : undefined;
    if (thread === undefined) return [];
    const until = thread === 'log' ? endOfBatch(row, rows) : endOfWait(row, handOvers.get(row.i), rows);
    // A real server hands an item from thread to thread at once, when it gets the input.
    const cause = rows[row.cause];
    // It writes a file at once, too, and waits only for a sync.
    const isAtOnce =
      cause?.kind === 'diskDone'
        ? (cause.data as { readonly operation: string }).operation === 'write'
        : thread === 'log' && cause?.kind === 'handOver' && (cause.data as ZabItem).type !== 'submitted';
    const { event } = (isAtOnce && rows[cause?.cause ?? -1]) || row;
    return until === null ? [] : { node: row.node, thread, event, until };
  });
}

export function nextOf(
  { i, node }: TraceRow,
  rows: readonly TraceRow[],
  isWanted: (row: TraceRow) => boolean,
): TraceRow | undefined {
  for (let at = i + 1; at < rows.length; at++)
    if (rows[at]?.node === node && isWanted(rows[at] as TraceRow)) return rows[at];
  return undefined;
}

/**
 * A real election thread takes a vote at once, and would begin its wait for a better one again. That of the model may end the wait first, as
 * after a pause.
 *
 * @param read - The receiver reads a vote. @returns The row that queues the vote, if nothing else happens and the wait ends before it is taken.
 */
export function queuedPastWait(read: TraceRow, rows: readonly TraceRow[]): TraceRow | undefined {
  const [post, more] = [rows[read.i + 1], rows[read.i + 2]];
  const isOnlyQueued = post?.event === read.event && post.kind === 'post' && more?.event !== read.event;
  if (!isOnlyQueued || voteIn(post) !== voteIn(read)) return undefined;
  const next = nextOf(
    post,
    rows,
    ({ kind, cause }) => cause === post.i || kind === 'finalizeWaitExpired' || kind === 'boot',
  );
  return next?.kind === 'finalizeWaitExpired' ? post : undefined;
}

/** @returns Whether a thread only puts the vote that it has taken into a queue. The server has not cast that vote with this post. */
export function isPassedOn(post: TraceRow, rows: readonly TraceRow[]): boolean {
  const taken = rows[post.cause];
  return taken?.kind === 'handOver' && voteIn(taken) === voteIn(post);
}

const voteIn = ({ data }: TraceRow): unknown => (data as { readonly notification?: unknown }).notification;

/** What a thread never gets is dropped at the end of its role. */
function endOfWait(post: TraceRow, handOver: TraceRow | undefined, rows: readonly TraceRow[]): number | null {
  if (handOver === undefined)
    return nextOf(post, rows, ({ kind }) => kind === 'stateChanged' || kind === 'boot')?.i ?? rows.length;
  return handOver.t - post.t > HAND_OVER_US_MAX ? handOver.i : null;
}

/** A real log writer syncs the first record that it gets. That of the model may get more first. */
function endOfBatch(post: TraceRow, rows: readonly TraceRow[]): number | null {
  const next = nextOf(post, rows, ({ kind, t, data }) => {
    const { type, operation } = (data ?? {}) as { readonly type?: string; readonly operation?: string };
    return (
      (kind === 'post' && type === 'toLog') ||
      (kind === 'diskWrite' && operation === 'sync') ||
      t - post.t > HAND_OVER_US_MAX
    );
  });
  return next?.kind === 'post' && next.t - post.t <= HAND_OVER_US_MAX
    ? (endOfBatch(next, rows) ?? next.i)
    : null;
}
