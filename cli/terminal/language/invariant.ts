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
  'invariant.stuck': (p: { place: string; name: string; seed: string }) =>
    `${p.place}: "${p.name}" is in an endless loop that never waits (seed ${p.seed}); the process of this test is ended after 5 s`,
  'invariant.notViolation': () => 'expected a violation, but the test itself is wrong:',
  'invariant.unchecked': (p: { runs: number }) =>
    `the invariant had nothing to judge in ${count(p.runs, 'run')}`,
  'invariant.cutShort': (p: { runs: number }) => `${count(p.runs, 'run')} stopped early: too many events`,
  'invariant.held': (p: { runs: number }) =>
    `expected a violation, but the invariant held in ${count(p.runs, 'run')}`,
  'invariant.shrinking': (p: { steps: number }) => `violated; shrinking, ${count(p.steps, 'step')} left`,
};
