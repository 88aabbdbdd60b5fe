/** Random runs, as `zablab fuzz` does them. */
import type { Evidence } from '../../output/report/record.ts';
import { recordMessage } from '../../output/report/texts.ts';
import { campaign } from '../../search/campaign.ts';
import { FailureFolder } from '../../search/failureFolder.ts';
import type { FailureReport } from '../../search/failureReport.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { errorOf } from '../../search/fuzzTask.ts';
import { startPool } from '../../search/pool.ts';
import { searchRecord } from '../../search/searchRecord.ts';
import { shortenFailures } from '../../search/shortenFailures.ts';
import { subjectOf } from '../../search/subjects.ts';
import type { Context } from '../../terminal/context.ts';
import type { Candidate } from './checkResult.ts';

interface Searched extends Pick<Evidence, 'positionOf'> {
  /** Of the story that is searched; null: the model is. */
  readonly folder: string | null;
  /** Address of the page for links. */
  readonly page: string;
}

export function searchCandidate(
  setting: FuzzSetting,
  { folder, page, ...places }: Searched,
  context: Context,
): Candidate {
  const shown = setting.file ?? context.text(recordMessage('record.search'));
  const about = { subject: 'search', shown, folder, changes: setting.drawOptions } as const;
  return {
    about,
    run: async (isInterrupted) => {
      const kept = { folder: new FailureFolder(undefined, context.io), page };
      const pool = startPool(setting.workers);
      try {
        const listeners = { onProgress: () => {}, onBroken: () => {}, isInterrupted };
        const { spanFrom } = await subjectOf(setting.options);
        const done = await campaign({ ...setting, spanFrom }, pool, listeners);
        if (done.fault !== null) throw errorOf(done.fault);
        if (done.isInterrupted) return null;
        const means = { pool, kept };
        const reports: FailureReport[] = [];
        for await (const report of shortenFailures(setting, done, means, isInterrupted, context))
          reports.push(report);
        return searchRecord(about, { ...places, setting, summary: done.summary, reports }, context);
      } finally {
        await pool.stop();
      }
    },
  };
}
