/** Spin counts the states of a small protocol, and so does `zablab explore`. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { searchAcknowledged } from '../search/explore/acknowledged.ts';

const MODEL = resolve(import.meta.dirname, '../search/explore/acknowledged.pml');

const isThere = (command: string): boolean => spawnSync(command, ['--version']).error === undefined;

/** @returns How many states Spin stores without its own reduction. */
function countedBySpin(proposals: number): number {
  const directory = mkdtempSync(join(tmpdir(), 'zablab-spin-'));
  try {
    execFileSync('spin', ['-a', `-DN=${proposals}`, MODEL], { cwd: directory });
    execFileSync('gcc', ['-DNOREDUCE', '-DSAFETY', '-o', 'pan', 'pan.c'], { cwd: directory });
    const report = execFileSync(join(directory, 'pan'), ['-E'], { cwd: directory, encoding: 'utf8' });
    return Number(/(\d+) states, stored/.exec(report)?.[1]);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

describe('the number of states', () => {
  it('is the number that Spin counts, and one more for the time before the leader begins', () => {
    expect(isThere('spin') && isThere('gcc'), 'to run this test: apt-get install spin gcc').toBe(true);
    for (const proposals of [1, 2, 3, 4, 5]) {
      const states = countedBySpin(proposals) + 1;
      expect(searchAcknowledged(proposals, false).states.size).toBe(states);
      expect(searchAcknowledged(proposals, true).states.size).toBe(states);
    }
  });
});
