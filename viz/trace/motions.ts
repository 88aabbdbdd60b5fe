/**
 * A run as a row of motions, the steps of the player. Each is one event, or several of one kind that follow each other, so the steps have the order of
 * the run. The picture shows one row while the messages of a step travel, and another when they have arrived.
 */
import { forServerOf, TOGETHER_US } from '../../scenarios/run/narration/routine.ts';
import { equalValues } from '../../sim/index.ts';
import { type Columns, kindAt, timeAt } from './columns.ts';
import { adoptionIn, type Happening } from './happening.ts';
import { lastRowOfEvent } from './instants.ts';

export interface Motion {
  /** The row that is shown while its messages travel, and the one afterwards. */
  readonly at: number;
  readonly to: number;
  readonly parts: readonly [Happening, ...Happening[]];
  /** What comes with them, between them or just after. */
  readonly beside: readonly Happening[];
  /** If a timeout has caused it: the time that runs down while it plays. */
  readonly wait: { readonly fromUs: number; readonly toUs: number } | null;
}

interface Group {
  readonly parts: [Happening, ...Happening[]];
  readonly beside: Happening[];
}

/** Longer than the way of a message. */
const SOON_US = 300_000;
/** Longer than the way of a packet to the thread that sends it. */
const HAND_OVER_US = 100;

/** @param stops - Ascending rows at which a motion must end. */
export function motionsOf(
  all: readonly Happening[],
  columns: Columns,
  stops: readonly number[],
): readonly Motion[] {
  const stopAfter = (row: number): number => stops.find((stop) => stop >= row) ?? columns.length;
  const groups = groupsOf(
    all,
    ({ row: first }, { row }) =>
      row <= stopAfter(first) && timeAt(columns, row) - timeAt(columns, first) < TOGETHER_US,
  );
  let before = 0;
  return groups.map((group, index) => {
    const [first] = group.parts;
    const last = Math.max(group.parts.at(-1)?.row ?? 0, group.beside.at(-1)?.row ?? 0);
    const limit = (groups[index + 1]?.parts[0].row ?? columns.length) - 1;
    const stop = stopAfter(last);
    const to =
      stop <= limit ? stop : Math.min(limit, endOf([...group.parts, ...group.beside], last, columns));
    const usAt = (row = 0): number => timeAt(columns, row);
    const sinceUs = Math.min(usAt(groups[index - 1]?.parts[0].row), usAt(first.row) - TOGETHER_US);
    // The first ACK of a slow commit belongs to the past, and a snapshot that takes long to send to the future.
    const isOfStep = (one: Happening, send: number): boolean =>
      isSending(one) ? usAt(send) <= usAt(to) + HAND_OVER_US : usAt(columns.ends[send]) >= sinceUs;
    const drawn = (one: Happening): Happening => ({
      ...one,
      sent: one.sent.filter(({ send }) => isOfStep(one, send)),
    });
    const parts = [drawn(first), ...group.parts.slice(1).map(drawn)] as const;
    const wait = isTimeout(first) ? { fromUs: usAt(before), toUs: usAt(first.row) } : null;
    // Of several that wait, the first has decided a moment earlier.
    const at =
      first.line?.id === 'line.elected' && wait !== null
        ? before
        : Math.max(before, beginningOf(parts[0], columns));
    const motion = { parts, beside: group.beside, at, to, wait };
    before = to;
    return motion;
  });
}

const isTimeout = ({ line }: Happening): boolean =>
  line?.id === 'line.elected' ||
  line?.id === 'line.steppedDown' ||
  (line?.id === 'line.leaderLost' && line.params.reason === 'timeout');

/** @returns The time that is shown while a motion plays. */
export const usOfMotion = ({ wait }: Motion, us: number, flown: number): number =>
  wait === null || flown >= 1 ? us : wait.fromUs + flown * (wait.toUs - wait.fromUs);

