/** The first session of `docs/reference/shell.md` goes as it says. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { typed } from './typed.ts';

const PROMPT = /^\[(?:zk|client \d): server \d\(\w+\) \d+\] (.*)$/;

it('prints what the manual shows', async () => {
  const lines = [...readFileSync('docs/reference/shell.md', 'utf8').matchAll(/```text\n([^]*?)```/g)].flatMap(
    ([, block = '']) => block.trimEnd().split('\n'),
  );
  const commands = lines.flatMap((line) => PROMPT.exec(line)?.[1] ?? []);
  expect(commands.length).toBeGreaterThan(15);
  const { text } = await typed(commands);
  expect(text.trimEnd().split('\n')).toEqual(lines.filter((line) => !PROMPT.test(line)));
});
