/** Shrinks what a campaign has found: the first failure of each property. */
import { seedOfCase } from '../../api/index.ts';
import type { Context } from '../terminal/context.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { fullName } from '../output/propertyText.ts';
import type { CampaignResult } from './campaign.ts';
import type { FailureFolder } from './failureFolder.ts';
import { examine } from './failureRecord.ts';
import { type FailureReport, failureReport, originOf } from './failureReport.ts';
import { guidedMessage } from './guidedTexts.ts';
import { harmWordsIn } from '../../search/damage/inquiry.ts';
import { Interruption, isStopped, type ShrinkProgress } from './fuzzTask.ts';
import type { WorkerPool } from './pool.ts';
import { startShrinking, waitForShrinking } from './shrinking.ts';
import { subjectOf } from './subjects.ts';
import type { FailureGroup, Summary } from './summary.ts';
import { SHRINK_ATTEMPTS_MAX } from '../../search/subject.ts';

/** The limit for one failure on slow machines, or with long stories. */
const SHRINK_MS_MAX = 60_000;

interface Means {
  readonly pool: WorkerPool;
  readonly kept: { readonly folder: FailureFolder; readonly page: string };
  /** Gets a line about the harm of a failure, as soon as that is known. */
  readonly onHarm?: (line: string) => void;
  readonly msMax?: number;
}

export interface ShortenedFailure extends FailureReport {
  /** An internal error during shrinking, or null. */
  readonly fault: unknown;
}

/** A search for a harm or a bug shows only what it has ended at, unless the user has chosen a run without it. */
function groupsToShow(
  { find, isChosen }: FuzzSetting,
  { groups, harmed, ofBug }: Summary,
): readonly FailureGroup[] {
  const first = harmed ?? ofBug;
  if (first !== undefined) return [{ property: first.failure.property, first, runs: 1, others: [] }];
  return find === null || isChosen === true ? groups : [];
}

/** All are shrunk in parallel. @returns One report for each property, in the order of their first runs. */
export async function* shortenFailures(
  setting: FuzzSetting,
  { summary, isInterrupted: wasInterrupted }: Pick<CampaignResult, 'summary' | 'isInterrupted'>,
  { pool, kept, onHarm, msMax = SHRINK_MS_MAX }: Means,
  isInterrupted: () => boolean,
  context: Context,
): AsyncGenerator<ShortenedFailure> {
  const groups = groupsToShow(setting, summary);
  if (groups.length === 0) return;
  const { options, seed } = setting;
  const subject = await subjectOf(options);
  const searches = groups.map((group) => {
    const drawn = group.first.drawn ?? subject.draw(seedOfCase(seed, group.first.index));
    const shrinking = wasInterrupted
      ? null
      : startShrinking(
          pool,
          { options, drawn },
          group.property,
          SHRINK_ATTEMPTS_MAX,
          group.first.harm ?? 'any',
        );
    return { group, drawn, shrinking };
  });
  for (const [index, { group, drawn, shrinking }] of searches.entries()) {
    const params = { property: fullName(group.property, context), number: index + 1, of: groups.length };
    const showing = context.text({ id: 'fuzz.shrinking', params });
    context.progress.show(showing);
    let isHarmSaid = group.first.harm !== undefined;
    const waiting = {
      msMax,
      isInterrupted,
      onProgress({ harm, ...soFar }: ShrinkProgress) {
        const text = harm === undefined || isHarmSaid ? null : harmWordsIn(context.language).names[harm];
        if (text !== null)
          onHarm?.(context.text(guidedMessage('guided.harmNow', { text, run: group.first.index })));
        isHarmSaid ||= text !== null;
        context.progress.show(`${showing} · ${context.text({ id: 'shrink.progress', params: soFar })}`);
      },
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
    context.progress.show(context.text({ id: 'progress.cause', params: {} }));
    const isInTime = shrinking !== null && !isInterrupted();
    const why = fault !== null ? 'fault' : isInTime ? 'late' : 'interrupted';
    const examined = await examine(subject, { group, drawn, shrunk, sought: group.first.harm });
    if (examined === null) throw new Error('what broke once breaks again');
    const isOutOfTime = isInTime && isStopped(shrinking.stop);
    yield { ...failureReport(originOf(setting, kept), { ...examined, isOutOfTime }, context, why), fault };
  }
}
