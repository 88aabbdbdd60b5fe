/** The shrinking of a search with `--bug`. */
import { expect, it, onTestFinished } from 'vitest';
import { readStory, resolveScenario } from '../../../api/index.ts';
import { type CampaignOptions, fuzzSetting } from '../../../cli/search/fuzzOptions.ts';
import { subjectOf } from '../../../cli/search/subjects.ts';
import type { Drawn } from '../../../search/subject.ts';
import { needsBug } from '../../../scenarios/run/knownBug.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { given } from '../../support/given.ts';

it('shrinks to the bug that was asked for, although a shorter story has another bug of its release', async () => {
  const { scenario: story } = readStory(`zablab: 3
ensemble: { servers: 4, observers: [4], tickTime: 200, maxNotificationInterval: 400, release: 3.4.5 }
network: { latency: 500us..2ms }
disk: { sync: 1ms..20ms }
seed: '981789451'
bugs: fixed
steps:
  - { at: 0s, start: all }
  - { at: 461ms, cut: [3, 4], for: 1s }
  - { at: 1.466s, write: { path: /x, value: 3, through: 3, client: 2 } }
until: 61s`);
  const property = 'a write reaches every server';
  const shortestFor = async (options: CampaignOptions, own: Pick<Drawn, 'cause'> = {}) => {
    const subject = await subjectOf(fuzzSetting(options).options);
    const short = given(
      await subject.shrink({ story, kept: 0, ...own }, property, { attemptsMax: 250 }),
    ).story;
    const { run } = resolveScenario(short);
    return { short, needsIt: needsBug('ZOOKEEPER-1551', run, { names: [property], atUs: run.untilUs }) };
  };
  expect((await shortestFor({ release: '3.4.5' })).needsIt).toBe(false);
  const { short, needsIt } = await shortestFor({ bug: '1551' }, { cause: { bug: 'ZOOKEEPER-1551' } });
  expect(needsIt).toBe(true);
  const folder = folderWith({ 'shortest.json': JSON.stringify(short) });
  onTestFinished(() => folder.remove());
  const { out } = await zablab(['explain', 'shortest.json'], { directory: folder.path });
  expect(out.replaceAll(/\s+/g, ' ')).toContain('bug ZOOKEEPER-1551, fixed in');
  expect(out).not.toContain('other bug');
});
