/** Gives the driver of searches threads, a clock and files. `fuzz`, `check`, `run --fuzz` and invariants in tests all search through it. */
import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import { remarkText } from '../../api/message.ts';
import { missedIn, type Remark, together } from '../../scenarios/run/account/account.ts';
import { drive, type Found, type Host, type SearchPlan } from '../../search/driver.ts';
import type { Subject } from '../../search/subject.ts';
import { waitsForEvent } from '../../search/subjects/idleSteps.ts';
import { fullName } from '../output/propertyText.ts';
import { type Evidence, type FailureRecord, INTERRUPTED, runRemark } from '../output/report/record.ts';
import { recordMessage } from '../output/report/texts.ts';
import type { Context } from '../terminal/context.ts';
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
        if (plan.listed) worst = { worstFaults: worstFaults(summary, around.origin, context) };
        await around.onCounted?.({ ...summary, ...worst });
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
        const whole = await failureOf(found, around, context);
        const needs =
          isInterrupted() || subject.spanFrom === undefined
            ? {}
            : await neededBy(subject, found, whole, context);
        const told = { ...whole, ...needs };
        const report = {
          ...found,
          record: around.origin ? withFiles(found, told, around.origin, context) : told,
        };
        reports.push(report);
        around.onReport?.(report);
      },
    });
    if (around.origin?.file && !plan.find && !plan.listed && !done.last)
      await completeBugs(subject, plan, reports, isInterrupted);
    const { onAnswer, origin, isDetailed: isExact = false } = around;
    // With `find`, the answers would repeat the search, which has tried each fault.
    const asked = plan.listed ? { ...plan, find: null } : plan;
    if (onAnswer)
      await addAnswers(
        reports,
        { plan: asked, origin, events: done.events, pool, isInterrupted, isExact, onAnswer },
        context,
      );
    const account = together(stillIdle(done), done.account, said);
    const summary = { ...done, ...worst, account, isInterrupted: done.isInterrupted || isInterrupted() };
    return { summary, reports, evidence: evidenceOf(plan, summary, reports, context) };
  } finally {
    if (around.pool === undefined) await pool.stop();
  }
}

async function addAnswers(reports: FailureReport[], asking: Asking, context: Context): Promise<void> {
  const [only, second] = reports;
  if (only === undefined || second !== undefined) return;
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
