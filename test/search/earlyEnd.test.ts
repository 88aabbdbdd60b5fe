/** Runs that end when nothing is left to find. */
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { fuzzCase, type FuzzCase, seedOfCase } from '../../api/index.ts';
import type { ProfileName } from '../../search/fuzz/swarmSettings.ts';
import { isFull } from '../support/amount.ts';
import { storedCase } from './storedCases.ts';

const RUNS = 12;

const both = (
  runs: number,
  profile: ProfileName,
  variants: readonly string[] = [],
): readonly (readonly FuzzCase[])[] =>
  Array.from({ length: runs }, (_, index) =>
    [true, false].map((isFull) => fuzzCase({ profile, variants, isFull }, seedOfCase('early', index))),
  );
const eventsOf = (cases: readonly (FuzzCase | undefined)[]): number =>
  cases.reduce((sum, one) => sum + (one?.played.run.world.eventCount ?? 0), 0);

describe('a run that stops early', () => {
  const runs = both(RUNS, 'recovery');

  it('has the same story and a verdict, and does less than two thirds of the work', () => {
    for (const [full, early] of runs) {
      expect(early?.story).toEqual(full?.story);
      expect(early?.verdict?.kind).toBe(full?.verdict?.kind);
    }
    expect(eventsOf(runs.map(([, early]) => early))).toBeLessThan(
      (eventsOf(runs.map(([full]) => full)) * 2) / 3,
    );
  });

  it('does not end while a server is down', () => {
    for (const [, early] of runs) {
      const states = early?.played.run.world.states();
      expect(states?.ids.filter((id) => states.stateOf(id) === null)).toEqual([]);
    }
  });

  it('continues while a leader cannot commit: ZOOKEEPER-2247', () => {
    expect(storedCase('ZOOKEEPER-2247').played.failure?.property).toBe('a request is answered');
  });

  it('has the same failures, at the same event', () => {
    const known = [true, false].map((isFull) => storedCase('ZOOKEEPER-2845', { isFull }));
    const found = [known, ...both(isFull ? RUNS : 1, 'recovery', ['ZOOKEEPER-2845'])];
    const failures = found.map((pair) => pair.map(({ played }) => played.failure));
    expect(failures.filter(([full]) => full !== null).length).toBeGreaterThan(0);
    expect(failures.filter(([full, early]) => early !== null && !isDeepStrictEqual(early, full))).toEqual([]);
  });
});
