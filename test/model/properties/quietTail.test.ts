/** The quiet tail in whole runs, where one event has several observations. */
import { expect, it } from 'vitest';
import { type QuietTail, quietTail } from '../../../model/properties/quietTail.ts';
import { beginRun, resolveScenario } from '../../../api/index.ts';
import { property } from '../../../sim/index.ts';
import type { ZabProcess } from '../../../model/index.ts';

it('follows each change of a flapping link, also of two in the same instant', () => {
  const found: string[] = [];
  const spy = property<null, ZabProcess, QuietTail>({
    name: 'spy',
    mood: 'sometimes',
    watches: ['linkCut', 'linkHeal'],
    init: () => null,
    copy: () => null,
    knows: quietTail,
    observe(_ghost, _seen, _states, { sinceUs, calm }) {
      found.push(`${sinceUs} ${calm?.join() ?? 'none'}`);
      return null;
    },
  });
  const story = resolveScenario({
    zablab: 3,
    ensemble: { servers: 3 },
    network: { partitions: 'stall' },
    steps: [{ at: '0s', start: 'all' }],
  });
  const run = beginRun(story, { properties: [spy] });
  run.advance(1_000_000);
  for (const other of [2, 3])
    run.inject({ kind: 'flap', between: [1, other], downUs: 10, upUs: 10, times: 1 });
  run.advance(1_000_015);
  // Leader 3 needs no link between its followers. Server 1 is back once its link to the leader is.
  expect([...new Set(found)]).toEqual(['1000000 1,2,3', '1000000 2,3', '1000010 2,3', '1000010 1,2,3']);
});
