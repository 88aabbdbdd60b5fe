/** Each story in the folder `stories` states what real servers do when clocks, networks and hosts fail, and runs as it states. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../api/index.ts';

const folder = join(import.meta.dirname, 'stories');

it.each(readdirSync(folder))('%s', (name) => {
  const { scenario } = readStory(readFileSync(join(folder, name), 'utf8'));
  const { expectations } = runScenario(resolveScenario(scenario));
  expect(expectations.length).toBeGreaterThan(0);
  expect(expectations.filter(({ met }) => !met)).toEqual([]);
});
