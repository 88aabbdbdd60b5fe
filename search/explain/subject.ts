/**
 * Rows about the transaction that a breach concerns: who proposed, acknowledged, truncated and committed it,
 * and how the server that has or lacks it was synchronised. A single causal chain ends at the nearest fault
 * and misses these rows.
 */
import type { ZabObservation } from '../../model/index.ts';
import { isAbout } from '../../model/properties/all.ts';
import type { TraceRow } from '../../sim/index.ts';
import { answeredIn, isHousekeeping } from '../../model/client/outcomes/replies.ts';
import { isOwn } from '../../scenarios/run/failure.ts';

export interface About {
  /** Rows that mention the transactions, ascending. */
  readonly about: readonly number[];
  /** Rows that removed the transaction. */
  readonly removals: readonly number[];
  /** The last synchronisation of the server, if it may explain what the server has. */
  readonly syncs: readonly number[];
}

export interface Breach {
  readonly property: string;
  /** The values that show the breach. */
  readonly values: Readonly<Record<string, unknown>>;
}

/** Values with these keys are zxids of transactions that a server has or lacks. */
const KEYS: readonly string[] = ['zxid', 'expected', 'found', 'after'];

export const isAboutAnswers = (property: string): boolean => isAbout(property, 'answers');

/**
 * @param rows - All rows of the run.
 * @param isPast - For each row, whether it is in the causal past of the breach.
 */
export function rowsAbout(
  { property, values }: Breach,
  rows: readonly TraceRow[],
  isPast: Uint8Array,
): About {
  const zxids = KEYS.map((key) => values[key]).filter(
    (value): value is number => typeof value === 'number' && (value >= ZXID_MIN || value === values['zxid']),
  );
  const about: number[] = [];
  const removals: number[] = [];
  const syncs: number[] = [];
  const { zxid, server, peer } = values;
  for (const row of rows) {
    if (isPast[row.i] === 0) continue;
    if (typeof zxid === 'number' && removes(row, zxid)) removals.push(row.i);
    if (zxids.some((one) => concerns(row, one, property, [server, peer]))) about.push(row.i);
    if (zxids.length > 0 && synchronises(row, server)) syncs.push(row.i);
  }
  // A synchronisation before the proposal cannot explain why a server has or lacks it.
  const [first = Number.POSITIVE_INFINITY] = about;
  return { about, removals: removals.slice(-1), syncs: syncs.slice(-1).filter((sync) => sync > first) };
}

/** The first zxid of epoch 1. Smaller values are counts, ids or epochs, except for the `zxid` of a standalone server. */
const ZXID_MIN = 4_294_967_296;

type Of<Kind extends ZabObservation['kind']> = Extract<ZabObservation, { readonly kind: Kind }>;

function removes({ kind, data }: TraceRow, zxid: number): boolean {
  if (kind === 'truncated') return (data as Of<'truncated'>).removed.includes(zxid);
  if (kind !== 'databaseReplaced') return false;
  const { before, common } = data as Of<'databaseReplaced'>;
  return common < zxid && zxid <= before;
}

function concerns(
  { kind, node, data }: TraceRow,
  zxid: number,
  property: string,
  parties: readonly unknown[],
): boolean {
  switch (kind) {
    case 'proposed':
    case 'committed':
      return (data as Of<'proposed' | 'committed'>).record.zxid === zxid;
    case 'ackSent':
      return (
        (isAbout(property, 'loss') || isOwn({ property }) || parties.includes(node)) &&
        (data as Of<'ackSent'>).zxid === zxid
      );
    default:
      return (isAboutAnswers(property) || isOwn({ property })) && isReplyAt({ kind, data }, zxid);
  }
}

function isReplyAt(row: Pick<TraceRow, 'kind' | 'data'>, zxid: number): boolean {
  const answered = answeredIn(row);
  return answered?.reply.zxid === zxid && !isHousekeeping(answered.request);
}

const synchronises = ({ kind, data }: TraceRow, server: unknown): boolean =>
  kind === 'syncDecided' && (data as Of<'syncDecided'>).learner === server;
