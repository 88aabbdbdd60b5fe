/** The ways to draw faults. */
import { describe, expect, it } from 'vitest';
import { fuzzCase, seedOfCase } from '../../api/index.ts';
import { drawStory } from '../../search/fuzz/drawStory.ts';
import { drawSwarm } from '../../search/fuzz/swarm.ts';

const seedsUpTo = (length: number) => Array.from({ length }, (_, index) => seedOfCase('searches', index));
const SEEDS = seedsUpTo(5);

describe.each(['random', 'priorities', 'phases'] as const)('the search %s', (search) => {
  it('breaks nothing, and every run ends with a verdict', () => {
    for (const seed of SEEDS) {
      const { played, verdict } = fuzzCase({ profile: 'everything', search, bugs: 'fixed' }, seed);
      expect(played.failure).toBeNull();
      expect(verdict?.kind).toBe('recoverable');
    }
  });
});

describe('stories', () => {
  const kindsOf = (search: 'swarm' | 'random'): number =>
    Math.min(...seedsUpTo(50).map((seed) => drawSwarm({ profile: 'everything', search }, seed).kinds.length));

  it('of a random search have every kind of fault in each run', () => {
    expect(kindsOf('swarm')).toBeLessThan(4);
    expect(kindsOf('random')).toBeGreaterThan(20);
  });

  it('of a search by priorities give each link a speed of its own', () => {
    const swarm = drawSwarm({ profile: 'everything', servers: 3, search: 'priorities' }, 'links');
    const links = drawStory(swarm, 'links').steps.filter((step) => 'delay' in step && 'at' in step);
    expect(links.length).toBeGreaterThanOrEqual(6);
  });

  it.each([1, 2, 3])('of a search by phases have no plain schedule, with %i servers', (servers) => {
    for (const seed of seedsUpTo(20))
      expect(drawSwarm({ profile: 'recovery', servers, search: 'phases' }, seed).search).toBe('phases');
  });

  it.each(['all', 'reconfig'] as const)('of the profile %s take no search', (profile) => {
    expect(() => fuzzCase({ profile, search: 'phases' }, '1')).toThrow(`none with the profile '${profile}'`);
  });

  it('are the same with and without the name of the default search', () => {
    const [seed = ''] = SEEDS;
    expect(drawSwarm({ profile: 'disk', search: 'swarm' }, seed)).toEqual(
      drawSwarm({ profile: 'disk' }, seed),
    );
  });
});
