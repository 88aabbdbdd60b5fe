/** CI's comparison with real servers. The other files of this folder play longer stories, each night. */
import { expect, it } from 'vitest';
import { zablab } from '../../../../cli/terminal.ts';
import { DEBIAN } from './played.ts';

it('real servers elect, write and fail over as the model does', async () => {
  const words = ['conform', 'one-write', '--do', '3s kill leader', '--real', DEBIAN];
  const { code, out, err } = await zablab(words, { env: process.env });
  expect(out + err).toMatch(/agrees in \d+ votes, \d+ packets and \d+ repl/);
  expect(code).toBe(0);
});
