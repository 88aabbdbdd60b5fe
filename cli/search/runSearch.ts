/** Gives the driver of searches threads, a clock and files. `fuzz`, `check`, `run --fuzz` and invariants in tests all search through it. */
import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import { remarkText } from '../../api/message.ts';
import { missedIn, type Remark, together } from '../../scenarios/run/account/account.ts';
import { drive, type Found, type Host, type SearchPlan, unexamined } from '../../search/driver.ts';
import type { Subject } from '../../search/subject.ts';
import { waitsForEvent } from '../../search/subjects/idleSteps.ts';
import { fullName } from '../output/propertyText.ts';
import { type Evidence, type FailureRecord, INTERRUPTED, runRemark } from '../output/report/record.ts';
import { recordMessage } from '../output/report/texts.ts';
import type { Context } from '../terminal/context.ts';
import { unlessInterrupted } from '../terminal/errors.ts';
import { stopThreads } from './code/supervisor.ts';
import { oneLine } from '../terminal/oneLine.ts';
import { type Campaign, campaign, type CampaignListeners } from './campaign.ts';
import { type FailureReport, type Origin, withFiles } from './failureReport.ts';
import { errorOf } from './fuzzTask.ts';
import { poolOfThisThread, startPool, type WorkerPool } from './pool.ts';
import { shrinkInThread } from './shrinking.ts';
import type { CampaignResult, Summary } from './summary.ts';
import { failureOf, type Wording } from './failureRecord.ts';
import { bugsToAccept } from '../../search/subjects/accepting.ts';
import { seedOfCase } from '../../search/fuzz/fuzzCase.ts';
import type { Judge } from '../../search/needs/neededParts.ts';
import { conditionOf } from './condition.ts';
import { bugTexts, mistakeTexts } from '../output/report/inquiry.ts';
import { withoutClaims } from '../../search/shrink/shrink.ts';
import type { Asking } from './answers/answers.ts';
import { judgeAlone } from '../../scenarios/run/judge.ts';
import { worstFaults } from './worstFaults.ts';

/** Without `options`, the subject stays in this thread. */
export type RunPlan = SearchPlan & Partial<Campaign> & { readonly workers?: number };

export interface Surroundings
  extends Wording,
    Partial<CampaignListeners>,
    Pick<Host<CampaignResult>, 'onShrinking'> {
  /** Null: failures are not saved. */
  readonly origin: Origin | null;
  /** Known before the search. Each run would add it to the account. */
  readonly failedAsWritten?: readonly Remark[];
  /** By default, threads that end with the search. */
  readonly pool?: WorkerPool;
  /** An internal error in a run is not thrown, but returned with the runs before it. */
  readonly keepsFault?: boolean;
  /** Names a step that has no effect even without added faults: before the runs, or after them if it has waited in vain for an event. */
  readonly onIdle?: (sentence: string) => void;
  readonly onCounted?: (summary: Summary) => void | Promise<void>;
  readonly onReport?: (report: FailureReport) => void;
  /** If the search reports one harm, an operator's questions about it are answered after its report. */
  readonly onAnswer?: Asking['onAnswer'];
}

export interface Searched {
  readonly summary: Summary;
  readonly reports: readonly FailureReport[];
  /** The record of the search, but for its name and its command. */
  readonly evidence: Required<Pick<Evidence, 'account' | 'failures' | 'summary' | 'details'>>;
}

/** @throws What a run throws. */
export async function runSearch(
  subject: Subject,
  plan: RunPlan,
  around: Surroundings,
  context: Context,
): Promise<Searched> {
  const { options = null, workers = 1, forMs = Infinity } = plan;
  const { isInterrupted = () => false } = around;
  const pool =
    around.pool ?? (options === null ? poolOfThisThread(() => subject, workers) : startPool(workers));
  const inPool: Subject['shrink'] = (drawn, property, shrinking) =>
    shrinkInThread((task) => pool.shrink({ ...task, options, drawn, property }), shrinking);
  const reports: FailureReport[] = [];
  const said: Remark[] = [];
  let worst: Pick<Summary, 'worstFaults'> = {};
  const sayIdle = (step: Remark): void => {
    said.push({
      ...step,
      kind: 'run',
      name: `idle step ${step.name}`,
      topic: 'idleStep',
      of: step.name,
      isOptional: true,
    });
    around.onIdle?.(oneLine(remarkText(step, context.language)));
  };
  const watching = endLateCode(context);
  try {
    const idle = (around.onIdle && (await subject.idleSteps?.())) ?? [];
    for (const step of idle) if (!waitsForEvent(step)) sayIdle(step);
    const stillIdle = ({ account }: Summary): readonly Remark[] =>
      idle.filter((step) =>
        missedIn(account).some(({ kind, name }) => kind === 'step' && name === step.name),
      );
    const done = await drive(subject, plan, {
      isInterrupted,
      nowMs: () => performance.now(),
      play: () =>
        campaign({ ...plan, options, forMs, spanFrom: subject.spanFrom }, pool, { ...around, isInterrupted }),
      shrink: options === null ? undefined : inPool,
      async onCounted(summary) {
        const { fault } = summary;
        if (fault !== null && (fault.problem !== undefined || around.keepsFault !== true))
          throw errorOf(fault);
        stillIdle(summary).filter(waitsForEvent).forEach(sayIdle);
        await unlessInterrupted(async () => {
          if (plan.isEachFault === true)
            worst = { worstFaults: worstFaults(summary, around.origin, context) };
          await around.onCounted?.({ ...summary, ...worst });
        });
      },
      onShrinking(progress, group, groups) {
        if (group !== groups[reports.length]) return;
        around.onShrinking?.(progress, group, groups);
        const params = {
          property: fullName(group.property, context),
          number: reports.length + 1,
          of: groups.length,
        };
        const soFar = context.text({ id: 'shrink.progress', params: progress });
        context.progress.show(`${context.text({ id: 'fuzz.shrinking', params })} · ${soFar}`);
      },
      onShrunk: () => context.progress.show(context.text({ id: 'progress.cause', params: {} })),
      async onFailure(found) {
        const report =
          (await unlessInterrupted(() => reportOf(subject, found, around, context))) ??
          (await reportOf(subject, unexamined(found), around, context));
        reports.push(report);
        around.onReport?.(report);
      },
    });
    if (around.origin?.file && !plan.find && !plan.listed && !done.last)
      await unlessInterrupted(() => completeBugs(subject, plan, reports, isInterrupted));
    const { onAnswer, origin, isDetailed: isExact = false } = around;
    // With `find`, the answers would repeat the search, which has tried each fault.
    const asked = plan.isEachFault === true ? { ...plan, find: null } : plan;
    const asking = { plan: asked, origin, pool, isInterrupted, isExact };
    if (onAnswer) await unlessInterrupted(() => addAnswers(reports, { ...asking, onAnswer }, context));
    const account = together(
      stillIdle(done),
      done.account,
      said,
      done.runs === 0 ? (around.failedAsWritten ?? []) : [],
    );
    const summary = { ...done, ...worst, account, isInterrupted: done.isInterrupted || isInterrupted() };
    return { summary, reports, evidence: evidenceOf(plan, summary, reports, context) };
  } finally {
    clearInterval(watching);
    if (around.pool === undefined) await pool.stop();
  }
}

