/** A property counts only the cases that it had to judge. */
import { describe, expect, it } from 'vitest';
import { properties } from '../../../model/index.ts';
import { beginRun, resolveScenario, resultDocument, runScenario, type Scenario } from '../../../api/index.ts';
import { always } from '../../../scenarios/run/claims/forms.ts';
import { stated } from '../../../scenarios/run/claims/stated.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import type { PropertyVerdict } from '../../../sim/index.ts';

const claims = properties.filter(({ mood }) => mood !== 'sometimes');

const counts = (verdicts: readonly PropertyVerdict[]): Readonly<Record<string, number>> =>
  Object.fromEntries(verdicts.map(({ name, exercised }) => [name, exercised]));
const casesIn = (story: Scenario) => counts(runScenario(resolveScenario(story)).properties);

const storyOf = (...steps: Scenario['steps']): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, clientExpiry: false },
  network: { partitions: 'stall' },
  steps,
  until: '6s',
});
const start = { at: '0s', start: 'all' } as const;
const write = { at: '1s', write: { path: '/x', value: '1', through: 1 } } as const;
const failover = { at: '2s', kill: 'leader' } as const;

describe('cases', () => {
  it('a server without a quorum is owed neither a leader nor an answer', () => {
    expect(casesIn(storyOf({ at: '0s', start: 1 }, write))).toMatchObject({
      'a leader is established': 0,
      'a request is answered': 0,
      'a write reaches every server': 0,
      'leadership uniqueness': 0,
      'one elected leader per round': 0,
      'counted votes were cast': 0,
      'vote order is consistent': 0,
      'quorum behind a decision': 0,
      'a leader counts itself': 0,
      'a new epoch is higher': 0,
      'epochs never decrease': 0,
      'no protocol violation': 0,
    });
  });

  it('what is owed and not due yet is not a case', () => {
    expect(casesIn({ ...storyOf(start), until: '100ms' })['a leader is established']).toBe(0);
  });

  it('an election exercises nothing about transactions', () => {
    expect(casesIn(storyOf(start))).toMatchObject({
      'leadership uniqueness': 1,
      'a leader is established': 1,
      'counted votes were cast': 3,
      integrity: 0,
      agreement: 0,
      'total order': 0,
      'prefix consistency': 0,
      'local primary order': 0,
      contiguity: 0,
      'history consistency': 0,
      'log matching': 0,
      'restart preserves acknowledged state': 0,
      'a write reaches every server': 0,
    });
  });

  it('a write exercises nothing about recovery', () => {
    // Three transactions (the session opens, writes and closes), each on two followers.
    expect(casesIn(storyOf(start, write))).toMatchObject({
      integrity: 3,
      agreement: 6,
      'log matching': 6,
      'a request is answered': 2,
      'leader completeness': 0,
      'nothing answered is lost': 0,
      'global primary order': 0,
      'primary integrity': 0,
      'truncation durability': 0,
    });
  });

  it('the next leader is a case of recovery', () => {
    expect(casesIn(storyOf(start, write, failover))).toMatchObject({
      'leadership uniqueness': 2,
      'a leader is established': 2,
      'leader completeness': 1,
      'nothing answered is lost': 1,
    });
  });

  it('each property of the protocol holds with cases in some built-in story', () => {
    const protocol = claims.slice(0, claims.findIndex(({ name }) => name === 'a leader counts itself') + 1);
    const idle = new Set<string>(protocol.map(({ name }) => name));
    for (const story of stories) {
      if (idle.size === 0) break;
      for (const { name, held, exercised } of runScenario(resolveScenario(story)).properties)
        if (held && exercised > 0) idle.delete(name);
    }
    expect(protocol).not.toEqual([]);
    expect([...idle]).toEqual([]);
  });

  it('a fork counts for itself', () => {
    const run = beginRun(resolveScenario(storyOf(start, write, failover)));
    run.advance(1_500_000);
    const fork = run.fork();
    fork.advance(6_000_000);
    expect(counts(run.verdicts())['leadership uniqueness']).toBe(1);
    expect(counts(fork.verdicts())['leadership uniqueness']).toBe(2);
  });
});

it('a claim about an event counts each such event as a case', () => {
  const story = storyOf(start);
  const own = stated('few', { claim: always('start', ({ process }) => process <= 3) }, story);
  const run = beginRun(resolveScenario(story), own);
  run.advance(1_000_000);
  expect(counts(run.verdicts())).toMatchObject({ few: 3 });
});

it('`holds` is met by a property that has had no case so far, and leaves the run without a verdict', () => {
  const holds = { holds: ['leader completeness'] } as const;
  const story = storyOf(start, write, { at: '1.5s', expect: holds }, failover, { at: '5s', expect: holds });
  const result = runScenario(resolveScenario(story));
  const { expectations } = resultDocument(result, 'en');
  expect(result.verdict).toBe('noVerdict');
  expect(expectations.map(({ met, unjudged }) => [met, unjudged])).toEqual([
    [true, '"leader completeness" had nothing to check'],
    [true, undefined],
  ]);
});
