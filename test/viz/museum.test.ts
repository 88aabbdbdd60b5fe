/** The gallery of bugs: each story breaks with its bug, and holds without it. */
import { expect, it } from 'vitest';
import { bugNames } from '../../model/index.ts';
import { applySettings, resolveScenario, runScenario, storyNamed } from '../../scenarios/index.ts';
import { fails } from '../../viz/bugs/compare/difference.ts';
import { exhibits } from '../../viz/bugs/museum/exhibits.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { given } from '../support/given.ts';

it('has each bug of ZooKeeper that can be switched on, and each kind of harm', () => {
  const shown = exhibits.flatMap(({ fix }) => fix.bug.names);
  // ZOOKEEPER-882 violates nothing (bench/score/README.md), so no story can show it.
  expect(bugNames.filter((name) => name.startsWith('ZOOKEEPER-') && !shown.includes(name))).toEqual([
    'ZOOKEEPER-882',
  ]);
  expect(new Set(exhibits.map(({ harm }) => harm)).size).toBe(5);
});

it.each(exhibits)('$story goes wrong in the page, and goes well with its fix', ({ story: name, fix }) => {
  const summaryWith = (settings: Readonly<Record<string, string>>) =>
    runStory({ source: { kind: 'story', name }, seed: null, settings, interventions: [] }).summary;
  const [written, fixed] = [summaryWith({}), summaryWith(fix.settings)];
  expect([fails(written), fails(fixed)]).toEqual([true, false]);
  expect([written.answer === null, fixed.answer === null]).toEqual([false, true]);
  // So what the story expects can fail.
  const story = applySettings(given(storyNamed(name)), fix.settings);
  expect(runScenario(resolveScenario(story)).verdict).toBe('failed');
});
