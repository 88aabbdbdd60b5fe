/** The line of the narration at which a bug acts, and what its server does with the fix. Without a line that differs, there is none. */
import { equalValues, isOutside, type TraceRow } from '../../sim/index.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import type { BugEvent } from './bugEvent.ts';

export interface BugLines {
  readonly acts: Line;
  /** `beside` is `acts`, or the later line in which the difference first shows. Null: with the fix there is no such line. */
  readonly withFix: { readonly line: Line; readonly beside: Line } | null;
  /** The bug has acted in an earlier event without a decision, and first shows in `acts`. */
  readonly fixedFromUs?: number;
  /** With the fix, the server notes the same message and does nothing more. */
  readonly isPremature?: true;
  /** That line is a step of a loop. */
  readonly isInLoop?: boolean;
}

const HAND_OVER_US = 1_000;
const EFFECT_LINES_MAX = 10;

/** A server adopts a round in the same words, whether or not it then keeps its candidate. */
const shownOf = ({ id, params }: Line): object =>
  id === 'line.roundAdopted' ? { ...params, holds: null } : params;

const isSame = (one: Line, other: Line | undefined): boolean =>
  one.id === other?.id && equalValues(shownOf(one), shownOf(other));

const isPacket = ({ id }: Line): boolean => id === 'line.packetSent';

/** A decision says more than the details around it. */
const mostTelling = (lines: readonly Line[]): Line | undefined =>
  lines.find(({ weight }) => weight === 'key') ?? lines.find((line) => !isPacket(line));

/** @param rows - Of the run with the bug. @param lines - Its narration. */
export function bugLinesOf(
  scenario: ResolvedScenario,
  rows: readonly TraceRow[],
  lines: Iterable<Line>,
  { event, fixedRows: replayed }: BugEvent,
): BugLines | null {
  const fixedRows = rows.slice(0, replayed[0]?.i).concat(replayed);
  const first = rows.find((row) => row.event === event && !isOutside(row));
  if (first === undefined) return null;
  const { node, i: row, t: atUs } = first;
  const since = (all: Iterable<Line>): readonly Line[] =>
    [...all].filter((line) => line.row >= row && line.node === node);
  const [own, fixed] = [since(lines), since(narrateAll(scenario, fixedRows))];
  // Steps of the story that follow an event have its number, too.
  const inEvent = (all: readonly Line[], of: readonly TraceRow[]): readonly Line[] => {
    const end = of.find((one) => one.i > row && (one.event > event || isOutside(one)))?.i ?? of.length;
    return all.filter((line) => line.row < end);
  };
  const [ownNow, fixedNow] = [inEvent(own, rows), inEvent(fixed, fixedRows)];
  const only = (some: readonly Line[], others: readonly Line[]): readonly Line[] =>
    some.filter((line) => !others.some((other) => isSame(line, other)));
  // A rule that counts decides where the message is counted, and not in what the server does next.
  const [counted] = fixedNow.filter((line) => rows[line.row]?.kind !== 'deliver' && !isPacket(line));
  const isPrefix = fixedNow.length < ownNow.length && fixedNow.every((line, at) => isSame(line, ownNow[at]));
  if (first.kind === 'deliver' && isPrefix && counted !== undefined && counted === fixedNow.at(-1))
    return { acts: counted, withFix: null, isPremature: true };
  // A server that starts reads its disk before it does anything else.
  const decision = first.kind === 'boot' ? undefined : ownNow.find(({ weight }) => weight === 'key');
  const extra = mostTelling(only(ownNow, fixedNow));
  const now = extra ?? decision ?? ownNow[0];
  // A fix that comes late may stumble over what the bug has left. A fixed server would not.
  const others = only(fixedNow, ownNow).filter(({ id }) => id !== 'line.protocolViolation');
  const decided = others.filter(({ weight }) => weight === 'key');
  const instead =
    (decided.length > 0 ? decided : others).find(({ id }) => id === now?.id) ?? mostTelling(others);
  const params = { server: node, isIdle: true };
  const acts: Line = now ?? { id: 'explained.silent', params, row, atUs, node, weight: 'key' };
  if (instead !== undefined) return { acts, withFix: { line: instead, beside: acts } };
  const effect = firstEffect(rows, first, own);
  const at = own.findIndex((line, index) => !isSame(line, fixed[index]));
  const [ownNext, fixedNext] = [own.slice(at, at + EFFECT_LINES_MAX), fixed.slice(at, at + EFFECT_LINES_MAX)];
  const isOther = own[at]?.id !== fixed[at]?.id;
  // A line that only comes in another order is no difference.
  const [beside, line] = isOther
    ? [only(ownNext, fixedNext)[0], only(fixedNext, ownNext)[0]]
    : [own[at], fixed[at]];
  // What the event has left in the server first shows in a later line.
  if (line === undefined || beside === undefined || isOther) {
    const isEffect =
      effect !== undefined && !fixed.slice(0, EFFECT_LINES_MAX).some((one) => isSame(effect, one));
    const missing = extra ?? (isEffect ? effect : undefined);
    if (missing !== undefined) return { acts: missing, withFix: null };
    // Lines may differ only because the fix has changed the timing.
    const isAtOnce =
      line !== undefined && beside !== undefined && Math.abs(line.atUs - beside.atUs) <= HAND_OVER_US;
    return isAtOnce ? { acts: beside, withFix: { line, beside } } : null;
  }
  if (decision !== undefined) return { acts: decision, withFix: { line, beside } };
  const isLater = beside.atUs - atUs > HAND_OVER_US;
  return { acts: beside, withFix: { line, beside }, ...(isLater && { fixedFromUs: atUs }) };
}

/** @returns The first of these lines that the event of this row has caused, as when one thread hands something to the next. */
function firstEffect(
  rows: readonly TraceRow[],
  { i, event }: TraceRow,
  lines: readonly Line[],
): Line | undefined {
  return lines.slice(0, EFFECT_LINES_MAX).find(({ row }) => {
    let cause = rows[row];
    while (cause !== undefined && cause.event > event) cause = rows[cause.cause];
    return cause !== undefined && cause.i >= i;
  });
}
