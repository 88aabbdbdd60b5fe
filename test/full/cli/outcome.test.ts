/** The summary that `zablab run` prints: leader, expectations, properties, suggestions. */
import { afterAll, describe, expect, it } from 'vitest';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { oneIn } from '../../support/amount.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

/** Suggested commands may write a file. */
const folder = folderWith({});
afterAll(() => folder.remove());

const wordsIn = (line: string): readonly string[] =>
  [...line.matchAll(/"(.*?)"|\S+/g)].map(([word, quoted]) => quoted ?? word);

describe('the summary of a run', () => {
  it.each([
    ...oneIn(12, stories).map(({ name }) => [name]),
    ['fresh-five', '--set', 'start.4=0.5s'],
    ['fresh-five', '--seed', '7', '--servers', '3'],
  ])('suggests commands that run: %s %s %s', async (...argv) => {
    const { out } = await zablab(['run', ...argv]);
    const next = out.slice(out.indexOf('Try next'));
    const typed = [...next.matchAll(/^ {2}zablab (.*?)(?: {2}.*)?$/gm)].map(([, line = '']) => line);
    expect(typed).toHaveLength(2);
    // A remedy may change what the story expects: then the exit code is 1.
    for (const line of typed)
      expect((await zablab(wordsIn(line), { directory: folder.path })).code, line).toBeLessThan(2);
  });

  it('suggests --long for the same run', async () => {
    const { out } = await zablab(['run', 'fresh-five', '--seed', '7', '--set', 'start.4=0.5s']);
    expect(out).toContain('zablab run fresh-five --set start.4=0.5s --seed 7 --long');
  });

  it('prints the changes to a story instead of its question', async () => {
    const asks = 'Which server leads';
    expect((await zablab(['run', 'fresh-five', '--seed', '2'])).out).toContain(asks);
    const { out } = await zablab(['run', 'fresh-five', '--set', 'start.4=0.5s', '--servers', '7']);
    expect(out).not.toContain(asks);
    expect(out).toContain('\nChanged for this run: --servers 7 --set start.4=0.5s\n');
  });

  it('does not mark an expectation as met if it does not apply to the changed story', async () => {
    const { code, out } = await zablab(
      ['run', 'fresh-five', '--set', 'start.3=0.5s', '--set', 'start.4=0.6s'],
      { columns: 200 },
    );
    expect(code).toBe(0);
    expect(out).not.toMatch(/(✓|As expected:) .*LOOKING/);
    expect(out).toMatch(
      /· 1, 2, 3 and 4 are LOOKING \(1\.900 s\): does not apply \(a quorum\s+had started by then/,
    );
  });

  it('explains why there is no leader although a server is LEADING', async () => {
    const { out } = await zablab(['run', 'half-is-a-quorum']);
    expect(out).toMatch(/^leader +none: 2 and 4 are LEADING without the votes of a quorum$/ms);
  });

  it('prints Chinese names of properties, followed by the names that stories use', async () => {
    const { out } = await zablab(['run', 'all-at-once', '--lang', 'zh-CN', '--detail']);
    expect(out).toContain('✓ 领导者唯一（leadership uniqueness）');
    expect(out).not.toContain('vote changed');
  });

  it('keeps a number and its unit on one line', async () => {
    for (const columns of [40, 57, 80, 100])
      expect((await zablab(['run', 'late-better-id'], { columns })).out).not.toMatch(/^ *s\)|\n *ms$/m);
  });
});
