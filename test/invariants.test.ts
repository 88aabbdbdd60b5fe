/**
 * What ZAB promises, as properties of fast-check. Each claim holds in random stories with random faults. With a bug switched on, the same
 * stories violate it, and fast-check shrinks one to a few steps. This file uses only what the package exports: docs/reference/invariants.md describes it.
 */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { always, anyStory, assertHolds, type Claim, never, type Scenario, sometimes } from 'zablab/vitest';

const isQuick = process.env['ZABLAB_QUICK'] !== undefined;
const runs = process.env['ZABLAB_FULL'] === undefined ? (isQuick ? 15 : 40) : 400;
const stories = (...variants: string[]) =>
  anyStory({ servers: [3, 4], observersMax: 0, faultsMax: 4, busyMs: 2_000, tailMs: 3_000, variants });

const promises: readonly { name: string; claim: Claim; bug: string }[] = [
  {
    name: 'ordering: a server that has a write of a client has the one before it',
    claim: always(({ servers, changed }) =>
      changed.every(
        (write) =>
          write.previous === null ||
          servers.every((one) => !one.has(write) || one.has(write.previous ?? write)),
      ),
    ),
    bug: 'skip-initial-history',
  },
  {
    name: 'atomicity: servers at the same zxid have all applied a write, or none has',
    claim: always(({ servers }) => {
      const serving = servers.filter(({ mode }) => mode === 'leader' || mode === 'follower');
      return serving.every((one) =>
        serving.every(
          (other) =>
            one.zxid !== other.zxid || ['/a', '/b'].every((path) => one.read(path) === other.read(path)),
        ),
      );
    }),
    bug: 'no-trunc',
  },
  {
    name: 'durability: no answered write is lost',
    claim: never(({ servers, changed }) =>
      changed.some((write) => servers.some((one) => one.zxid >= write.zxid && !one.has(write))),
    ),
    bug: 'ack-before-sync',
  },
  {
    name: 'quorums: more than half of the servers have the epoch of a leader, or a later one',
    claim: always(({ servers }) =>
      servers
        .filter(({ mode }) => mode === 'leader')
        .every((leader) => servers.filter(({ epoch }) => epoch >= leader.epoch).length > servers.length / 2),
    ),
    bug: 'half-is-a-quorum',
  },
];

it('ZAB keeps all of its promises, in stories whose logs diverge', () => {
  const claims = Object.fromEntries(promises.map(({ name, claim }) => [name, claim]));
  assertHolds(stories(), { runs, claims: { ...claims, 'a log is truncated': sometimes('truncated') } });
});

/** A bug also violates built-in properties. Only the claim itself counts here. */
function violates(story: Scenario, claim: Claim): boolean {
  try {
    assertHolds(story, { claims: { 'the promise': claim } });
    return false;
  } catch (error) {
    return String(error).endsWith('the promise');
  }
}

describe.each(isQuick ? promises.slice(2, 3) : promises)('$name', ({ claim, bug }) => {
  it(`is violated by ${bug}, in a few steps`, () => {
    const holds = fc.property(stories(bug), (story) => !violates(story, claim));
    const { counterexample } = fc.check(holds, { numRuns: 400, seed: 1 });
    expect(counterexample?.[0].steps.length).toBeLessThanOrEqual(6);
  });
});
