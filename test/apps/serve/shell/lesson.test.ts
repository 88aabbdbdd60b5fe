/** A session of two clients, with a watch, two crashes and an expiry. `docs/reference/shell.md` shows its beginning. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { typed } from './typed.ts';

const PROMPT = /^\[(?:zk|client \d): server \d\(\w+\) \d+\] (.*)$/;

const session = readFileSync(new URL('session.txt', import.meta.url), 'utf8');

it('the manual shows the beginning of the session', () => {
  const shown = /```text\n([^]+?)```/.exec(readFileSync('docs/reference/shell.md', 'utf8'))?.[1];
  expect(session.slice(0, shown?.length)).toBe(shown);
});

it('prints the recorded session', async () => {
  const lines = session.trimEnd().split('\n');
  const commands = lines.flatMap((line) => PROMPT.exec(line)?.[1] ?? []);
  expect(commands.length).toBeGreaterThan(15);
  const { text } = await typed(commands);
  expect(text.trimEnd().split('\n')).toEqual(lines.filter((line) => !PROMPT.test(line)));
});
