import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { World } from 'zablab/sim';
import { election, PROCESSES } from './election.js';

/** Each fault is a list of the simulator's faults, which happen at one moment. */
const faults = [
  ...PROCESSES.map((process) => [{ kind: 'restart', process }]),
  ...PROCESSES.map((process) => [
    { kind: 'powerOff', process, unsynced: 'lost' },
    { kind: 'start', process },
  ]),
  ...PROCESSES.map((id) => [{ kind: 'partition', sides: [[id], PROCESSES.filter((other) => other !== id)] }]),
  [{ kind: 'heal', between: 'all' }],
];
const steps = fc.array(fc.record({ afterMs: fc.nat(300), fault: fc.constantFrom(...faults) }));

function play(protocol, story) {
  const disk = { sync: { kind: 'constant', us: 60_000 } };
  const world = World.create(protocol, { seed: 'example', processes: PROCESSES, disk });
  const leaderOfTerm = new Map();
  const leaders = () => PROCESSES.map((id) => world.stateOf(id)).filter((state) => state?.isLeader);
  const runUntil = (us) => {
    while (world.step(us))
      for (const { id, term } of leaders()) {
        assert.equal(leaderOfTerm.get(term) ?? id, id, `two leaders in term ${term}`);
        leaderOfTerm.set(term, id);
      }
    world.waitUntil(us);
  };
  for (const process of PROCESSES) world.inject({ kind: 'start', process });
  for (const { afterMs, fault } of story) {
    runUntil(world.nowUs + afterMs * 1_000);
    for (const one of fault) world.inject(one);
  }
  world.inject({ kind: 'heal', between: 'all' });
  runUntil(world.nowUs + 5_000_000);
  assert.equal(leaders().length, 1, 'no single leader 5 s after the last fault');
}

const check = (protocol) =>
  fc.assert(
    fc.property(steps, (story) => play(protocol, story)),
    { numRuns: 10_000 },
  );

test('each term has at most one leader, and a leader is elected after the faults', () => check(election()));

test('canary: a vote that is not on disk can be given twice', async () => {
  await assert.rejects(
    async () => check(election({ isHasty: true })),
    (error) => /two leaders/.test(error.cause?.message),
  );
});
