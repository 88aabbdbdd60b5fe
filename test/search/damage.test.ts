/** What a violation has damaged, as the page and the report show it. */
import { expect, it } from 'vitest';
import { given } from '../support/given.ts';
import { inquire } from '../../search/damage/inquiry.ts';
import { fixOf } from '../../search/damage/fix.ts';
import { resolveScenario, storyNamed } from '../../api/index.ts';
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
