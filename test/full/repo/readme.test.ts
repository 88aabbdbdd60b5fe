/** What the README and the manual show is what the program does. */
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { documentsWithOutput, withOutput, withoutRows } from '../../../tools/generate/docs/shownOutput.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { expectExcerpt } from '../../docs/tutorial.ts';
import { isFull } from '../../support/amount.ts';

it.each(documentsWithOutput)('%s shows what the program prints (npm run docs writes it again)', (name) => {
  const text = readFileSync(name, 'utf8');
  expect(text).toContain('<!-- prints');
  // A search takes about 20 CPU s, so CI only plays the story of its report.
  expect(withOutput(text, (command) => isFull || !command.startsWith('fuzz '))).toBe(text);
});

it('a shortened output has one gap for neighbouring rows, and keeps a row that a gap is in', () => {
  const output = ['why  a', '     ← b', '       c', '     ← d', '     e', 'bug  f', '       g', '', '  h'];
  expect(withoutRows(output.join('\n'), ['←', 'bug'])).toBe('why  a\n…\n     e\n…\n\n  h');
});

describe('the README', () => {
  const blocks = [...readFileSync('README.md', 'utf8').matchAll(/```(?:text|js)\n([^]*?)```/g)].map(
    ([, text = '']) => text,
  );
  const blockWith = (words: string): string => blocks.find((text) => text.includes(words)) ?? '';

  async function typed(files: Record<string, string>, ...words: string[]) {
    const folder = folderWith(files);
    onTestFinished(() => folder.remove());
    const { code, out } = await zablab(words, { directory: folder.path });
    return { code, out: out.replaceAll(/\s+/g, ' ') };
  }

  it('has the search that the tutorial types', () => {
    const [, search] = /^npx (zablab fuzz .*--find .*)/m.exec(readFileSync('README.md', 'utf8')) ?? [];
    expect(readFileSync('docs/tutorials/split-brain.md', 'utf8')).toContain(
      `\n${search}    # exits with 1\n`,
    );
  });

  it('shows the report of that search', () => {
    expect(readFileSync('README.md', 'utf8')).toMatch(
      /^npx (zablab fuzz .*)$[^]*^<!-- prints without .*: \1 -->$/m,
    );
  });

  it('has a story with the harms and the bug that it shows', async () => {
    const [, report = '', story = ''] = blockWith('Split brain').split('\n\n');
    const { code, out } = await typed({ 'pasted.yaml': story }, 'run', 'pasted.yaml');
    expect(code).toBe(1);
    // Only a search prints the answers.
    expectExcerpt('README.md', report.replace(/^ *your steps: [^]*/m, ''), out);
  });

  it('has an invariant that holds', async () => {
    const files = { 'durable.mjs': blockWith('export default') };
    const { code, out } = await typed(files, 'check', '.', '--no-built-in', '--fuzz', '200');
    expect(code).toBe(0);
    expectExcerpt('README.md', blockWith('held in').replace('✓ ci/', ''), out);
  });
});
