/** Texts about invariants in the tests of a team: English. */
import { count } from '../../../scenarios/index.ts';

export const invariantInEnglish = {
  'invariant.violated': (p: {
    run: number;
    runs: number;
    seed: string;
    at: string;
    message: string | null;
  }) =>
    `violated at ${p.at} in run ${p.run} of ${p.runs} (seed ${p.seed})${p.message === null ? '' : `: ${p.message}`}`,
  'invariant.wrongRuns': (p: { found: string }) => `runs: expected an integer from 1, found ${p.found}`,
  'invariant.wrongAsync': () => 'always: expected a function that is not async',
  'invariant.held': (p: { runs: number }) =>
    `expected a violation, but the invariant held in ${count(p.runs, 'run')}`,
  'invariant.shrinking': (p: { steps: number }) => `violated; shrinking, ${count(p.steps, 'step')} left`,
};