/** How long code of the user may run after a signal, for the report of its failure. */
const LATE_CODE = { pollMs: 100, polls: 10 };

/** The threads of that code do not look out for a signal. */
function endLateCode({ io: { isInterrupted } }: Context): NodeJS.Timeout | undefined {
  if (isInterrupted === undefined) return undefined;
  let polls = 0;
  return setInterval(() => {
    if (isInterrupted() && ++polls > LATE_CODE.polls) stopThreads();
  }, LATE_CODE.pollMs);
}

/** Saves the failure, too. */
async function reportOf(
  subject: Subject,
  found: Found,
  around: Surroundings,
  context: Context,
): Promise<FailureReport> {
  const whole = await failureOf(found, around, context);
  const needs =
    around.isInterrupted?.() === true || subject.spanFrom === undefined
      ? {}
      : await unlessInterrupted(() => neededBy(subject, found, whole, context));
  const told = { ...whole, ...needs };
  return { ...found, record: around.origin ? withFiles(found, told, around.origin, context) : told };
}

async function addAnswers(reports: FailureReport[], asking: Asking, context: Context): Promise<void> {
  const [only, second] = reports;
  if (only === undefined || second !== undefined || asking.isInterrupted()) return;
  const answers = await (await import('./answers/answers.ts')).answersFor(only, asking, context);
  reports[0] = { ...only, record: { ...only.record, answers } };
}

/** A violated claim without a harm has no other cause in its report. And shrinking does not show which of the user's steps matter. */
async function neededBy(
  subject: Subject,
  { drawn, examined }: Found,
  record: FailureRecord,
  context: Context,
) {
  if (examined === null) return {};
  const { story, failure } = examined.exhibit;
  const isOfOwnSteps = story.steps.length <= drawn.kept && bugTexts(record, context).length === 0;
  if (!isOfOwnSteps && (record.kind !== 'invariant' || mistakeTexts(record, context).length > 0)) return {};
  if (record.kind !== 'invariant')
    return await conditionOf(withoutClaims(story), failure, judgeAlone, context);
  const replay: Judge = async (one) => {
    const outcome = await subject.play({
      story: one,
      kept: drawn.kept,
      ...(drawn.case && { case: drawn.case }),
    });
    return { ...outcome, fails: outcome.failure !== null };
  };
  return await conditionOf(story, failure, replay, context);
}

/** Adds the known bugs behind the other failing runs, so that one line accepts them all. */
async function completeBugs(
  subject: Subject,
  { seed }: SearchPlan,
  reports: FailureReport[],
  isInterrupted: () => boolean,
): Promise<void> {
  const last = reports.at(-1);
  if (!last?.record.toAccept || !reports.every(({ record }) => record.toAccept)) return;
  let all: readonly string[] = [...new Set(reports.flatMap(({ record }) => record.toAccept?.bugs ?? []))];
  const runs = reports.flatMap(({ group }) => [group.first.index, ...group.others]);
  for (const run of runs.toSorted((a, b) => a - b)) {
    // Signals are delivered between two turns of the event loop.
    await setImmediate();
    if (!isInterrupted()) all = await bugsToAccept(subject, subject.draw(seedOfCase(seed, run)), all);
  }
  reports.splice(-1, 1, { ...last, record: { ...last.record, toAccept: { ...last.record.toAccept, all } } });
}

function evidenceOf(
  { seed }: SearchPlan,
  summary: Summary,
  reports: readonly FailureReport[],
  context: Context,
): Searched['evidence'] {
  const { account, runs, isInterrupted, fault } = summary;
  return {
    account: [
      ...account,
      ...(isInterrupted || fault !== null ? [INTERRUPTED] : []),
      ...(runs === 0 ? [runRemark('missed', 'runs', recordMessage('record.noRuns'))] : []),
    ],
    failures: reports.map(({ record }) => record),
    summary: [recordMessage('record.searched', summary), recordMessage('program.faultsOfRuns', summary)]
      .map((message) => context.text(message))
      .join(' · '),
    details: context.text(recordMessage('record.identity', { ...summary, seed })),
  };
}
