/** No command ends with an internal error on a story that zablab has printed. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { failingBugs, pathOfFailure } from '../../tools/generate/pins/storedFailures.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { oneIn } from '../support/amount.ts';

const folder = folderWith({
  'assertion.yaml': `zablab: 3
ensemble: { servers: 2, localSessionsEnabled: true, localSessionsUpgradingEnabled: true, variants: [learners-expire] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /a, ephemeral: true, by: 1, timeout: 1.2s } }
  - { at: 1s, create: { path: /a, by: 1, data: "0" } }
until: 2.5s`,
  'prose.txt': 'Our ensemble has had no leader since Monday.\nThe log says: nothing.\n',
});
afterAll(() => folder.remove());
const typed = (...words: readonly string[]) => zablab(words, { directory: folder.path });

it.each([['run'], ['check', '--no-built-in'], ['diagnose', '--strict']])(
  '%s reports an assertion that fails under a bug',
  async (...command) => {
    const { code, out } = await typed(...command, 'assertion.yaml');
    expect([code, out]).toEqual([
      1,
      expect.stringContaining('An assertion fails: answers come in the order'),
    ]);
  },
);

it('a file of no known kind is told what the command takes', async () => {
  const { code, err } = await typed('diagnose', 'prose.txt');
  expect([code, err]).toEqual([
    2,
    expect.stringMatching(/not known. The command takes a story, .* a log.*zablab list/),
  ]);
});

it.each(oneIn(50, failingBugs))('the failure of %s goes through each command', async (bug) => {
  const [story, capsule, page] = [pathOfFailure(bug), `${bug}.zsim`, `${bug}.html`];
  const ran = await typed('run', story);
  expect(ran.code).toBe(1);
  // A few of these stories only miss an expectation, and there is then nothing to shrink.
  const isViolated = /\nproperty /.test(ran.out);
  for (const words of [
    ['explain', story],
    ['shrink', story, '--out', capsule],
    ...(isViolated ? [['replay', capsule]] : []),
  ]) {
    const { code, err } = await typed(...words);
    expect(`${code} ${err}`).toMatch(isViolated ? /^0 / : /^0 |^2 .*no property is violated/);
  }
  expect((await typed('diagnose', story)).code).toBe(0);
  expect((await typed('view', story, '--export', page)).code).toBe(0);
  expect(existsSync(join(folder.path, page))).toBe(true);
});
