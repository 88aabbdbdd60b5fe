/** Texts about invariants in the tests of a team: English. */
import { count } from '../../../scenarios/text/format.ts';

/** `expected`: null for the claim of the test. */
type Expected = { readonly runs: number; readonly expected: string | null };

const violation = ({ expected }: Expected): string =>
  expected === null ? 'a violation' : `the failure "${expected}"`;

export const invariantInEnglish = {
  'invariant.violated': (p: {
    run: number;
    runs: number;
    seed: string;
    at: string;
    message: string | null;
  }) =>
    `violated at ${p.at} in run ${p.run} of ${p.runs} (seed ${p.seed})${p.message === null ? '' : `: ${p.message}`}`,
  'invariant.violatedAlone': (p: { seed: string; at: string; message: string | null }) =>
    `violated at ${p.at} (seed ${p.seed})${p.message === null ? '' : `: ${p.message}`}`,
  'invariant.builtIn': (p: { property: string }) => `the built-in property "${p.property}"`,
  'invariant.notAgain': (p: { sentence: string }) =>
    `${p.sentence}; but the same run passed when it was repeated. The test must not keep variables between runs or use a real clock; a claim can use \`memory\``,
  'invariant.noFastCheck': () =>
    'anyStory and anyFaultPlan need fast-check: npm install --save-dev fast-check',
  'invariant.stuck': (p: { place: string; name: string; seed: string }) =>
    `${p.place}: "${p.name}" is in an endless loop that never waits (seed ${p.seed}); the process of this test is ended after 5 s`,
  'invariant.notViolation': () => 'expected a violation, but the test itself is wrong:',
  'invariant.cutShort': (p: { runs: number }) => `${count(p.runs, 'run')} stopped early: too many events`,
  'invariant.notFound': (p: Expected) =>
    `expected ${violation(p)}, but found none in ${count(p.runs, 'run')}`,
  'invariant.onlyBuiltIn': (p: Expected & { isDrawn: boolean }) =>
    `expected ${violation(p)}, but found only other failures in ${count(p.runs, 'run')}. ${p.isDrawn ? 'Raise `runs`, or inject a bug that can cause it' : 'Add the faults that the bug needs to the story, or generate stories with `anyStory`'}. The first other failure was:`,
  'invariant.otherFailure': (p: Expected & { value: string }) =>
    `expected ${violation(p)}, but found only other failures in ${count(p.runs, 'run')}. To expect the first, write \`violated: ${p.value}\`. It was:`,
  'invariant.tooEarly': () =>
    'expected a violation, but the invariant is false before any server has served, which shows nothing about the search:',
  'invariant.oneRun': () =>
    'no fault was added, because the first run has none: raise `runs`, or set `faults: false`',
  'invariant.runsOfOne': () =>
    'assertHolds: unknown option "runs" for one story; to search it, await assertInvariant(name, { story, claim, runs })',
  'invariant.arguments': () => 'assertHolds: expected two arguments, as in assertHolds(story, { claim })',
  'invariant.planIds': (p: { sentence: string; ids: readonly number[] }) =>
    `${p.sentence}; if anyFaultPlan has generated this step, give it the servers of the story, as in anyFaultPlan({ ids: [${p.ids.join(', ')}] })`,
  'invariant.arbitrary': () =>
    'story: expected one story, found an arbitrary: give it to assertHolds or invariant in a test',
  'invariant.leftOver': (p: { path: string; name: string }) =>
    `${p.path}: the export "${p.name}" would not be checked; add it to "claims" of the default export, or give it a file of its own`,
  'invariant.judged': (p: { runs: number; judged: readonly string[] }) =>
    [count(p.runs, 'run'), ...p.judged].join('; '),
  'invariant.dropped': (p: { dropped: number; stories: number; reason: string }) =>
    `${p.dropped} of ${p.stories} generated stories had no verdict; the first: ${p.reason}`,
  'invariant.found': (p: { runs: number; steps: number }) =>
    `violated as expected in run ${p.runs}; the shortest story has ${count(p.steps, 'step')}`,
  'invariant.notProgram': (p: { path: string }) =>
    `${p.path} is an invariant, not a program: use "zablab check ${p.path}" or "zablab fuzz ${p.path}"`,
  'invariant.shrinking': (p: { steps: number }) => `violated; shrinking, ${count(p.steps, 'step')} left`,
};
