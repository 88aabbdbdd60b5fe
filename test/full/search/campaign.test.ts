/**
 * Runs of every profile: nothing breaks, interesting states are reached, and each run ends with a verdict.
 */
import { describe, expect, it } from 'vitest';
import { type FuzzCase, fuzzCase, seedOfCase } from '../../../api/index.ts';
import type { ProfileName } from '../../../search/fuzz/swarmSettings.ts';
import { drawCase } from '../../../search/fuzz/fuzzCase.ts';
import { oneIn, isFull } from '../../support/amount.ts';

/** `everything` is another name of `writes`, and `all` has its own tests. */
type Named = Exclude<ProfileName, 'everything' | 'all' | 'reconfig'>;

const RUNS: Readonly<Record<Named, number>> = {
  'split-brain': 40,
  elections: 60,
  recovery: 80,
  disk: 60,
  network: 60,
  sessions: 60,
  writes: 200,
};

/** For each profile, states that a few dozen runs reach. */
const PLACES: Readonly<Record<Named, readonly string[]>> = {
  'split-brain': [
    'two servers are LEADING',
    'two leaders are established',
    'stepped down',
    'history truncated',
    'joined under load',
  ],
  elections: [
    'vote changed',
    'round adopted',
    'last wait interrupted',
    'connection left to the higher id',
    'elected but not established',
  ],
  recovery: [
    'synchronised by DIFF',
    'history truncated',
    'a proposal survives its leader',
    'a proposal is lost',
  ],
  disk: [
    'snapshot after snapCount transactions',
    'logged transactions applied',
    'elected but not established',
    'synchronised by SNAP',
  ],
  sessions: ['stepped down', 'observer up to date', 'synchronised by DIFF', 'synchronised by SNAP'],
  network: ['vote changed', 'stepped down', 'elected but not established', 'synchronised by DIFF'],
  writes: [
    'two servers are LEADING',
    'two leaders are established',
    'zxid counter used up',
    'history truncated',
    'observer up to date',
  ],
};

const facts = ({ played, verdict }: FuzzCase) => ({
  digest: played.run.world.digest(),
  failure: played.failure,
  verdict,
});

describe('a case', () => {
  it('gives the same run each time for one seed', () => {
    const options = { profile: 'everything', servers: 3 } as const;
    expect(facts(fuzzCase(options, 'same/1'))).toEqual(facts(fuzzCase(options, 'same/1')));
    expect(facts(fuzzCase(options, 'same/2')).digest).not.toBe(facts(fuzzCase(options, 'same/1')).digest);
  });

  it('without an end has no verdict', () => {
    const { played, verdict } = fuzzCase({ profile: 'everything' }, 'same/1', { eventsMax: 100 });
    expect([played.isCutShort, verdict]).toEqual([true, null]);
  });
});

describe.each(oneIn(2, Object.keys(RUNS) as Named[]))('a campaign of %s', (profile) => {
  it('breaks nothing, reaches the interesting states, and always knows why a server did not recover', {
    timeout: 120_000,
  }, () => {
    const reached = new Set<string>();
    const wrong: unknown[] = [];
    let recovered = 0;
    for (let index = 0; index < RUNS[profile]; index++) {
      const seed = seedOfCase('campaign', index);
      const { played, verdict } = fuzzCase({ profile, isFull, bugs: 'fixed' }, seed);
      const isKnown = verdict?.kind === 'recoverable' || verdict?.because.id !== 'fuzz.unexplained';
      if (played.failure !== null || verdict === null || !isKnown)
        wrong.push({ seed, failure: played.failure, verdict });
      if (verdict?.kind === 'recoverable') recovered++;
      for (const { name, mood, held } of played.run.verdicts())
        if (mood === 'sometimes' && held) reached.add(name);
    }
    expect(wrong).toEqual([]);
    expect(PLACES[profile].filter((place) => !reached.has(place))).toEqual([]);
    expect(recovered).toBeGreaterThan(RUNS[profile] / 2);
  });
});

describe('bugs that are switched on', () => {
  it.each([
    ['no-trunc', 'recovery'],
    ['ZOOKEEPER-3911', 'recovery'],
    ['forget-accepted-epoch', 'everything'],
    ['half-is-a-quorum', 'split-brain'],
    ['ZOOKEEPER-1208', 'sessions'],
    ['expiry-outlives-role', 'sessions'],
    ['answer-before-event', 'sessions'],
  ] as const)('%s is found by %s within 60 runs', { timeout: 120_000 }, (variant, profile) => {
    const servers = variant === 'half-is-a-quorum' ? { servers: 4 } : {};
    let found: string | null = null;
    for (let index = 0; index < 60 && found === null; index++)
      found =
        fuzzCase({ profile, variants: [variant], ...servers }, seedOfCase('bug', index)).played.failure
          ?.property ?? null;
    expect(found).not.toBeNull();
  });
});

it('the last write does not go to "a follower" if a server that need not recover may stay paused', () => {
  const stories = Array.from({ length: 2_000 }, (_, run) =>
    drawCase({ profile: 'all' }, seedOfCase('paused', run)),
  );
  const atRisk = stories.filter(
    ({ story, swarm }) =>
      swarm.ensemble?.leaderServes !== false &&
      swarm.core.length < swarm.servers &&
      story.steps.some((step) => 'pause' in step),
  );
  expect(atRisk.length).toBeGreaterThan(0);
  expect(JSON.stringify(atRisk.map(({ story }) => story.steps))).not.toContain(
    '"value":1,"through":"a follower"',
  );
});
