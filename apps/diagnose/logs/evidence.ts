/**
 * The one rule for lines that may be missing. A line shows its own moment. Two lines show the time between them only if the second can be the
 * next one: it comes before another is due, and it is a later step of the same attempt to serve. A statement is as wide as one piece of such lines.
 */
import type { LogEvent } from './logEvent.ts';
import type { EventKind } from './messages.ts';

/** Lines between which none seems to be missing. */
export interface Piece {
  readonly from: number;
  to: number;
  /** By then its server writes another line, unless it serves. */
  dueAt: number;
  readonly lines: LogEvent[];
}

/** A server takes these steps in their order. After the last one it begins again. */
const STEPS: readonly (readonly EventKind[])[] = [
  ['election'],
  ['voteTimeout'],
  ['leading', 'following', 'observing'],
  ['cannotConnect'],
  ['connected'],
  ['synced', 'truncated'],
  ['serving', 'established'],
  ['lostLeader', 'disconnected', 'neverSynced', 'lostQuorum', 'gaveUp', 'rollover'],
];
const ONCE: readonly EventKind[] = ['election', 'connected', 'established'];
const stepOf = new Map(STEPS.flatMap((kinds, step) => kinds.map((kind) => [kind, step])));

const isEnd = (line: LogEvent | undefined): boolean => stepOf.get(line?.kind ?? 'start') === STEPS.length - 1;

export const isStep = ({ kind }: LogEvent): boolean => stepOf.has(kind);

/** @param step - The last line that was a step. @returns Whether a line can be of the same attempt. */
export const mayFollow = (step: LogEvent | undefined, { kind }: LogEvent): boolean =>
  step?.kind === kind
    ? !ONCE.includes(kind)
    : (stepOf.get(kind) ?? STEPS.length) >= (stepOf.get(step?.kind ?? 'start') ?? 0);

/** @returns The first step of a log, if no start comes before it: that attempt may have begun long before. */
export const midwayIn = (lines: readonly LogEvent[]): LogEvent | undefined =>
  [lines.find((one) => isStep(one) || ['start', 'ownAddress'].includes(one.kind)) ?? []].flat().find(isStep);

export const dueAfter = ({ lastAt, quietMs }: LogEvent): number => lastAt + quietMs;

/** The default of `cnxTimeout`. */
const DIAL_MS = 5_000;

/** A line that reports a timeout, or the age of a connection, also accounts for the silence before it. */
function silentSince({ kind, reason, at, amount = 0 }: LogEvent, joiningMs: number): number {
  if (kind === 'neverSynced' || kind === 'disconnected') return at - (amount || 0);
  if (kind === 'gaveUp' || (kind === 'cannotConnect' && reason === 'noAnswer')) return at - joiningMs;
  return kind === 'cannotDial' && reason !== 'refused' ? at - DIAL_MS : at;
}

/** @param lines - Of one server, in their order. @param joiningMs - initLimit × tickTime. */
export function piecesOf(lines: readonly LogEvent[], joiningMs = 0): readonly Piece[] {
  const pieces: Piece[] = [];
  let step: LogEvent | undefined;
  /** Pieces before this one are of an attempt whose end is missing. */
  let first = 0;
  for (const line of lines) {
    if (!mayFollow(step, line) && !isEnd(step)) first = pieces.length;
    if (isStep(line)) step = line;
    pieces.push({ from: line.at, to: line.lastAt, dueAt: dueAfter(line), lines: [line] });
    while (pieces.length > first + 1) {
      const [earlier, later] = pieces.slice(-2) as [Piece, Piece];
      if (silentSince(line, joiningMs) > earlier.dueAt) break;
      earlier.to = Math.max(earlier.to, later.to);
      earlier.dueAt = Math.max(earlier.dueAt, later.dueAt);
      for (const one of later.lines) earlier.lines.push(one);
      pieces.pop();
    }
  }
  return pieces;
}

/** @returns Whether two lines of a server are of one attempt, or of its end. Only then what one says also holds for the other. */
export function areJoined(
  lines: readonly LogEvent[],
  one: LogEvent | null | undefined,
  other: LogEvent | null | undefined,
): boolean {
  const places = [one, other].map((line) => (line ? lines.indexOf(line) : -1)).sort((a, b) => a - b);
  const [from = -1, to = -1] = places;
  const steps = lines.slice(from, to + 1).filter((line) => line === one || line === other || isStep(line));
  return from >= 0 && piecesOf(steps).length === 1 && (isEnd(steps[0]) || !steps.slice(0, -1).some(isEnd));
}

/** @returns The two lines that give its width. */
export const endsOf = ({ lines, to }: Pick<Piece, 'lines' | 'to'>): readonly LogEvent[] => [
  ...lines.slice(0, 1),
  ...lines
    .filter(({ lastAt }) => lastAt === to)
    .slice(-1)
    .map((last) => ({ ...last, line: last.lastLine })),
];
