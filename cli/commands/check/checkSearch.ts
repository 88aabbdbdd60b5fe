/** Random runs, as `zablab fuzz` does them. */
import type { Context } from '../../terminal/context.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { fullName } from '../../output/propertyText.ts';
import { campaign } from '../../search/campaign.ts';
import { DEFAULT_FOLDER, FailureFolder } from '../../search/failureFolder.ts';
import type { FailureReport } from '../../search/failureReport.ts';
import { startPool } from '../../search/pool.ts';
import { shortenFailures } from '../../search/shortenFailures.ts';
import { type Candidate, plain } from './checkResult.ts';
import { checkMessage } from './texts.ts';

const silent = { showText: () => {}, clear: () => {} };

/** @param page - Address of the page for links. */
export const searchCandidate = (setting: FuzzSetting, page: string, context: Context): Candidate => ({
  subject: 'search',
  shown: context.text(checkMessage('check.search')),
  folder: null,
  changes: setting.drawOptions,
  run: async (isInterrupted) => {
    const kept = { folder: new FailureFolder(DEFAULT_FOLDER, context.io), page };
    const pool = startPool(setting.workers);
    try {
      const listeners = { onProgress: () => {}, onBroken: () => {}, isInterrupted };
      const done = await campaign(setting, pool, listeners);
      if (done.fault !== null) throw Object.assign(new Error(done.fault.message), done.fault);
      if (done.isInterrupted) return null;
      const means = { pool, kept, progress: silent };
      const reports: FailureReport[] = [];
      for await (const report of shortenFailures(setting, done, means, isInterrupted, context))
        reports.push(report);
      const { runs, events, digest, slowestMs } = done.summary;
      const [first] = reports;
      return {
        ...plain,
        kind: first === undefined ? 'passed' : 'failed',
        failures: reports.map(({ group, capsule }) => {
          const property = fullName(group.property, context);
          return context.text(checkMessage('check.found', { property, run: group.first.index, capsule }));
        }),
        summary: context.text(checkMessage('check.searched', { runs, events })),
        details: context.text(checkMessage('check.output', { seed: setting.seed, digest, events })),
        endedAtUs: slowestMs * 1_000,
        command: first === undefined ? ['fuzz', ...setting.drawOptions] : ['replay', first.capsule],
        link: first?.link ?? null,
      };
    } finally {
      await pool.stop();
    }
  },
});
