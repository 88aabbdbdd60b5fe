/** Runs a story, and makes its record. */
import { remarkText } from '../../../api/message.ts';
import {
  type Account,
  badIn,
  missedIn,
  type Remark,
  together,
  verdictOf,
} from '../../../scenarios/run/account/account.ts';
import { withKnownBugs, withOpenBugs } from '../../../scenarios/run/openBugs.ts';
import type { RunResult } from '../../../scenarios/run/runResult.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import {
  type JudgedConfiguration,
  judgeConfiguration,
} from '../../../apps/diagnose/configuration/judgeConfiguration.ts';
import { idleSteps, waitsForEvent } from '../../../search/subjects/idleSteps.ts';
import { type Changes, wordsOf } from '../../files/changes.ts';
import { type PreparedRun, prepareOpenRun, withEndOfRun } from '../../stories/prepareRun.ts';
import { commandOf, type Input } from '../../stories/storySource.ts';
import { NoEnsembleError } from '../../files/configurationStory.ts';
import {
  type About,
  type FailureRecord,
  isRed,
  judged as recordOf,
  isRoutine,
  runRemark,
} from '../../output/report/record.ts';
import { tellResult, tellViolation } from '../../stories/early.ts';
import { mainFailureOf, storyRecord } from '../../output/storyRecord.ts';
import type { Context } from '../../terminal/context.ts';
import { runInSlices } from '../../terminal/runInSlices.ts';
import type { Candidate, CheckResult } from './checkResult.ts';
import { checkMessage } from './texts.ts';
import { assumedTool, decidingCase, toolText, wayOnText } from '../../stories/decidingCase.ts';
import { acceptedEntry, namedBugs, withFixed } from '../../../search/subjects/accepting.ts';
import { judgedTexts } from '../../output/report/judgedRuns.ts';
import { withCause } from './withCause.ts';
import { runMessage } from '../../output/runTexts.ts';
import { breachesOf, type Failure, failureOf } from '../../../scenarios/run/failure.ts';
import { beforeAssertion } from '../../stories/assertion.ts';
import { assumedTexts, testedText } from '../../output/releaseText.ts';
import { AS_WRITTEN, resultOf } from '../../../scenarios/run/run.ts';
import { isProcedure } from '../../../scenarios/run/steadyEnd.ts';

interface StoryOptions {
  /** Runs it a second time and compares the digests. */
  readonly isRepeated: boolean;
  /** If it passes, it is only counted. So the bug behind an expected violation is not looked for, which takes dozens of runs. */
  readonly isOnlyCounted?: boolean;
  /** A search of it follows. */
  readonly isSearched?: boolean;
  /** Address of the page for links; null: none. */
  readonly page: string | null;
  readonly changes: Changes;
  /** If it fails, the run with these bugs fixed counts. */
  readonly accept?: readonly string[];
}

/** @param find - Throws an input error if the file is wrong. */
export function storyCandidate(
  file: Pick<About, 'shown' | 'folder'>,
  find: () => Input,
  { isRepeated, isOnlyCounted = false, isSearched = false, page, changes, accept: asked }: StoryOptions,
  context: Context,
): Candidate {
  const accept = namedBugs(asked);
  const isQuiet = accept.length > 0;
  const about = { ...file, subject: 'story', changes: wordsOf(changes) } as const;
  return {
    about,
    run: async (isInterrupted) => {
      const given = find();
      const deciding = await decidingCase(given, changes, context, { stopsAtRed: isSearched, isQuiet }).catch(
        noEnsemble,
      );
      if (deciding instanceof NoEnsembleError)
        return withoutRun(about, given, judgeConfiguration(null, deciding), context);
      const { input, found, cases, all, lines } = deciding;
      const open = prepareOpenRun(found, changes);
      const judged =
        found.kind === 'configuration' ? judgeConfiguration(open.scenario, found.configuration) : null;
      if (judged?.isRun === false) return withoutRun(about, given, judged, context);
      const played = await runOnce(
        open,
        isInterrupted,
        !isOnlyCounted,
        isQuiet ? undefined : { shown: file.shown, context },
      );
      const again =
        isRepeated && played?.result.verdict === 'passed'
          ? await runOnce(open, isInterrupted, false)
          : played;
      if (played === null || again === null) return null;
      const { prepared, result } = played;
      if (result.verdict === 'failed' && accept.length > 0) {
        const set = [
          ...(changes.set ?? []),
          `fixes=${withFixed(prepared.scenario, accept).ensemble.fixes?.join()}`,
        ];
        const options = { isRepeated, isSearched, page, changes: { ...changes, set } };
        const fixed = await storyCandidate(file, find, options, context).run(isInterrupted);
        return withAccepted(fixed, accept, context);
      }
      const own = judged === null ? result : withConfiguration(result, judged);
      const account = isSearched ? withIdleSteps(prepared.scenario, own.account) : own.account;
      const whole = { ...own, account: [...account, ...differenceOf(result, again.result)] };
      const main =
        result.verdict === 'failed'
          ? mainFailureOf(cases ? input.shown : file.shown, { ...played, found, changes }, context)
          : null;
      const record = storyRecord(
        about,
        { input, found, prepared, changes, page, result: whole, main },
        context,
      );
      const summary =
        judged === null || isRed(record)
          ? (lines.at(-1) ?? record.summary)
          : context.text(
              checkMessage('check.survives', { run: record.summary, faults: judged.outcomes.length }),
            );
      const told =
        found.kind === 'story'
          ? await withCause(
              record,
              (isProcedure(open.scenario) ? open : prepared).scenario,
              isSearched ? (asked ?? []) : null,
              context,
              { run: prepared.resolved.run, events: result.events, violation: played.violation },
            )
          : record;
      // The owner of a job cannot act on a warning about a built-in story that passes.
      const doubts = result.budgetRanOut ? [bugDoubt(about, prepared, context)] : [];
      const release = isRoutine(told) && isOnlyCounted ? [] : [testedText(prepared.scenario, context)];
      const warnings = isRoutine(told) ? [] : [...told.warnings, ...doubts];
      const assumed = found.kind === 'story' ? assumedTexts(prepared.resolved.assumed) : [];
      const roll = isRed(told) ? undefined : assumedTool(all, changes);
      const tool = roll ? [toolText(roll, context.language)] : [];
      const wayOn = wayOnText(find(), found, result, changes, context.language);
      return {
        ...told,
        failures: withCondition(told.failures, wayOn),
        warnings,
        summary: [summary, ...release, ...assumed, ...tool].join(' · '),
        story: { result: own, warnedAt: prepared.warnedAt },
      };
    },
  };
}