function groupsOf(
  all: readonly Happening[],
  isNear: (first: Happening, next: Happening) => boolean,
): readonly Group[] {
  const groups: Group[] = [];
  for (const next of all) {
    const last = groups.at(-1);
    const isWith = last !== undefined && next.findings === undefined && isNear(last.parts[0], next);
    if (isWith && (next.kind === 'minor' || isSequel(last, next))) last.beside.push(next);
    else if (isWith && isSame(last.parts[0], next)) last.parts.push(next);
    else if (next.kind !== 'minor') groups.push({ parts: [next], beside: [] });
  }
  return groups;
}

/** A server whose role ends starts an election. That does not split the step in which several lose their leader. */
const isSequel = ({ parts }: Group, { line, node }: Happening): boolean =>
  (line?.id === 'line.roundStarted' || line?.id === 'line.fastForwarded') &&
  parts.some((one) => one.node === node && one.findings === undefined && one.line?.id === 'line.leaderLost');

function isSame(first: Happening, next: Happening): boolean {
  if (first.kind !== next.kind || first.line?.id !== next.line?.id || first.findings !== undefined)
    return false;
  const said = saidOf(first);
  if (said !== null) return equalValues(said, saidOf(next));
  const same = first.line === null || next.line === null ? null : forServerOf(first.line, next.line);
  return same !== null && equalValues(same.params, first.line?.params);
}

/** @returns What a caption of the page's own says about it, apart from its server or its transaction. Null: it has the sentence of its line. */
function saidOf({ kind, node, line, sent, shares, isBlocked, rounds }: Happening): readonly unknown[] | null {
  if (kind !== 'line') return [node, sent.map(({ from, to }) => [from, to]), shares?.[0]?.servers, isBlocked];
  switch (line?.id) {
    case 'line.started':
      return [line.params.life > 1, line.params.vote === null];
    case 'line.roundStarted':
      return [line.params.vote === null];
    case 'line.voteChanged': {
      const adoption = adoptionIn(line);
      return adoption && [adoption.after, adoption.reason];
    }
    case 'line.roundAdopted':
      return [line.params.round];
    case 'line.ignored':
      return [rounds];
    case 'line.ackEpochSent':
      return [line.params.leader, line.params.epoch];
    case 'line.leaderLost':
      return [line.params.leader, line.params.reason, line.params.limit?.ms];
    case 'line.syncDecided':
      return [node, line.params.mode];
    case 'line.learnerReady':
      return [];
    default:
      return null;
  }
}

const SENDING = ['line.syncDecided', 'line.epochProposed', 'line.ackEpochSent'];

/** Its row sends its messages. The others are caused by what arrives. */
const isSending = ({ kind, line }: Happening): boolean =>
  kind === 'line' ? SENDING.includes(line?.id ?? '') : kind !== 'commit';

function beginningOf(first: Happening, columns: Columns): number {
  if (first.sent.length > 0) return isSending(first) ? first.row : first.row - 1;
  // A server has started some rows before it votes.
  let { row } = first;
  const us = timeAt(columns, row);
  while (row > 0 && timeAt(columns, row) === us) row--;
  return row;
}

/** @returns The end of its last event, or the later arrival of one of its messages; but a server that restarts does so in a step of its own. */
function endOf(parts: readonly Happening[], last: number, columns: Columns): number {
  const arrivals = parts
    .flatMap(({ sent }) => sent.flatMap(({ send }) => [send, columns.ends[send] ?? -1]))
    .filter((row) => timeAt(columns, row) - timeAt(columns, last) < SOON_US);
  const end = lastRowOfEvent(
    columns,
    arrivals.reduce((a, b) => Math.max(a, b), last),
  );
  const isLaterKill = (row: number): boolean =>
    kindAt(columns, row) === 'kill' && columns.events[row] !== columns.events[last];
  let row = last;
  while (row < end && kindAt(columns, row + 1) !== 'start' && !isLaterKill(row + 1)) row++;
  return row;
}

/** @returns The motion that row `i` is in, or the last before it. */
export const motionAt = (motions: readonly Motion[], i: number): Motion | null =>
  motions.findLast(({ at, to }) => at < i || to <= i) ?? null;
