/** The programs in the docs do what the docs say, and recipes hold under many faults. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../cli/terminal.ts';
import { codeOf } from '../docs/codeOf.ts';
import { isFull } from '../support/amount.ts';
import { seed } from '../support/propertySeed.ts';

const folder = folderWith({});
afterAll(() => folder.remove());

it('the program in docs/reference/recipes.md fails as shown', async () => {
  const file = join(folder.path, 'program.ts');
  writeFileSync(file, codeOf('docs/reference/recipes.md', 'ts', 2));
  const record = join(folder.path, 'program.ndjson');
  const { code, out } = await zablab(['run', file, '--fuzz', '1000', '--record', record]);
  expect(code).toBe(1);
  expect(out).toContain('have the lock at the same time');
});

const runs = isFull ? '3000' : '300';

it(`recipes, guarantees and properties hold in ${runs} runs`, async () => {
  const typed = [
    'fuzz',
    '--profile',
    'clients',
    '--runs',
    runs,
    '--seed',
    seed,
    '--workers',
    '1',
    '--out',
    folder.path,
  ];
  expect(await zablab(typed)).toMatchObject({ code: 0 });
}, 1_800_000);
