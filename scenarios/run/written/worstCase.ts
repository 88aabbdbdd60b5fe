/** Of the cases of a story, the one that `run`, `check` and the page show. */
import type { RunResult } from '../runResult.ts';
import { isQuickStart } from '../outages/firstElection.ts';
import { byResult } from '../propertyResults.ts';
import { ruleAgainst } from '../harm/harm.ts';

const RANKS = { failed: 0, noVerdict: 1, passed: 2 } as const;

/** @returns The longest outage of a case, apart from a quick first election. */
export function outageOf({ outages, endedAtUs }: RunResult) {
  const counted = isQuickStart(outages[0]) ? outages.slice(1) : outages;
  const outageUs = Math.max(0, ...counted.map(({ fromUs, untilUs }) => (untilUs ?? endedAtUs) - fromUs));
  return { outageUs, isEndless: outages.at(-1)?.untilUs === null };
}

/** 2: it violates the property that rules out a harm. 1: another one. */
function gravityOf({ properties }: RunResult): number {
  const { violated } = byResult(properties);
  const rules: readonly string[] = Object.values(ruleAgainst);
  return Number(violated.length > 0) + Number(violated.some(({ name }) => rules.includes(name)));
}

/** @returns Of the cases with the worst verdict, the one with the gravest violation, or else with an endless or else the longest outage. */
export function worstCase<Played extends { readonly result: RunResult }>(
  all: readonly Played[],
): Played | undefined {
  const rankOf = ({ result }: Played): number =>
    8 * RANKS[result.verdict] - 2 * gravityOf(result) - Number(outageOf(result).isEndless);
  return all.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || outageOf(b.result).outageUs - outageOf(a.result).outageUs,
  )[0];
}
