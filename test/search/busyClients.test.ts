/** Clients that only their requests keep alive. */
import { expect, it } from 'vitest';
import { beginRun, resolveScenario, seedOfCase } from '../../api/index.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { recordPast } from '../../search/argument/past.ts';
import { drawBusyClients } from '../../search/fuzz/drawBusyClients.ts';
import { drawSwarm } from '../../search/fuzz/swarm.ts';
import { given } from '../support/given.ts';

const { spare: _, ...drawn } = drawSwarm({ profile: 'sessions', servers: 3 }, 'busy');
const swarm = { ...drawn, observers: 0, tickTime: 200, clients: 1, idleClients: 0 };
const seeds = Array.from({ length: 1_000 }, (_, index) => seedOfCase('busy', index));
const busyWith = (faultsMs: readonly number[]) =>
  seeds.map((seed) => drawBusyClients(swarm, faultsMs, 5_000, seed)).filter(({ count }) => count > 0);

function habitOf(steps: readonly AuthoredStep[]): string {
  const text = JSON.stringify(steps);
  return text.includes('"watch"') ? 'watches' : text.includes('"set"') ? 'writes' : 'reads';
}

it.each(['reads', 'writes', 'watches'])('a client that %s keeps its session without a ping', (habit) => {
  const { steps } = given(busyWith([]).find((busy) => habitOf(busy.steps) === habit));
  const scenario = resolveScenario({
    zablab: 3,
    ensemble: { servers: 3, tickTime: 200, clients: 4 },
    steps: [{ at: '0s', start: 'all' }, ...steps],
    until: '3s',
  });
  const { rows } = recordPast(beginRun(scenario), 2_050_000);
  const requests = rows.flatMap(({ kind, data }) =>
    kind === 'send' ? ((data as { request?: { type: string } }).request?.type ?? []) : [],
  );
  expect(requests.length).toBeGreaterThan(16);
  expect(requests).not.toContain('ping');
  expect(rows.filter(({ kind }) => kind === 'sessionExpired')).toEqual([]);
  expect(rows.some(({ kind }) => kind === 'watchFired')).toBe(habit === 'watches');
});

it('few runs have busy clients, and they begin in the longest time without a fault', () => {
  const busy = busyWith([900, 1_500, 4_000]);
  expect(busy.length).toBeGreaterThan(30);
  expect(busy.length).toBeLessThan(70);
  for (const { steps } of busy) expect(steps[0]).toMatchObject({ at: '1.5s' });
});
