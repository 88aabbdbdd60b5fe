/**
 * A search for one harm ends when it has found it. A long procedure has so many single faults that they take minutes, and the levels often
 * reach its harm in seconds. So such a search plays the levels first. It has the same runs, and misses nothing that the table has.
 */
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { Span } from '../guided/spans.ts';
import { numberIn, type Subject } from '../subject.ts';
import { firstRandomRun, type Order, stageOf } from './order.ts';

/** About 10,000 single faults. A `zoo.cfg` of five servers has fewer. */
const SINGLE_RUNS_MAX = 75;

export const looksAhead = ({ singleRuns }: Order): boolean => singleRuns > SINGLE_RUNS_MAX;

/** @returns The numbers of the runs before the random ones, in the order in which they are played. Run 0 has the story without a fault. */
export function runsAhead(order: Order, find: HarmName): readonly number[] {
  const rankOf = (run: number): number => {
    const stage = stageOf(run, order);
    if (stage.kind !== 'levels') return run === 0 ? 0 : 3;
    return stage.aim === find ? 1 : 2;
  };
  return Array.from({ length: firstRandomRun(order) }, (_, run) => run).sort((a, b) => rankOf(a) - rankOf(b));
}

/** @param runs - Which run of the subject each of the first runs is. Those of a span stay together. */
export function reordered(subject: Subject, runs: readonly number[]): Subject {
  function spanFrom(run: number): Span {
    const own = runs[run] ?? run;
    const span = subject.spanFrom?.(own) ?? { from: Infinity, to: Infinity };
    return { ...span, from: span.from + run - own, to: span.to + run - own };
  }
  const draw: Subject['draw'] = (seed) =>
    subject.draw(seed.replace(/\d+$/, String(runs[numberIn(seed)] ?? numberIn(seed))));
  return { ...subject, spanFrom, draw };
}
