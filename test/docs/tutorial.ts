/**
 * Follows a tutorial as its reader does. A block below `<!-- file: NAME -->` is saved. Each line of a `sh` block is typed, and exits with 0
 * unless its comment ends in another code. A `text` block is an excerpt of the last output, with a line `…` for each gap.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { pagesIn } from './manual.ts';

export const tutorials = pagesIn('tutorials', 'zh-CN/tutorials');

/** Lines are broken by the width of the terminal. */
const unbroken = (text: string): string => text.replaceAll(/\s+/g, '');

/** @param env - Its `PATH` has `zablab`. @returns How many commands were typed. */
export function followTutorial(page: string, cwd: string, env: NodeJS.ProcessEnv): number {
  const language = page.includes('/zh-CN/') ? 'zh-CN' : 'en';
  const options = { cwd, env: { ...env, ZABLAB_LANG: language } };
  const blocks = readFileSync(page, 'utf8').matchAll(/(?:<!-- file: (\S+) -->\n)?```(\w+)\n([^]*?)```/g);
  let output = '';
  let typed = 0;
  for (const [, file, kind, text = ''] of blocks) {
    if (file !== undefined) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), text);
    } else if (kind === 'sh') {
      for (const line of text.trim().split('\n')) {
        const [command = '', comment = ''] = line.split(' # ');
        const { status, stdout, stderr } = spawnSync(command, { ...options, shell: true, encoding: 'utf8' });
        expect(status, `${command}\n${stdout}${stderr}`).toBe(Number(/\d+$/.exec(comment)?.[0] ?? 0));
        output = stdout;
        typed++;
      }
    } else {
      expect(kind, `a block of ${page} is neither saved nor typed`).toBe('text');
      let from = 0;
      for (const part of text.split(/^ *…$/m).map(unbroken)) {
        from = unbroken(output).indexOf(part, from);
        expect(from, `${page} shows\n${text}\nbut zablab prints\n${output}`).not.toBe(-1);
      }
    }
  }
  return typed;
}
