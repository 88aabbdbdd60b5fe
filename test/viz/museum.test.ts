/** The gallery of bugs: each story breaks with its bug, and holds without it. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { exhibits } from '../../viz/bugs/museum/exhibits.ts';
import { applySettings, resolveScenario, runScenario, storyFromLink } from '../../scenarios/index.ts';
import { exhibitsFile } from '../../tools/generate/gallery/exhibitsFile.ts';
import { bugNames } from '../../model/index.ts';

it('the gallery is up to date: npm run gallery', () => {
  const written = readFileSync(new URL('../../viz/bugs/museum/exhibits.ts', import.meta.url), 'utf8');
  expect(written === exhibitsFile()).toBe(true);
});

it('has each bug of ZooKeeper that can be switched on', () => {
  const shown = exhibits.flatMap(({ name }) => name.split(', '));
  // ZOOKEEPER-882 violates nothing (bench/score/README.md), so no story can show it.
  expect(bugNames.filter((name) => name.startsWith('ZOOKEEPER-') && !shown.includes(name))).toEqual([
    'ZOOKEEPER-882',
  ]);
});

it.each(exhibits)('$name goes wrong, and goes well with its fix', ({ link, fix }) => {
  // A shrunk story has steps that only the bug makes happen, so with the fix it may have no verdict.
  const goesWell = (settings: Readonly<Record<string, string>>): boolean => {
    const changes = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
    return runScenario(resolveScenario(applySettings(storyFromLink(link), changes))).verdict !== 'failed';
  };
  expect([goesWell({}), goesWell(fix.settings)]).toEqual([false, true]);
});

it('each card says what is damaged, in both languages', () => {
  const texts = exhibits.flatMap(({ damage }) => Object.values(damage));
  expect(texts.filter((text) => /undefined|NaN|null| {2}|^$/.test(text))).toEqual([]);
  expect(new Set(exhibits.map(({ harm }) => harm)).size).toBe(5);
});