/** @param fixed - The result with these bugs fixed. */
function withAccepted(
  fixed: CheckResult | null,
  accept: readonly string[],
  context: Context,
): CheckResult | null {
  if (fixed?.kind !== 'judged' || isRed(fixed)) return fixed;
  const accepted = [acceptedEntry(accept)];
  const summary = [fixed.summary, ...judgedTexts(accepted, context)].join(' · ');
  return { ...fixed, account: [...fixed.account, ...accepted], summary };
}

function withIdleSteps(scenario: Scenario, account: Account): Account {
  const idle = idleSteps(scenario, account).filter((step) => !waitsForEvent(step));
  return idle.length > 0 ? together(idle, account) : account;
}

function bugDoubt({ shown }: About, { resolved }: PreparedRun, context: Context) {
  const doubt = runMessage('run.bugsUnknown', { mode: resolved.run.ensemble.bugs ?? 'fixed' });
  return { sentence: `${shown}: ${context.text(doubt)}` };
}

const withCondition = (failures: readonly FailureRecord[], condition: string | undefined) =>
  failures.map((failure, at) =>
    at === 0 && condition
      ? { ...failure, condition: [failure.condition ?? [], condition].flat().join(' · ') }
      : failure,
  );

const differenceOf = ({ digest }: RunResult, again: RunResult): readonly Remark[] =>
  again.digest === digest
    ? []
    : [runRemark('bad', 'repeatable', checkMessage('check.differs', { digests: [digest, again.digest] }))];

function noEnsemble(error: unknown): NoEnsembleError {
  if (error instanceof NoEnsembleError) return error;
  throw error;
}

/** For files that cannot start, or whose servers are not known. */
function withoutRun(about: About, input: Input, { account }: JudgedConfiguration, context: Context) {
  const [remark] = [...badIn(account), ...missedIn(account)];
  const summary = remark === undefined ? '' : remarkText(remark, context.language);
  return recordOf(
    about,
    { account, summary, command: commandOf(input, about.shown, about.changes) },
    context,
  );
}

/** A `zoo.cfg` has no requests or faults of its own. The cases of the runs that judge it count, too. */
function withConfiguration(result: RunResult, { account, outcomes }: JudgedConfiguration): RunResult {
  const others = outcomes.flatMap(({ properties }) => properties);
  const properties = result.properties.map((own) =>
    others
      .filter(({ name, mood }) => name === own.name && mood !== 'sometimes')
      .reduce((sum, one) => ({ ...(sum.held ? one : sum), exercised: sum.exercised + one.exercised }), own),
  );
  const whole = together(result.account, account);
  const verdict = verdictOf(whole);
  return { ...result, properties, account: whole, verdict, isOk: verdict === 'passed' };
}

/** @param told - Where a failure is announced. @returns Null if it was interrupted. */
async function runOnce(
  open: PreparedRun,
  isInterrupted: () => boolean,
  namesExpected: boolean,
  told?: { readonly shown: string; readonly context: Context },
): Promise<{
  readonly prepared: PreparedRun;
  readonly result: RunResult;
  readonly failure?: Failure;
  /** The first one that the story does not expect. */
  readonly violation: Failure | null;
} | null> {
  const run = open.begin(AS_WRITTEN);
  const onSlice = (): void => told && tellViolation(told.shown, open.resolved.run, run, told.context);
  const listeners = { onRow: null, onSlice, isInterrupted };
  let prepared = open;
  try {
    if (!(await runInSlices(run, open.resolved.run.untilUs, listeners))) return null;
    prepared = withEndOfRun(open, run);
    run.advance(prepared.resolved.run.untilUs);
  } catch (error) {
    return { prepared, violation: null, ...beforeAssertion(error, prepared, run) };
  }
  const { resolved } = prepared;
  const whole = resultOf(resolved, run);
  onSlice();
  if (told) tellResult(told.shown, whole, told.context);
  const violation = failureOf(run, undefined, breachesOf(resolved.run));
  if (run.isCutShort) return { prepared, violation, result: whole };
  if (!whole.isOk) return { prepared, violation, result: withOpenBugs(resolved, whole) };
  return { prepared, violation, result: namesExpected ? withKnownBugs(resolved, whole) : whole };
}
