/** A search whose stories fast-check draws and shrinks. */
import { createHash } from 'node:crypto';
import type * as fc from 'fast-check';
import { playStory, resolveScenario } from '../../../api/runs.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { tellWarning } from '../../../scenarios/text/mistakes/tellError.ts';
import { type Account, verdictOf } from '../../../scenarios/run/account/account.ts';
import { stated } from '../../../scenarios/run/claims/stated.ts';
import type { Calling } from '../../../scenarios/run/claims/calls.ts';
import { withSteadyEnd } from '../../../scenarios/run/steadyEnd.ts';
import { storyWarnings } from '../../stories/warnings.ts';
import { DrawnStories } from '../../../search/arbitraries/drawnStories.ts';
import { judgeAlone, type JudgedAlone, withClaimsFirst } from '../../../search/arbitraries/judgeAlone.ts';
import { withoutKnownBug } from '../../../search/arbitraries/judgeDrawn.ts';
import { storyOf } from '../../search/code/invariant.ts';
import { fastCheck } from './arbitraries.ts';
import {
  builtInMeant,
  claimOfInvariant,
  isExpectedOf,
  type TestTarget,
  type Unexpected,
  unexpected,
} from './canary.ts';
import { type DrawnOptions, RUNS, type Stories } from './options.ts';
import type { TestReport } from './report.ts';
import { acceptedBugs } from '../../search/acceptOption.ts';
import { acceptedEntry, OTHER_SEEDS, violatingClaim, withFixed } from '../../../search/subjects/accepting.ts';
import { experiment, type Replay, replayed } from '../../../scenarios/run/experiment.ts';
import type { ZabProcess } from '../../../model/server/server.ts';
import { budgetOfBlame } from '../../../scenarios/run/knownBug.ts';
import type { Property } from '../../../sim/index.ts';
import { UNWATCHED } from '../../../scenarios/run/checkingOnly.ts';

/** fast-check takes only a number as its seed. */
const numberOf = (seed: string): number =>
  /^\d{1,9}$/.test(seed) ? Number(seed) : createHash('sha256').update(seed).digest().readInt32BE();

const NO_PLUGINS = { plugins: [], noDefaultPlugins: true, noGlobalPlugins: true };

export interface DrawnResult {
  readonly drawn: DrawnStories;
  readonly account: Account;
  /** The simplest story with the failure that was found first; of a canary, with the one that it expects. */
  readonly failed: JudgedAlone | null;
  /** The first failure that a canary does not expect. */
  readonly other: (Unexpected & { readonly judged: JudgedAlone }) | null;
}

/** @returns If the story fails, and does not with these bugs fixed, that run. */
function judgedWithout(
  bugs: readonly string[],
  story: Scenario,
  properties: readonly Property<ZabProcess>[],
): JudgedAlone {
  const runs = [judgeAlone(story, properties)];
  const [first] = runs as [JudgedAlone];
  if (first.failure === null || bugs.length === 0) return first;
  const replay: Replay<Scenario> = (one) => {
    const judged = judgeAlone(one, properties);
    const fails =
      runs.push(judged) > 2 ? judged.failure?.property === first.failure?.property : judged.failure !== null;
    return replayed(judged, fails);
  };
  const answer = experiment(story, (one) => withFixed(one, bugs), {
    replay,
    budget: budgetOfBlame(),
    seeds: OTHER_SEEDS,
  });
  const [, fixed = first] = runs;
  if (answer !== 'gone') return answer === 'remains' ? (runs.at(-1) ?? first) : first;
  const { failure } = playStory(resolveScenario(story), { parts: { ...UNWATCHED, properties } });
  const ofClaim = failure?.finding === undefined ? [] : [violatingClaim(acceptedEntry(bugs))];
  return { ...fixed, account: [...fixed.account, acceptedEntry(bugs), ...ofClaim] };
}

const isViolating = ({ failure }: JudgedAlone, { properties }: TestTarget): boolean =>
  properties.includes(failure?.property ?? '');

/** @param wanted - The failure that is being shrunk, or the built-in property that a canary expects. Another one may come before it. */
function withFailureOf(
  wanted: string | undefined,
  judged: JudgedAlone,
  properties: readonly Property<ZabProcess>[],
): JudgedAlone {
  if (wanted === undefined || judged.failure?.property === wanted) return judged;
  const { failure } = playStory(resolveScenario(judged.story), { property: wanted, parts: { properties } });
  return failure === null ? judged : { ...judged, failure };
}

export function searchDrawn(
  name: string,
  stories: Stories,
  options: DrawnOptions,
  report: TestReport,
  calling?: Calling,
): DrawnResult {
  const { runs: numRuns = RUNS, seed = 1, violated = false } = options;
  // fast-check 5 has no `check`. Without plugins its `assert` is the same: it ends before it returns, and reports nothing.
  const { assert, property } = fastCheck();
  type Check = (...given: Parameters<typeof assert<[unknown]>>) => unknown;
  const check: Check = (fastCheck() as { readonly check?: Check }).check ?? assert;
  const accept = acceptedBugs(options.accept, 'accept');
  const drawn = new DrawnStories();
  let failed: JudgedAlone | null = null;
  let other: DrawnResult['other'] = null;
  let hasWarned = false;
  const failureOf = (story: Scenario): JudgedAlone | null => {
    const { properties } = stated(name, options, story, calling, 'drawn');
    const warnings = hasWarned ? [] : storyWarnings(story);
    for (const one of warnings) report.note(tellWarning(one, report.context.language));
    hasWarned ||= warnings.length > 0;
    report.noteStory(story);
    const target = claimOfInvariant(
      properties.map((one) => one.name),
      options,
    );
    const accepted = judgedWithout(accept, story, properties);
    // A canary says itself which failure it asks about.
    const judged = violated === false ? withoutKnownBug(accepted, properties) : accepted;
    if (failed === null && judged.failure === null) drawn.add(judged, 'counts');
    if (judged.failure === null)
      return failed === null && judged.isRefused && violated === false ? judged : null;
    const wanted = failed?.failure?.property ?? builtInMeant(violated);
    const first = withClaimsFirst(judged, properties);
    const isFirstClaim = violated === false && failed?.claims !== undefined && isViolating(first, target);
    const told = isFirstClaim ? first : withFailureOf(wanted, first, properties);
    const failure = told.failure ?? judged.failure;
    const isWanted =
      violated === false
        ? failed === null || isFirstClaim || failure.property === wanted
        : isExpectedOf(violated, target, told.story, failure);
    if (isWanted) return told;
    if (failed === null) drawn.stories++;
    other ??= { judged: told, ...unexpected(failure, told.story, target) };
    return null;
  };
  let mistake: { readonly error: unknown } | null = null;
  const holds = (given: unknown): boolean => {
    try {
      const found =
        mistake === null ? failureOf(withSteadyEnd(storyOf(given as Scenario, report.context.io))) : null;
      failed = found ?? failed;
      return found === null;
    } catch (error) {
      // While it shrinks, a story that is not valid is only no simpler one.
      if (failed === null) mistake = { error };
      return true;
    }
  };
  check(property(stories as fc.Arbitrary<unknown>, holds), {
    numRuns,
    seed: numberOf(String(seed)),
    ...NO_PLUGINS,
  });
  if (mistake !== null) throw (mistake as { readonly error: unknown }).error;
  if (drawn.stories === 0 && (failed as unknown) === null) throw new TypeError('fast-check has run no story');
  const { account = drawn.accountOf(true) } = (failed ?? {}) as Partial<JudgedAlone>;
  return { drawn, account, other, failed: verdictOf(account) === 'failed' ? failed : null };
}
