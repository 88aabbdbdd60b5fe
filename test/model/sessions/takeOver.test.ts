/** Timeouts when a server fails. What can expire does so under the next leader, although no client connects to it. */
import { describe, expect, it } from 'vitest';
import { resolveScenario, runScenario } from '../../../api/index.ts';
import { Trace } from '../../../sim/index.ts';

const by = 'alice';
const gone = { at: '3s', closeSession: { by } } as const;

const leftBehind = {
  'an ephemeral znode': [
    { at: '2s', create: { path: '/x', ephemeral: true, by, timeout: '6s' } },
    { at: '3s', pauseClient: { by } },
  ],
  'an empty container': [
    { at: '2s', create: { path: '/x', container: true, by } },
    { at: '2.1s', create: { path: '/x/child', ephemeral: true, by } },
    gone,
  ],
  'a znode with a TTL': [{ at: '2s', create: { path: '/x', ttl: '10s', by } }, gone],
} as const;

describe.each([
  ['a new leader', 3],
  ['a restarted standalone server', 1],
])('%s', (_name, servers) => {
  it.each(Object.entries(leftBehind))('deletes %s', (_kind, steps) => {
    const story = resolveScenario({
      zablab: 3,
      ensemble: { servers, clientExpiry: false },
      steps: [
        { at: '0s', start: 'all' },
        ...steps,
        { at: '5s', restart: servers },
        { at: '10s', expect: { node: { path: '/', children: ['x', 'zookeeper'] } } },
      ],
      expect: [{ node: { path: '/', children: ['zookeeper'] } }],
      until: '70s',
    });
    expect(runScenario(story).isOk).toBe(true);
  });
});

it('a client waits a third of its timeout for a paused server of three', () => {
  const story = resolveScenario({
    zablab: 3,
    ensemble: { servers: 3, clientExpiry: false },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', pause: 1 },
      { at: '2s', exists: { path: '/', by, through: 1, timeout: '30s' } },
    ],
    until: '30s',
  });
  const trace = new Trace();
  runScenario(story, { trace });
  const connected = [...trace.rows()].find(({ kind }) => kind === 'sessionChanged');
  expect(connected?.t).toBeGreaterThan(12_000_000);
  expect(connected?.t).toBeLessThan(13_100_000);
});
