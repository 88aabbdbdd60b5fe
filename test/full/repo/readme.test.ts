/** What the README and the manual show is what the program does. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { documentsWithOutput, withOutput } from '../../../tools/generate/docs/shownOutput.ts';
import { codeOf } from '../../docs/codeOf.ts';
import { isFull } from '../../support/amount.ts';

it.each(documentsWithOutput)('%s shows what the program prints (npm run docs writes it again)', (name) => {
  const text = readFileSync(name, 'utf8');
  expect(text).toContain('<!-- prints');
  // A search takes about 20 CPU s, so CI leaves it out.
  expect(withOutput(text, (command) => isFull || !command.startsWith('fuzz '))).toBe(text);
});

describe.each(['README.md', 'docs/zh-CN/README.md'])('%s', (page) => {
  const text = readFileSync(page, 'utf8');

  it('shows the output of each command that it types', () => {
    const typed = [...text.matchAll(/`npx (zablab .*?)`/g)].map(([, command]) => command);
    const shown = [...text.matchAll(/^<!-- prints .*?: (.*?)(?: --lang zh-CN)? -->$/gm)];
    expect(shown.map(([, command]) => command)).toEqual(typed);
    expect(readFileSync('docs/tutorials/split-brain.md', 'utf8')).toContain(
      `\n${typed.at(-1)}    # exits with 1\n`,
    );
  });

  it('has the same invariant as the English page', () => {
    expect(codeOf(page, 'js')).toBe(codeOf('README.md', 'js'));
  });
});

it('the invariant of the README holds, and fails on servers that acknowledge before they sync', () => {
  const run = (script: string) =>
    spawnSync(process.execPath, ['--test-reporter=spec', '--input-type=module', '-e', script], {
      encoding: 'utf8',
    });
  const script = codeOf('README.md', 'js');
  const { status, stdout } = run(script);
  expect([status, stdout]).toEqual([0, expect.stringContaining(codeOf('README.md', 'text', 4).trim())]);
  const canary = script.replace('] }),', "], variants: ['ack-before-sync'] }),\n  violated: true,");
  expect([canary === script, run(canary).status]).toEqual([false, 0]);
});
