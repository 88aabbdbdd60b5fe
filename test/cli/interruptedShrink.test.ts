/** `shrink --find` gives what it has when it is interrupted. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { answerOf, builtProgram, folderWith } from './host.ts';

const violating = `zablab: 3
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, partition: [[1, 2], [3, 4]] }
  - { at: 0s, start: all }
until: 2s
`;
const folder = folderWith({ 'two.yaml': violating });
afterAll(() => folder.remove());
const program = await builtProgram();
const interrupted = (words: string) =>
  answerOf(program, ['shrink', 'two.yaml', ...words.split(' ')], {
    directory: folder.path,
    interrupts: true,
    columns: 100,
  });

it('prints and writes a story that lacks the harm, and says so', async () => {
  const { code, out } = await interrupted('--find lost-write --out short.yaml');
  expect(out).toContain(
    'Interrupted before any lost write was reached. The shortest story so far does not have it:',
  );
  expect(out).toMatch(/^written +short\.yaml$/m);
  expect(readFileSync(join(folder.path, 'short.yaml'), 'utf8')).toContain('breaks:');
  expect(code).toBe(130);
});

it('lists only the harms that it has reached', async () => {
  const { out, err } = await interrupted('--find lost-write --json');
  expect(JSON.parse(out)).toMatchObject({ interrupted: true, harms: [], file: 'two.short.zsim' });
  expect(err).toContain('does not have it');
});
