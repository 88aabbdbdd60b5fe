/**
 * The order in which a story or a `zoo.cfg` is searched: no fault and each single fault, clients around a fault, few faults at chosen
 * moments, and then random ones. A run is the same whatever the budget is, and whichever guarantee is asked about.
 */
import { ROOTS } from '../fewest/tries.ts';
import type { Span } from '../guided/spans.ts';

/** What a search by levels favours. It notes every harm. */
export type Aim = 'split-brain' | 'lost-write' | 'different-data';

/** Plain data. */
export interface Order {
  /** So many runs have all single faults. */
  readonly singleRuns: number;
  /** The searches by levels. */
  readonly levels: readonly { readonly aim: Aim; readonly span: Span }[];
}

export type Stage =
  /** `from` and `to`: places in the list of single faults. */
  | { readonly kind: 'single'; readonly from: number; readonly to: number }
  | { readonly kind: 'clients' }
  | { readonly kind: 'levels'; readonly aim: Aim; readonly span: Span }
  | { readonly kind: 'random' };

/** The faults of one run spare each other's continuations, so large runs are cheaper. More would delay an interruption by seconds. */
const FAULTS_OF_RUN = 200;
/** The earlier runs are smaller, so that a search of a few runs stays quick. */
const FIRST_FULL_RUN = 40;

const LEVEL_RUNS = { min: 50, max: 100 };
/** The search for different data continues only the few states with an orphan, so it gets fewer runs. */
const SHARE_OF_ORPHANS = 1 / 3;
/** The default search ends after these. Coverage-guided runs come later. */
const RANDOM_RUNS = 200;

/** The list begins with the story without a fault, once for each seed. Run 0 has the usual seeds. */
function faultsBefore(run: number): number {
  let faults = run === 0 ? 0 : ROOTS;
  for (let earlier = 1; earlier < Math.min(run, FIRST_FULL_RUN); earlier++)
    faults += Math.ceil((FAULTS_OF_RUN * earlier * earlier) / (FIRST_FULL_RUN * FIRST_FULL_RUN));
  return faults + Math.max(0, run - FIRST_FULL_RUN) * FAULTS_OF_RUN;
}

/** @param singleFaults - How many there are. A story with more of them has more states worth another fault, too. */
export function orderFor(singleFaults: number, aims: readonly Aim[]): Order {
  let singleRuns = 1;
  while (faultsBefore(singleRuns) < singleFaults) singleRuns++;
  const levelRuns = Math.max(LEVEL_RUNS.min, Math.min(LEVEL_RUNS.max, Math.ceil(1.4 * singleRuns)));
  let to = singleRuns + 1;
  const levels = aims.map((aim) => {
    const from = to;
    to += Math.ceil(levelRuns * (aim === 'different-data' ? SHARE_OF_ORPHANS : 1));
    return { aim, span: { from, to } };
  });
  return { singleRuns, levels };
}

export const firstRandomRun = ({ singleRuns, levels }: Order): number =>
  levels.at(-1)?.span.to ?? singleRuns + 1;

export const defaultRunsOf = (order: Order): number => firstRandomRun(order) + RANDOM_RUNS;

export function stageOf(run: number, { singleRuns, levels }: Order): Stage {
  if (run < singleRuns)
    return {
      kind: 'single',
      from: faultsBefore(run),
      to: run + 1 < singleRuns ? faultsBefore(run + 1) : Infinity,
    };
  if (run === singleRuns) return { kind: 'clients' };
  const search = levels.find(({ span }) => run < span.to);
  return search === undefined ? { kind: 'random' } : { kind: 'levels', ...search };
}
