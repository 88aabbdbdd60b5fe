/** A report says when the wall clock has ended the shrinking. */
import { afterAll, expect, it } from 'vitest';
import { campaign } from '../../cli/search/campaign.ts';
import { FailureFolder } from '../../cli/search/failureFolder.ts';
import { fuzzSetting } from '../../cli/search/fuzzOptions.ts';
import { poolOfThisThread } from '../../cli/search/pool.ts';
import { shortenFailures } from '../../cli/search/shortenFailures.ts';
import { subjectOf } from '../../cli/search/subjects.ts';
import { contextOf } from '../../cli/terminal/context.ts';
import { processIo } from '../../cli/terminal/io.ts';
import { folderWith } from './host.ts';

const folder = folderWith({});
afterAll(() => folder.remove());

it('names the time limit', async () => {
  const context = contextOf({ ...processIo(), directory: folder.path }, 'en');
  const setting = fuzzSetting({ bug: 'half-is-a-quorum', profile: 'split-brain', runs: '3' });
  const pool = poolOfThisThread(() => subjectOf(setting.options));
  const isInterrupted = (): boolean => false;
  const done = await campaign(setting, pool, { onProgress: () => {}, onBroken: () => {}, isInterrupted });
  const kept = { folder: new FailureFolder(undefined, context.io), page: 'http://localhost/' };
  const means = { pool, kept, msMax: 0 };
  const first = await shortenFailures(setting, done, means, isInterrupted, context).next();
  expect(first.value).toMatchObject({
    isOutOfTime: true,
    record: {
      facts: expect.arrayContaining([
        ['shrunk', [expect.stringContaining('(stopped at its time limit;')]],
      ]) as unknown,
    },
  });
});
