/** Random runs, as `zablab fuzz` does them. */
import { say } from '../../../scenarios/index.ts';
import { withKnownBugText } from '../../output/releaseText.ts';
import { heldSummary } from '../../output/verdicts.ts';
import { hasChecked, verdictsOf } from '../../search/summary.ts';
import type { Context } from '../../terminal/context.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { fullName } from '../../output/propertyText.ts';
import { campaign } from '../../search/campaign.ts';
import { errorOf } from '../../search/fuzzTask.ts';
import { DEFAULT_FOLDER, FailureFolder } from '../../search/failureFolder.ts';
import type { FailureReport } from '../../search/failureReport.ts';
import { startPool } from '../../search/pool.ts';
import { shortenFailures } from '../../search/shortenFailures.ts';
import { type Candidate, plain, unplaced } from './checkResult.ts';
import { checkMessage } from './texts.ts';

const silent = { showText: () => {}, clear: () => {} };

/** @param folder - Of the story that is searched; null: the model is. @param page - Address of the page for links. */
export const searchCandidate = (
  setting: FuzzSetting,
  folder: string | null,
  page: string,
  context: Context,
): Candidate => ({
  subject: 'search',
  shown: setting.file ?? context.text(checkMessage('check.search')),
  folder,
  changes: setting.drawOptions,
  run: async (isInterrupted) => {
    const kept = { folder: new FailureFolder(DEFAULT_FOLDER, context.io), page };
    const pool = startPool(setting.workers);
    try {
      const listeners = { onProgress: () => {}, onBroken: () => {}, isInterrupted };
      const done = await campaign(setting, pool, listeners);
      if (done.fault !== null) throw errorOf(done.fault);
      if (done.isInterrupted) return null;
      const means = { pool, kept, progress: silent };
      const reports: FailureReport[] = [];
      for await (const report of shortenFailures(setting, done, means, isInterrupted, context))
        reports.push(report);
      const { runs, events, digest, slowestMs } = done.summary;
      const unfinished = done.summary.unrecoverable.reduce(
        (sum, one) => sum + one.runs,
        done.summary.cutShort,
      );
      const [first] = reports;
      return {
        ...plain,
        kind: first !== undefined ? 'failed' : hasChecked(done.summary) ? 'passed' : 'unchecked',
        failures: reports.map(({ group, answer, knownBug, capsule }) => {
          const params = { property: fullName(group.property, context), run: group.first.index, capsule };
          const found = context.text(checkMessage('check.found', params));
          const text = answer === null ? found : `${say(answer, context.language)} · ${found}`;
          return unplaced(withKnownBugText(text, knownBug, context));
        }),
        summary: [
          context.text(checkMessage('check.searched', { runs, events })),
          context.text({ id: 'program.faultsOfRuns', params: done.summary }),
          heldSummary(verdictsOf(done.summary), context),
          ...(unfinished === 0
            ? []
            : [context.text(checkMessage('check.notRecovered', { runs: unfinished }))]),
        ].join(' · '),
        details: context.text(checkMessage('check.output', { seed: setting.seed, digest, events })),
        endedAtUs: slowestMs * 1_000,
        command: [
          'fuzz',
          ...setting.drawOptions,
          ...(first === undefined ? [] : ['--only', String(first.group.first.index)]),
        ],
        link: first?.link ?? null,
      };
    } finally {
      await pool.stop();
    }
  },
});
