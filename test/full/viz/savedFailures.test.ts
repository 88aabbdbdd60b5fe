/** The causes of a saved failure reach its harm, and name what the terminal names. */
import { expect, it } from 'vitest';
import { capsuleOf, playStory, readStory, resolveScenario } from '../../../api/index.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { pathOfFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { explainBreach } from '../../../viz/worker/explanation.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { zablab } from '../../cli/terminal.ts';
import { given } from '../../support/given.ts';

function causesOf(text: string) {
  const { scenario } = readStory(text);
  const capsule = capsuleOf(scenario, given(playStory(resolveScenario(scenario)).failure));
  const source = { kind: 'capsule', link: capsuleToLink(given(capsule)) } as const;
  const executed = runStory({ source, seed: null, settings: {}, interventions: [] });
  const { causes, harm, stake } = explainBreach(executed, given(executed.summary.breach));
  return { causes: causes.en, stake, shownUs: harm && executed.summary.endedAtUs };
}

it('a saved failure is played up to a harm that comes long after its violation', () => {
  const { causes, shownUs } = causesOf(`zablab: 3
ensemble: { servers: 3, tickTime: 200, maxNotificationInterval: 400, variants: [ZOOKEEPER-4646] }
network: { partitions: stall, latency: 1ms }
handOver: 1us..500us
disk: { sync: 100us }
steps:
  - { at: 0s, start: all }
  - { at: 0s, exists: { through: 3, path: /x } }
  - { at: 1s, delete: { path: /c, by: 3 } }
  - { at: 1s, create: { path: /c/a, by: 3 } }
  - { at: 1s, kill: 1 }
  - { at: 1s, write: { through: 2, path: /x, value: "1" } }
  - { at: 2s, settle: [1, 2] }
until: 32s
`);
  expect(causes.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['event', 'bug', 'broken']));
  expect(causes.at(-1)?.kind).toBe('harm');
  expect(shownUs).toBeGreaterThanOrEqual(31_200_000);
});

it('a violation without a harm names its values, as in the terminal', () => {
  const { causes } = causesOf(`zablab: 3
ensemble: { servers: 2, variants: [watch-gap] }
network: { latency: 1ms }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 500ms, create: { path: /c, by: 1 } }
  - { at: 600ms, get: { path: /c, by: 2, through: 1, watch: true } }
  - { at: 1s, set: { path: /c, data: second, by: 2 } }
  - { at: 1s, children: { path: /x, by: 2, through: 2, sync: true } }
until: 1.5s
`);
  expect(causes.at(-1)?.text).toContain('expected NodeDataChanged /c');
});

it('different data has one time in the headline and among the causes', async () => {
  const path = pathOfFailure('ZOOKEEPER-1549');
  const { report } = JSON.parse((await zablab(['explain', path, '--json'])).out) as {
    report: Record<'causes' | 'harms', readonly { name?: string; atMs: number; text: string }[]>;
  };
  const { atMs } = given(report.causes.find(({ text }) => text === 'Different data'));
  const { text } = given(report.harms.find(({ name }) => name === 'different-data'));
  expect(text).toContain(`at ${moment(Math.round(atMs * 1_000))},`);
});

it('a rule that protects progress says so, and its bug acts where the writes stop', () => {
  const { causes, stake } = causesOf(`zablab: 3
ensemble: { servers: 3, variants: [vote-by-id] }
seed: '13357130'
bugs: fixed
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 10s, partition: [[2, 3], [1]] }
  - { at: 20s, restart: 3 }
until: 395s
`);
  expect(stake?.en).toMatch(/^At stake: progress/);
  expect(causes.map(({ kind }) => kind)).toContain('broken');
  expect(Math.floor(given(causes.find(({ kind }) => kind === 'bug')).atUs / 1_000_000)).toBe(20);
});

it('no cause refers to one that comes after it', () => {
  const { causes } = causesOf(`zablab: 3
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [[1, 3], [2, 4]] }
  - { at: 15s, write: { through: 4, path: /x, value: "1" } }
until: 16s
`);
  const likewise = causes.findIndex(({ text }) => text.startsWith('Likewise'));
  expect(causes[likewise - 1]?.kind).toBe('broken');
});
