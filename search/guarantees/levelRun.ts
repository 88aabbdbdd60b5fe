/** One run of a search by levels: its next branches, up to a number of events. */
import type { Account } from '../../scenarios/run/account/account.ts';
import type { Frame } from '../added/frame.ts';
import type { LevelSearch } from '../fewest/levelSearch.ts';
import type { Branch } from '../guided/branch.ts';
import { Counts, drawnOf, outcomeOfBranches, Violations } from '../guided/guidedRuns.ts';
import type { Level, Outcome, Watching } from '../subject.ts';
import { Examples } from './counterexamples.ts';

export interface LevelRun {
  readonly seed: string;
  /** It ends with the branch after which the search has played so many events. */
  readonly untilEvent: number;
  /** What is known without any run. */
  readonly account: Account;
  readonly watching?: Watching | undefined;
}

/** @returns Null after the last level. */
export function playLevels(search: LevelSearch, frame: Frame, run: LevelRun): Outcome | null {
  const { seed, untilEvent, account, watching } = run;
  const [counts, examples, violations] = [new Counts(), new Examples(frame, seed), new Violations()];
  const levels: Level[] = [];
  let last: Branch | null = null;
  let faultsMax = 0;
  while (last === null || search.events < untilEvent) {
    const next = search.next();
    if (next === null) break;
    const { from, branch, level, outage } = next;
    counts.add(from, branch);
    watching?.onEnd(branch.run, branch.root.ensemble, () => drawnOf(branch, seed));
    const harmed = Number(examples.note(branch, outage));
    if (level) levels.push({ ...level, harmed });
    const failure = branch.failure();
    // A violation before the branch began belongs to an earlier one.
    if (branch.isOver || (failure?.event ?? 0) > from.run.world.eventCount) violations.note(branch, failure);
    faultsMax = Math.max(faultsMax, branch.faults);
    last = branch;
  }
  if (last === null) return null;
  const combinations = levels.reduce((sum, { faults, tried }) => sum + (faults > 1 ? tried : 0), 0);
  return {
    ...outcomeOfBranches(counts, null, seed, account),
    branch: drawnOf(last, seed),
    levels,
    otherFailures: violations.failures(seed, account),
    counterexamples: examples.all,
    tried: { singleFaults: 0, combinations, faultsMax, withClients: 0 },
  };
}
