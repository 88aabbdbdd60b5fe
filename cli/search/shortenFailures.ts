/** Shrinks what a campaign has found: the first failure of each property. */
import { seedOfCase } from '../../scenarios/index.ts';
import type { Context } from '../terminal/context.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import type { PrintedFailure } from './fuzzOutput.ts';
import { fullName } from '../output/propertyText.ts';
import type { CampaignResult } from './campaign.ts';
import type { FailureFolder } from './failureFolder.ts';
import { failureReport } from './failureReport.ts';
import { Interruption, type ShrinkProgress } from './fuzzTask.ts';
import type { WorkerPool } from './pool.ts';
import { startShrinking, waitForShrinking } from './shrinking.ts';
import { subjectOf } from './subjects.ts';

/** Limits for one failure: executions, and milliseconds for slow machines or long stories. */
export const SHRINK_ATTEMPTS_MAX = 3_000;
const SHRINK_MS_MAX = 60_000;

interface Means {
  readonly pool: WorkerPool;
  readonly kept: { readonly folder: FailureFolder; readonly page: string };
  /** A line that changes. */
  readonly progress: { showText(text: string): void; clear(): void };
}

/** All are shrunk in parallel. @returns One report for each property, in the order of their first runs. */
export async function* shortenFailures(
  setting: FuzzSetting,
  { summary: { groups }, isInterrupted: isStopped }: Pick<CampaignResult, 'summary' | 'isInterrupted'>,
  { pool, kept, progress }: Means,
  isInterrupted: () => boolean,
  context: Context,
): AsyncGenerator<PrintedFailure> {
  if (groups.length === 0) return;
  const { options, seed } = setting;
  const subject = await subjectOf(options);
  const searches = groups.map((group) => ({
    group,
    shrinking: isStopped
      ? null
      : startShrinking(
          pool,
          { options, drawn: subject.draw(seedOfCase(seed, group.first.index)) },
          group.property,
          SHRINK_ATTEMPTS_MAX,
        ),
  }));
  for (const [index, { group, shrinking }] of searches.entries()) {
    const params = { property: fullName(group.property, context), number: index + 1, of: groups.length };
    const showing = context.text({ id: 'fuzz.shrinking', params });
    progress.showText(showing);
    const waiting = {
      msMax: SHRINK_MS_MAX,
      isInterrupted,
      onProgress: (soFar: ShrinkProgress) =>
        progress.showText(`${showing} · ${context.text({ id: 'shrink.progress', params: soFar })}`),
    };
    // A failure is reported and saved even if shrinking it fails.
    let fault: unknown = null;
    const shrunk =
      shrinking === null
        ? null
        : await waitForShrinking(shrinking, waiting).catch((error: unknown) => {
            if (!(error instanceof Interruption)) fault = error;
            return null;
          });
    progress.clear();
    const isInTime = shrinking !== null && !isInterrupted();
    const why = fault !== null ? 'fault' : isInTime ? 'late' : 'interrupted';
    yield { ...(await failureReport(setting, subject, group, shrunk, kept)), fault, why };
  }
}
