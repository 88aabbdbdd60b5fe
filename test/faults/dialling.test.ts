/** How long a dial holds up an election, in releases that dial in the thread that needs the connection. */
import { expect, it } from 'vitest';
import { rulesOf } from '../../model/bugs/ownRules.ts';
import type { ReleaseRules } from '../../model/release.ts';
import { zab } from '../../model/index.ts';
import { resolveScenario } from '../../api/index.ts';
import { at, partition, start } from '../../api/index.ts';
import { beginRun } from '../../scenarios/run/run.ts';

/** @returns Seconds until a leader is active, with 1 out of reach if `isDead`. */
function leaderAfter(dialBlocks: ReleaseRules['dialBlocks'], isDead: boolean): number {
  const story = resolveScenario({
    zablab: 3,
    name: 'dialling',
    title: 'Dialling',
    ensemble: { servers: 3 },
    network: { partitions: 'stall' },
    steps: [...(isDead ? [at('0s', partition([1], [2, 3]))] : []), at('0s', start(isDead ? [2, 3] : 'all'))],
    until: '60s',
  });
  const release = { ...rulesOf('3.9.5'), dialBlocks };
  const run = beginRun(story, {
    protocol: (config) => {
      const actor = zab(config);
      return {
        ...actor,
        handle(self, input, out) {
          actor.handle(self, input, out);
          if (self.kind === 'server') self.release = release;
        },
      };
    },
  });
  while (run.step(60_000_000)) {
    const active = run.world.seen.find(({ kind }) => kind === 'leaderEstablished');
    if (active !== undefined) return active.atUs / 1_000_000;
  }
  return Number.POSITIVE_INFINITY;
}

it.each(['nothing', 'callers', 'election'] as const)(
  'where a dial blocks %s, an election takes less than half a second if all servers answer',
  (dialBlocks) => {
    expect(leaderAfter(dialBlocks, false)).toBeLessThan(0.5);
  },
);

it('a host that does not answer holds up the votes to all others for at least cnxTimeout, 5 s', () => {
  expect(leaderAfter('nothing', true)).toBeLessThan(0.5);
  expect(leaderAfter('callers', true)).toBeGreaterThan(5);
  expect(leaderAfter('election', true)).toBeGreaterThan(5);
  expect(leaderAfter('callers', true)).toBeLessThan(40);
  expect(leaderAfter('election', true)).toBeLessThan(40);
});
