/** `zablab check` neither skips a program nor loses a report. */
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from './terminal.ts';

const folder = folderWith({
  'short.mjs': 'export default async client => { throw new Error("two holders") };\n',
});
afterAll(() => folder.remove());
const here = { directory: folder.path };

it('runs a program whose parameter has no parentheses', async () => {
  const { code, out } = await zablab(['check', '.'], here);
  expect(code).toBe(1);
  expect(out).toContain('two holders');
});

it('refuses two reports in one file, however it is spelt', async () => {
  const { code, err } = await zablab(['check', '.', '--junit', 'r', '--sarif', './r'], here);
  expect(code).toBe(2);
  expect(err).toContain('--sarif');
});
