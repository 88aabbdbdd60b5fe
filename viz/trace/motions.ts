/**
 * A run as a row of motions. Each has one caption and one wave of messages: the picture shows one row while they travel, and another when they have
 * arrived. So no state in between can contradict the caption.
 */
import { type Columns, timeAt } from './columns.ts';
import { type Happening, type HappeningKind, ofKind, paramsIn } from './happening.ts';
import { lastRowOfEvent } from './instants.ts';

export interface Motion {
  readonly subject: 'election' | 'sync' | 'write' | 'other';
  /** The row that is shown while its messages travel, and the one afterwards. */
  readonly at: number;
  readonly to: number;
  readonly parts: readonly Happening[];
}

export interface Wanted {
  /** `packets`: each hop of a write is a motion. `writes`: a write is one, unless it is delayed. `requests`: only what clients send and get. */
  readonly detail: 'packets' | 'writes' | 'requests';
  readonly hasRounds: boolean;
  /** Whether the proposal of this transaction is shown. */
  readonly isShown: (zxid: number) => boolean;
  /** Ascending rows at which a motion must end. */
  readonly stops: readonly number[];
}

interface Group {
  readonly subject: Motion['subject'];
  readonly parts: Happening[];
}

const AT_ONCE_US = 50_000;
/** Longer than the way of a message or the last wait of an election. */
const SOON_US = 300_000;
/** A follower that comes before its leader tries again after a second. */
const SAME_ELECTION_US = 1_500_000;

const subjects: Readonly<Record<HappeningKind, Motion['subject']>> = {
  start: 'election',
  loss: 'election',
  round: 'election',
  vote: 'election',
  join: 'election',
  elected: 'election',
  established: 'election',
  sync: 'sync',
  removal: 'sync',
  sequel: 'other',
  request: 'write',
  forward: 'write',
  proposal: 'write',
  commit: 'write',
  announcement: 'write',
  reply: 'write',
  bug: 'other',
  other: 'other',
};

export function motionsOf(all: readonly Happening[], columns: Columns, wanted: Wanted): readonly Motion[] {
  const groups: Group[] = [];
  const stopAfter = (row: number): number => wanted.stops.find((stop) => stop >= row) ?? columns.length;
  for (const next of all.filter((one) => isWanted(one, wanted))) {
    const last = groups.at(-1);
    const before = last?.parts.at(-1)?.row ?? 0;
    const sinceUs = timeAt(columns, next.row) - timeAt(columns, before);
    if (last !== undefined && next.row <= stopAfter(before) && continues(last, next, sinceUs, wanted))
      last.parts.push(next);
    else if (next.kind !== 'sequel') groups.push({ subject: subjects[next.kind], parts: [next] });
  }
  let before = 0;
  return groups.map((group, index) => {
    const last = group.parts.at(-1)?.row ?? 0;
    const limit = (groups[index + 1]?.parts[0]?.row ?? columns.length) - 1;
    const stop = stopAfter(last);
    const end = stop <= limit ? stop : Math.min(limit, endOf(group, columns));
    const motion = { ...group, at: Math.max(before, beginningOf(group, columns)), to: Math.max(last, end) };
    before = motion.to;
    return motion;
  });
}

function isWanted({ kind, zxid }: Happening, { detail, hasRounds, isShown }: Wanted): boolean {
  if (kind === 'round') return hasRounds;
  if (kind === 'forward') return detail !== 'requests';
  return zxid === undefined || (detail !== 'requests' && isShown(zxid));
}

function continues({ subject, parts }: Group, next: Happening, sinceUs: number, { detail }: Wanted): boolean {
  const has = (...kinds: readonly HappeningKind[]): boolean => parts.some(({ kind }) => kinds.includes(kind));
  const isRecovery = subject === 'election' || subject === 'sync';
  switch (next.kind) {
    case 'start':
    case 'loss':
      return subject === 'election' && sinceUs < AT_ONCE_US && !has('established', 'elected');
    case 'round':
    case 'vote':
    case 'join':
      // What follows from the start of one server is one step, as in the usual accounts of an election.
      if (subject !== 'election' || has('elected', 'established'))
        return isRecovery && next.kind === 'join' && sinceUs < AT_ONCE_US;
      return has('round', 'vote', 'join')
        ? sinceUs < SOON_US
        : ofKind(parts, 'start').length === 1 && sinceUs < SOON_US;
    case 'elected':
      return subject === 'election' && sinceUs < SAME_ELECTION_US;
    case 'established':
    case 'removal':
      return isRecovery && sinceUs < SAME_ELECTION_US;
    case 'sequel':
      return sinceUs < (isRecovery ? SAME_ELECTION_US : AT_ONCE_US);
    case 'sync':
      return subject === 'sync' && sinceUs < AT_ONCE_US && parts[0]?.node === next.node;
    case 'bug':
      return next.row === parts.at(-1)?.row;
    case 'other':
      if (FOLLOW_UPS.includes(next.line?.id ?? '')) return subject === 'other' && sinceUs < AT_ONCE_US;
      if (subject !== 'other')
        return sinceUs < AT_ONCE_US && ASIDES.test(next.line?.id ?? '') && !has('other');
      return sinceUs === 0 && parts.length < LINES_MAX && isSameKindOfLine(parts, next);
    default:
      return subject === 'write' && detail !== 'packets' && continuesWrite(parts, next, sinceUs);
  }
}

/** Only with these does the picture show what the line before them has begun. */
export const FOLLOW_UPS: readonly string[] = ['told.expiryCommitted', 'line.recovered'];

const LINES_MAX = 5;

/** One such line may be added to what it follows from. */
const ASIDES = /clientFails|sessionDisconnected|configuration/;

const isSameKindOfLine = (parts: readonly Happening[], { line }: Happening): boolean =>
  line !== null && paramsIn(parts, line.id).length > 0;

/** A request begins a motion, unless it comes together with others or is one of a stream. */
function continuesWrite(parts: readonly Happening[], next: Happening, sinceUs: number): boolean {
  if (next.kind === 'proposal' && parts.some(({ kind, node }) => kind === 'proposal' && node !== next.node))
    return false;
  return sinceUs < (next.kind === 'request' ? AT_ONCE_US : SOON_US);
}

/** A happening of these kinds is the row that sends; of the others, what arrives has caused it. */
const SENDING: readonly HappeningKind[] = ['request', 'forward', 'proposal', 'announcement', 'sync'];

function beginningOf({ parts }: Group, columns: Columns): number {
  const first = parts.find(({ kind }) => kind === 'proposal') ?? parts.find(({ sent }) => sent.length > 0);
  if (first !== undefined) return SENDING.includes(first.kind) ? first.row : first.row - 1;
  // A server has started some rows before it votes.
  let row = parts[0]?.row ?? 0;
  const us = timeAt(columns, row);
  while (row > 0 && timeAt(columns, row) === us) row--;
  return row;
}

/** @returns The end of its last event, or the later arrival of one of its messages. */
function endOf({ parts }: Group, columns: Columns): number {
  const last = parts.at(-1)?.row ?? 0;
  const arrivals = parts
    .flatMap(({ sent }) => sent.map(({ send }) => columns.ends[send] ?? -1))
    .filter((row) => row > last && timeAt(columns, row) - timeAt(columns, last) < SOON_US);
  return lastRowOfEvent(
    columns,
    arrivals.reduce((a, b) => Math.max(a, b), last),
  );
}

/** @returns The motion that row `i` is in, or the last before it. */
export const motionAt = (motions: readonly Motion[], i: number): Motion | null =>
  motions.findLast(({ at, to }) => at < i || to <= i) ?? null;
