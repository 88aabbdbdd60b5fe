/** Histories on disks, as ranges of zxids, and what the others lose when one of them is elected. */
import { containsQuorum, type QuorumSystem } from '../../../model/configuration/quorum.ts';
import type { Zxid } from '../../../model/index.ts';

/** Transactions of one epoch, both ends included. */
export interface Span {
  readonly from: Zxid;
  readonly to: Zxid;
}

export interface History {
  readonly id: number;
  /** It is taken to have all up to here: a snapshot does not say which transactions made it. */
  readonly base: Zxid;
  /** In rising order. */
  readonly spans: readonly Span[];
  /** The disk is empty, damaged or not given: it may once have had any transaction. */
  readonly isUnknown: boolean;
}

export interface DiscardedSpan extends Span {
  readonly holders: readonly number[];
  /** Logs have no commit marks: these disks, with those that are unknown, are a quorum. */
  readonly mayBeAnswered: boolean;
}

export const lengthOf = (spans: readonly Span[]): number =>
  spans.reduce((sum, { from, to }) => sum + to - from + 1, 0);

/** @returns The same transactions in rising order, in as few spans as possible. */
export function mergedSpans(all: readonly Span[]): readonly Span[] {
  const spans: Span[] = [];
  for (const span of all.toSorted((a, b) => a.from - b.from)) {
    const last = spans.at(-1);
    if (last !== undefined && span.from <= last.to + 1)
      spans[spans.length - 1] = { from: last.from, to: Math.max(last.to, span.to) };
    else spans.push(span);
  }
  return spans;
}

/** @returns What some disk has and the leader lacks, in rising order. */
export function discardedBy(
  leader: History,
  all: readonly History[],
  quorum: QuorumSystem,
): readonly DiscardedSpan[] {
  const unknown = all.filter(({ isUnknown }) => isUnknown).map(({ id }) => id);
  const discarded: DiscardedSpan[] = [];
  const judge = (holders: readonly number[]) => {
    const voters = quorum.voters.filter((id) => holders.includes(id) || unknown.includes(id));
    return { holders, mayBeAnswered: containsQuorum(quorum, voters) };
  };
  const judged = new Map<string, ReturnType<typeof judge>>();
  // One pass over all histories side by side: damaged logs can have tens of thousands of spans.
  const cursors = all.map(({ id, spans }) => ({ id, spans, at: 0 }));
  for (let from = leader.base + 1, end = 0; from < Number.POSITIVE_INFINITY; from = end) {
    const holders: number[] = [];
    end = Number.POSITIVE_INFINITY;
    for (const cursor of cursors) {
      let span = cursor.spans[cursor.at];
      while (span !== undefined && span.to + 1 <= from) span = cursor.spans[++cursor.at];
      if (span === undefined) continue;
      if (span.from <= from) holders.push(cursor.id);
      end = Math.min(end, span.from <= from ? span.to + 1 : span.from);
    }
    if (holders.length === 0 || holders.includes(leader.id)) continue;
    const key = holders.join(' ');
    const held = judged.get(key) ?? judge(holders);
    judged.set(key, held);
    discarded.push({ from, to: end - 1, holders: held.holders, mayBeAnswered: held.mayBeAnswered });
  }
  return discarded;
}
