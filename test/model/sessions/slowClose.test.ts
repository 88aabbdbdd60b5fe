/** As on real servers, a session stays in the expiry queue until its end is applied. */
import { expect, it } from 'vitest';
import { beginRun, resolveScenario } from '../../../api/index.ts';
import { Trace } from '../../../sim/index.ts';

it.each([
  ['800ms', 2],
  ['100ms', 1],
])('if the commit of a closeSession takes %s, the leader proposes it %i times', (latency, times) => {
  const run = beginRun(
    resolveScenario({
      zablab: 3,
      ensemble: { servers: 3, tickTime: 200 },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', create: { path: '/e', by: 1, through: 3, timeout: '400ms', ephemeral: true } },
        { at: '1.1s', slowDisk: [1, 2, 3], latency, operations: ['sync'], for: '1s' },
        { at: '1.2s', closeSession: { by: 1 } },
      ],
      until: '5s',
    }),
  );
  const trace = new Trace();
  run.world.trace = trace;
  run.advance(5_000_000);
  const rows = [...trace.rows()];
  const closes = rows.filter(
    ({ kind, data }) => kind === 'proposed' && /closeSession/.test(JSON.stringify(data)),
  );
  expect(closes).toHaveLength(times);
  expect(rows.filter(({ kind }) => kind === 'sessionExpired')).toEqual([]);
  expect(run.breachCount).toBe(0);
});
