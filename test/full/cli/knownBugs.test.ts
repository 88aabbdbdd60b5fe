/** What the commands say about the known bugs that a search has met. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { withoutKnownBug } from '../../../cli/search/exec/knownBugs.ts';
import { playProgram } from '../../../cli/live/programs/playProgram.ts';
import { badIn } from '../../../scenarios/run/account/account.ts';
import { knownBugsIn } from '../../../scenarios/run/account/knownBugRuns.ts';
import type { RequestLog } from '../../../scenarios/run/requestLog.ts';
import { changed, withEnsemble } from '../../../scenarios/story/parts.ts';
import { RunRecorder } from '../../../search/programs/runRecorder.ts';
import { storedFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { given } from '../../support/given.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const folder = folderWith({});
afterAll(() => folder.remove());
const typed = (line: string) => zablab(line.split(' '), { directory: folder.path, columns: 200 });

interface Document {
  readonly checked: readonly { readonly knownBugs: readonly { bug: string; command: string }[] }[];
}

// In this release most runs with faults of disks meet a known bug, whatever the seed.
const SEARCH = 'fuzz --profile disk --release 3.4.5 --runs 6 --workers 1';

it('a search that meets only known bugs passes, and each of its outputs has the same record of them', async () => {
  const { code, out } = await typed(`${SEARCH} --results all.ndjson --summary summary.md`);
  expect([code, out.split('\n')[1]]).toEqual([0, expect.stringMatching(/^✓ No new failure in 6 runs/)]);
  expect(out).toContain('Nothing was new');
  for (const shard of ['1/2', '2/2']) await typed(`${SEARCH} --shard ${shard} --results shards.ndjson`);
  const bugsIn = async (file: string) =>
    given((JSON.parse((await typed(`report ${file} --strict --json`)).out) as Document).checked[0]).knownBugs;
  const bugs = await bugsIn('all.ndjson');
  expect(await bugsIn('shards.ndjson')).toEqual(bugs);
  const { bug, command } = given(bugs[0]);
  const summary = readFileSync(join(folder.path, 'summary.md'), 'utf8');
  for (const text of [out, summary, (await typed('report all.ndjson')).out]) expect(text).toContain(command);
  const shown = await typed(command.replace('zablab ', ''));
  expect([shown.code, shown.out]).toEqual([1, expect.stringContaining(bug)]);
});

it.each([
  [[], ['ZOOKEEPER-4882']],
  [['ack-before-sync'], []],
])(
  'the servers of a command with the injected bugs %j have met the known bugs %j',
  async (variants, bugs) => {
    const story = withEnsemble(
      changed(given(storedFailure('ZOOKEEPER-4882')), { bugs: undefined, until: undefined }),
      { variants },
    );
    const recorder = new RunRecorder();
    const { account, broken } = await playProgram((client) => client.sleep(3_000), story, { recorder });
    const rest = { test: null, log: {} as RequestLog, happened: [], armed: [] };
    const part = withoutKnownBug({ ...rest, account, failure: given(broken), recorded: given(recorder.run) });
    expect(knownBugsIn(part.account).map(({ bug }) => bug)).toEqual(bugs);
    expect(badIn(part.account).length === 0).toBe(bugs.length > 0);
  },
);
