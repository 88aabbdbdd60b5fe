/** Where a story gives only last zxids, later epochs continue the earlier history. */
import { expect, it } from 'vitest';
import { zxidAsPair } from '../../model/index.ts';
import { transactionsOf } from '../../model/server/initialDisk.ts';
import { withEarlierDefaults } from '../../scenarios/run/migration/earlierDefaults.ts';
import type { AuthoredInitialDisk } from '../../scenarios/story/authored/authoredEnsemble.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { applySettings } from '../../scenarios/story/settings.ts';

const storyOf = (...disks: readonly (string | AuthoredInitialDisk)[]): Scenario => ({
  zablab: 3,
  bugs: 'fixed',
  ensemble: {
    release: '3.9.5',
    servers: disks.map((disk, at) => ({ id: at + 1, ...(typeof disk === 'string' ? { zxid: disk } : disk) })),
  },
  steps: [{ at: '0s', start: 'all' }],
});

/** A snapshot stands in brackets. */
const historiesOf = (story: Scenario): readonly string[] =>
  resolveScenario(story).run.ensemble.servers.map(({ disk = {} }) => {
    const [snapshot, log] = Object.values(transactionsOf(disk)).map((ranges) =>
      ranges.map(({ from, to }) => [...new Set([from, to])].map(zxidAsPair).join('-')).join(' '),
    );
    return `${snapshot ? `[${snapshot}]` : ''}${log}`;
  });

it.each<[string, readonly (string | AuthoredInitialDisk)[], string]>([
  ['one earlier epoch', ['1.5', '2.1', '2.3'], '1.1-1.5 2.1-2.3'],
  ['the longest of several logs', ['1.7', '1.5', '2.3'], '1.1-1.7 2.1-2.3'],
  ['each earlier epoch', ['2.2', '1.5', '4.1'], '1.1-1.5 2.1-2.2 4.1'],
  ['a log that has entered its epoch', ['1.7', { zxid: '1.4', currentEpoch: 2 }, '2.1'], '1.1-1.4 2.1'],
  ['a log whose epoch beat a later zxid', ['2.2', { zxid: '1.4', currentEpoch: 3 }, '4.1'], '1.1-1.4 4.1'],
  ['a written log', [{ log: ['1.1-1.2', '3.1'] }, '1.1', '2.1'], '1.1-1.2 2.1'],
  ['a written log of its own epoch', ['1.7', { log: ['1.1-1.3', '2.1'] }, '2.3'], '1.1-1.3 2.1-2.3'],
  ['a snapshot', ['1.5', '1.5000', '2.1'], '[1.1-1.5 1.5000]2.1'],
  ['the earlier history in its snapshot', ['1.5', '2.0', '2.0'], '[1.1-1.5]'],
  ['nothing, if it has a log', ['1.5', '2.1', { log: '2.1-2.3' }], '2.1-2.3'],
  ['nothing of an untrusted disk', [{ zxid: -1 }, '2.1', '2.3'], '2.1-2.3'],
])('the last server continues %s', (_, disks, history) => {
  expect(historiesOf(storyOf(...disks)).at(-1)).toBe(history);
});

it('settings follow the same rule, and can give a log', () => {
  const blank = storyOf({}, {}, {});
  const settings = ['zxid.1=1.5', 'zxid.2=2.1'];
  expect(historiesOf(applySettings(blank, [...settings, 'zxid.3=2.3']))).toEqual(
    historiesOf(storyOf('1.5', '2.1', '2.3')),
  );
  expect(historiesOf(applySettings(blank, [...settings, 'log.3=1.1-1.2, 2.1', 'epoch.3=3']))).toEqual([
    '1.1-1.5',
    '1.1-1.2 2.1',
    '1.1-1.2 2.1',
  ]);
  expect(() => applySettings(blank, ['log.1=1.1-1.2', 'zxid.1=1.5'])).toThrow('--set log.1');
  expect(() => applySettings(blank, ['log.1=2.1,1.1'])).toThrow('--set log.1');
});

it('a run that 0.6.0 has stored keeps its logs', () => {
  const story = storyOf('1.5', '2.1', '2.3');
  expect(historiesOf(withEarlierDefaults(story, { zablab: '0.6.0' }))).toEqual(['1.1-1.5', '2.1', '2.1-2.3']);
  expect(withEarlierDefaults(story, { zablab: '0.7.0' })).toBe(story);
});
