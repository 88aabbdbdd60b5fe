/** The properties share no mistake with the model: one build has all the mistakes of `wrongRules.ts`, and a switch turns one on. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type * as played from '../model/properties/playedStory.ts';
import { groups as ruleGroups, type WrongRule } from './wrongRules.ts';
import { upkeepGroups } from './wrongUpkeep.ts';

const root = resolve(import.meta.dirname, '../..');
const folder = mkdtempSync(join(root, 'dist/wrong-'));
const groups = [...ruleGroups, ...upkeepGroups];
const mistakes = groups.flatMap((group) => Object.entries(group.mistakes));
const switched = { on: '' };
let outcomeOf: typeof played.outcomeOf;

function withSwitches(source: string, own: readonly (readonly [string, WrongRule])[]): string {
  const places = own.map(([name, [, pattern, wrong]]) => {
    const [before = '', right = ''] = pattern.includes('«') ? pattern.split(/[«»]/) : ['', pattern];
    const parts = source.split(pattern.replaceAll(/[«»]/g, ''));
    expect(parts.length, `"${name}" occurs once`).toBe(2);
    return { at: (parts[0] ?? '').length + before.length, name, right, wrong };
  });
  const insertions = places.flatMap(({ at, name, right, wrong }) => [
    { at, text: `(globalThis.switched.on === '${name}' ? ${wrong} : ` },
    { at: at + right.length, text: ')' },
  ]);
  return insertions
    .toSorted((a, b) => b.at - a.at)
    .reduce((text, one) => text.slice(0, one.at) + one.text + text.slice(one.at), source);
}

beforeAll(async () => {
  const outfile = join(folder, 'model.js');
  await build({
    entryPoints: [join(root, 'test/model/properties/playedStory.ts')],
    bundle: true,
    format: 'esm',
    outfile,
    plugins: [
      {
        name: 'mistakes',
        setup: (bundler) =>
          bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
            const own = mistakes.filter(([, [file]]) => join(root, 'model', file) === path);
            return { contents: withSwitches(readFileSync(path, 'utf8'), own), loader: 'ts' };
          }),
      },
    ],
  });
  Object.assign(globalThis, { switched });
  ({ outcomeOf } = (await import(outfile)) as typeof played);
});

afterAll(() => rmSync(folder, { recursive: true }));

it.each(groups.map((group) => [Object.keys(group.mistakes).join('; '), group] as const))('%s', (_, group) => {
  const { property, story } = group;
  switched.on = '';
  expect(outcomeOf(story)).toMatchObject({ broken: [], stopped: null });
  const unnoticed = Object.keys(group.mistakes).filter((name) => {
    switched.on = name;
    return !outcomeOf(story, { untilBroken: [property] }).broken.includes(property);
  });
  expect(unnoticed).toEqual([]);
});
