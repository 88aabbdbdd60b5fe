/** `expire` means the same in a story and in the shell, and counts only once it is committed. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../../../cli/terminal.ts';
import { typed } from './typed.ts';

const folder = folderWith({});
afterAll(() => folder.remove());
const here = { directory: folder.path };

const recorded = (...lines: string[]) => typed(lines, { record: join(folder.path, 'run.ndjson') });

it('is printed as forced, not as silence or as a request of the client', async () => {
  await recorded('create -e /e', 'expire all');
  const step = await zablab(['run', 'one-write', '--do', '2s create -e /e', '--do', '3s expire all']);
  for (const { out } of [await zablab(['run', 'run.ndjson'], here), step]) {
    expect(out).toMatch(/is made to end client \d's session before its timeout/);
    expect(out).not.toMatch(/heard nothing for|has closed its session/);
  }
  expect((await zablab(['explain', 'run.ndjson'], here)).out).toMatch(/^Session \w+ was lost/);
});

it('is no loss if it was never committed', async () => {
  const held = ['hold 3>1 proposal', 'hold 3>2 proposal'];
  const { text } = await recorded('create -e /e', ...held, 'expire all', 'kill 3', 'tick 2s', 'stat /e');
  expect(text).toContain('the leader has not committed the end of the session');
  expect((await zablab(['explain', 'run.ndjson'], here)).out).not.toMatch(/was lost at/);
});
