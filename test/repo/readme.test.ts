/** What the README and the tour show is what the program does. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { documentsWithOutput, withOutput } from '../../tools/generate/docs/shownOutput.ts';

const tour = readFileSync('docs/tour.md', 'utf8');

it.each(documentsWithOutput)('%s shows what the program prints (npm run docs writes it again)', (name) => {
  const text = readFileSync(name, 'utf8');
  expect(text).toContain('<!-- prints');
  expect(withOutput(text)).toBe(text);
});

describe('the tour', () => {
  it('has a story that ends as it says', () => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-tour-'));
    try {
      const story = /```yaml\n([^]*?)```/.exec(tour)?.[1] ?? '';
      writeFileSync(join(folder, 'alone.yaml'), story);
      const command = ['dist/bin/main.js', 'run', join(folder, 'alone.yaml'), '--json'];
      const { status, stdout } = spawnSync(process.execPath, command, { encoding: 'utf8' });
      const { leader, expectations } = JSON.parse(stdout) as {
        leader: number;
        expectations: readonly { met: boolean }[];
      };
      expect({ status, leader, met: expectations.map(({ met }) => met) }).toEqual({
        status: 0,
        leader: 2,
        met: [true, true],
      });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
