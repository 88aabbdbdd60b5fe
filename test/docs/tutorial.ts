/** Follows a tutorial or a guide as its reader does. `docs/internals/manual.md` has the rules. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { isFull } from '../support/amount.ts';
import { pagesIn } from './manual.ts';

export const tutorials = pagesIn('tutorials', 'zh-CN/tutorials');

/** Lines are broken by the width of the terminal. */
const unbroken = (text: string): string => text.replaceAll(/\s+/g, '');

/** Each `…` in the text that a page shows is a gap. */
export function expectExcerpt(page: string, shown: string, output: string): void {
  let rest = unbroken(output);
  for (const part of unbroken(shown).split('…')) {
    const at = rest.indexOf(part);
    expect(at, `${page} shows\n${shown}\nbut zablab prints\n${output}`).not.toBe(-1);
    rest = rest.slice(at + part.length);
  }
}

/** A command in a comment, or a block with the comment above it. */
const PART = /^<!-- type: (.+) -->$|^(?:<!-- (?!type: )(.+) -->\n)? *(```+|~~~+)(.*)\n([^]*?)^ *\3$/gm;

/** @returns Its output, or `null` if it was cut short. */
function type(
  line: string,
  options: { cwd: string; env: NodeJS.ProcessEnv },
  length: 'whole' | 'cut' = 'whole',
): string | null {
  const [written = '', comment = ''] = line.split(' # ');
  const command = length === 'cut' ? `${written} --runs 1` : written;
  const codes = length === 'cut' ? '0 or 1 or 3' : (/\d+(?: or \d+)*$/.exec(comment)?.[0] ?? '0');
  const { status, stdout, stderr } = spawnSync(command, { ...options, shell: true, encoding: 'utf8' });
  expect(codes.split(' or '), `${command} exits with ${status}\n${stdout}${stderr}`).toContain(
    String(status),
  );
  return length === 'cut' ? null : stdout;
}

/** @param env - Its `PATH` has `zablab`. @returns How many commands were typed. */
export function followTutorial(page: string, cwd: string, env: NodeJS.ProcessEnv): number {
  const whole = readFileSync(page, 'utf8');
  const [, otherTest] = /^<!-- followed by (\S+): .+ -->$/m.exec(whole) ?? [];
  if (otherTest !== undefined) {
    expect(readFileSync(otherTest, 'utf8').includes(page), `${otherTest} does not name ${page}`).toBe(true);
    return 0;
  }
  const options = { cwd, env: { ...env, ZABLAB_LANG: page.includes('/zh-CN/') ? 'zh-CN' : 'en' } };
  /** `null` after a command that was left out or cut short. */
  let output: string | null = '';
  let typed = 0;
  for (const [, hidden, mark = '', , kind, text = ''] of whole.matchAll(PART)) {
    const [, how, file] = /^(file|add to): (\S+)$/.exec(mark) ?? [];
    if (file !== undefined) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), text, { flag: how === 'file' ? 'w' : 'a' });
    } else if (/^not typed: \S/.test(mark)) {
      output = null;
    } else if (hidden !== undefined || kind === 'sh') {
      for (const line of (hidden ?? text).trim().split('\n')) {
        output = type(line, options, mark === 'long search' && !isFull ? 'cut' : 'whole');
        typed++;
      }
    } else {
      expect(kind, `a block of ${page} is neither saved nor typed:\n${text}`).toBe('text');
      if (output !== null) expectExcerpt(page, text, output);
      // Only one block is excused by a command that was left out.
      output ??= '';
    }
  }
  return typed;
}
