/** `zablab explore` finds bugs of 3.8.0, and its capsule repeats them. */
import { resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../cli/terminal.ts';

const folder = folderWith({});
afterAll(() => folder.remove());
const here = { directory: folder.path };

it.each([
  ['zookeeper-4685', '1.051s', 'writes=0', 'no protocol violation'],
  ['zookeeper-4712-in-3-8', '0.9s', 'writes=1,crashes=1', 'history consistency'],
])('%s from %s with %s violates %s', async (name, until, bound, property) => {
  const story = resolve(`test/fuzz/releases/${name}.yaml`);
  const found = await zablab(
    ['explore', story, '--until', until, '--bound', bound, '--states', '15000', '--json'],
    here,
  );
  expect(found.code).toBe(1);
  const { capsule } = JSON.parse(found.out) as { capsule: string };
  expect((await zablab(['explain', capsule], here)).out).toContain(property);
});
