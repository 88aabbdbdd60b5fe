/** What a violation has damaged, as the page and the report show it. */
import { expect, it } from 'vitest';
import { given } from '../support/given.ts';
import { inquire } from '../../search/damage/inquiry.ts';
import { fixOf, triedFix } from '../../search/damage/fix.ts';
import { readStory, resolveScenario, storyNamed } from '../../api/index.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { runStory } from '../../viz/worker/runStory.ts';

function damageOfBug(bug: string) {
  const { breach } = runStory({
    source: { kind: 'story', name: bug },
    seed: null,
    settings: {},
    interventions: [],
  }).summary;
  const { failure } = given(breach);
  const scenario = resolveScenario(given(storyNamed(bug)));
  const { damage, mistake } = inquire(scenario, failure, { depth: 'mistake' });
  const { headline, evidence } = damage;
  const marked = evidence.rows.filter(({ isMarked }) => isMarked);
  return {
    headline: headline.en,
    marked: marked.map(({ name, cells }) => `${name}: ${cells.map(({ standing }) => standing).join(', ')}`),
    texts: marked.map(({ cells }) => new Set(cells.map(({ text }) => text)).size),
    fix: fixOf(scenario, mistake)?.settings,
  };
}

it('a lost transaction is marked in both logs', () => {
  expect(damageOfBug('ZOOKEEPER-4643')).toEqual({
    headline: 'Server 2 has to delete 2.1 (the opening of a session), which was committed',
    marked: ['2.1: removed, missing'],
    texts: [1],
    fix: { variants: '' },
  });
});

it('where trees differ, the znode is marked', () => {
  expect(damageOfBug('ZOOKEEPER-3145')).toMatchObject({ marked: ['/: applied, applied'], texts: [2] });
});

it.each([
  ['the ensemble', '', 'release'],
  ['a step', 'release: 3.4.9', 'fixes'],
])('offers the change that ends the failure, if %s names the old release', (_name, ofStep, key) => {
  const story = readStory(`{ zablab: 3, until: 60s, network: { latency: 1ms }, disk: { sync: 1ms },
    ensemble: { servers: 4, observers: [4], release: 3.4.9 },
    steps: [{ at: 0s, start: all, ${ofStep} }, { at: 100ms, cut: [1, 3] }, { at: 100ms, cut: [2, 3] }] }`).scenario;
  const scenario = resolveScenario(story);
  const failure = given(playStory(scenario).failure);
  const fix = given(fixOf(scenario, inquire(scenario, failure, { depth: 'mistake' }).mistake));
  expect(Object.keys(triedFix(story, failure, fix).settings)).toEqual([key]);
  const other = { bug: { ...fix.bug, names: ['ZOOKEEPER-2355'] }, settings: { release: '3.4.10' } };
  expect(triedFix(story, failure, other).settings).toEqual({});
});
