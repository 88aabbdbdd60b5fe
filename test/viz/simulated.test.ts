/** The page simulates a release as it was shipped. What teaches asks for zablab's fixes, and says so. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readStory } from '../../api/index.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import { exercises } from '../../scenarios/story/exercises.ts';
import { caseOf } from '../../scenarios/story/homework.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { bugModeOf } from '../../scenarios/story/resolve/bugMode.ts';
import { articleHtml } from '../../viz/learn/article/html.ts';
import { OPENING_FIGURE, sections } from '../../viz/learn/article/sections.ts';
import { lessons } from '../../viz/learn/lessons.ts';
import { readAddress } from '../../viz/state/address.ts';
import { DEFAULT_STORY, ELECTION_STORY, requestIn } from '../../viz/state/requests.ts';
import type { RunRequest } from '../../viz/trace/protocol.ts';
import { savedStory } from '../../viz/worker/savedStory.ts';
import { runStory, storyOfRequest } from '../../viz/worker/runStory.ts';
import { addressOf } from '../../viz/learn/article/article.ts';

const ofAddress = (address: string): RunRequest =>
  requestIn(readAddress(addressOf(address, {}), DEFAULT_STORY));
const ofText = (text: string): RunRequest => ofAddress(`file=${storyToLink(readStory(text).scenario)}`);
const modeOf = (request: RunRequest) => bugModeOf(storyOfRequest(request));

const withFault = (name: string, settings = {}): RunRequest => ({
  source: { kind: 'story', name },
  seed: null,
  settings,
  interventions: ['1s kill 1'],
});

it('each lesson, exercise and posed election has the fixes, also after a fault of the reader', () => {
  const requests = [
    ...lessons.en.flatMap(({ parts }) => parts.map(({ story, settings }) => withFault(story, settings))),
    ...exercises.map(({ story }) => withFault(story)),
    withFault(DEFAULT_STORY),
    withFault(ELECTION_STORY, { servers: '3' }),
    withFault(ELECTION_STORY, caseOf({ homework: '1', student: 'Ada' }).settings),
    ofAddress(OPENING_FIGURE),
  ];
  expect(requests.filter((request) => modeOf(request) !== 'fixed')).toEqual([]);
});

it('only the figure of the real bug is as shipped, and the article says so once', () => {
  const shipped = sections.filter(({ figure }) => modeOf(ofAddress(figure)) !== 'fixed');
  expect(shipped.map(({ name }) => name)).toEqual(['real-bug']);
  const parts = { script: '', styles: '', page: '' };
  expect(articleHtml('en', parts).match(/with zablab's fixes/g)).toHaveLength(1);
  expect(articleHtml('zh-CN', parts).match(/含 zablab 的修复/g)).toHaveLength(1);
});

const LOSING = readFileSync('docs/examples/roll-loses-write.yaml', 'utf8').replace(/, release: [\d.]+/, '');

it.each([
  ['a file', ofText(LOSING), '', true],
  ['a file that asks for the fixes', ofText(`${LOSING}bugs: fixed\n`), " with zablab's fixes", false],
  ['a story that teaches', withFault('one-write'), " with zablab's fixes", false],
  ['a run that the reader makes up', withFault('election'), '', false],
  ['the story of one bug', ofAddress('story=zookeeper-4882'), " with zablab's fixes of the other bugs", true],
])('%s says what it simulates, and so does the story that is saved from it', (_, request, fixes, fails) => {
  for (const { summary } of [request, ofText(savedStory(request, runStory(request).summary).text)].map(
    runStory,
  )) {
    expect(summary.simulated.en).toBe(`ZooKeeper ${DEFAULT_RELEASE}${fixes}`);
    expect(summary.simulated['zh-CN'].includes('含 zablab 的修复')).toBe(fixes !== '');
    expect(summary.breach !== null).toBe(fails);
  }
});
