/** Counts of work that do not depend on the machine. If one rises, a command has become slower. */
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { fuzzCase, resolveScenario, runScenario, storyNamed } from '../../../api/index.ts';
import { withOpenBugs } from '../../../scenarios/run/openBugs.ts';
import { World } from '../../../sim/index.ts';
import { isFull } from '../../support/amount.ts';
import { given } from '../../support/given.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const story = (step: string): string =>
  `zablab: 3\nensemble: { servers: 5 }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 1s, ${step} }\nuntil: 5s\n`;
const folder = folderWith({
  'writes.yaml': story('write: { path: /x, value: v, count: 500, window: 20 }'),
  'restart.yaml': story('restart: leader'),
});
afterAll(() => folder.remove());
afterEach(() => void vi.restoreAllMocks());

it.each([
  ['fresh-five', 438],
  ['one-write', 254],
  ['five-elections', 3_375],
  ['rolling-restart', 1_052],
])('%s has %i events', (name, events) => {
  expect(runScenario(resolveScenario(given(storyNamed(name)))).events).toBe(events);
});

it.each([
  ['run writes.yaml', 1],
  // Again with the open bugs, and up to the election, to say where the winner had its larger zxid from.
  ['run restart.yaml', 3],
  // The second time to compare the digests.
  ['check writes.yaml --no-built-in', 2],
  ['check', 111],
])('zablab %s plays %i runs', async (line, runs) => {
  const create = vi.spyOn(World, 'create');
  const { code } = await zablab(line.split(' '), { directory: folder.path });
  expect([code, create.mock.calls.length]).toEqual([0, runs]);
});

it('a story that is not played with the open bugs would end alike with them', () => {
  const create = vi.spyOn(World, 'create');
  let spared = 0;
  for (let seed = 0; seed < (isFull ? 100 : 12); seed++) {
    const { story: drawn } = fuzzCase({ profile: 'writes' }, `calm/${seed}`);
    const requests = drawn.steps.filter((step) => 'at' in step && ('write' in step || 'read' in step));
    const plain = { ...drawn, steps: [{ at: '0s', start: 'all' } as const, ...requests] };
    const scenario = resolveScenario(plain);
    const result = runScenario(scenario);
    create.mockClear();
    withOpenBugs(scenario, result);
    if (create.mock.calls.length > 0 || requests.length === 0) continue;
    spared++;
    const { leader, servers, verdict } = runScenario(resolveScenario({ ...plain, bugs: 'as-released' }));
    expect({ seed, leader, servers, verdict }).toEqual({
      seed,
      leader: result.leader,
      servers: result.servers,
      verdict: result.verdict,
    });
  }
  expect(spared).toBeGreaterThan(3);
});
