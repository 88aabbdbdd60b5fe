/** Of the cases of a story, the one that `run`, `check` and the page show. */
import type { RunResult } from '../runResult.ts';
import { isQuickStart } from '../outages/firstElection.ts';
import { byResult } from '../propertyResults.ts';

const RANKS = { failed: 0, noVerdict: 1, passed: 2 } as const;

/** @returns The longest outage of a case, apart from a quick first election. */
export function outageOf({ outages, endedAtUs }: RunResult) {
  const counted = isQuickStart(outages[0]) ? outages.slice(1) : outages;
  const outageUs = Math.max(0, ...counted.map(({ fromUs, untilUs }) => (untilUs ?? endedAtUs) - fromUs));
  return { outageUs, isEndless: outages.at(-1)?.untilUs === null };
}

/** @returns Of the cases with the worst verdict, the one with a violation, or else with an endless or else the longest outage. */
export function worstCase<Played extends { readonly result: RunResult }>(
  all: readonly Played[],
): Played | undefined {
  const rankOf = ({ result }: Played): number =>
    4 * RANKS[result.verdict] -
    2 * Number(byResult(result.properties).violated.length > 0) -
    Number(outageOf(result).isEndless);
  return all.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || outageOf(b.result).outageUs - outageOf(a.result).outageUs,
  )[0];
}
