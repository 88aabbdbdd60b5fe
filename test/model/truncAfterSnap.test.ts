/** A SNAP brings what is never committed, and the next leader wants it cut. */
import { describe, expect, it } from 'vitest';
import { asServer, counterOf, makeZxid } from '../../model/index.ts';
import { applyToTree, emptyTree } from '../../model/server/database/tree.ts';
import { beginRun, readStory, resolveScenario } from '../../api/index.ts';
import { failureOf } from '../../scenarios/run/failure.ts';
import { ensemble, participants } from './ensemble.ts';
import { txns } from './packets.ts';
import { acksEpoch, awaitingSync, leaderSays, registers, waitingLeader } from './roles.ts';

/** @returns The first violation, and the counters of the transactions that server 1 has in the end. */
function outcomeOf(steps: string, variants = '') {
  const { scenario } = readStory(`
zablab: 3
bugs: fixed
ensemble:
  servers: [1, { id: 2, zxid: '1.2' }, { id: 3, zxid: '1.2' }, { id: 4, zxid: '1.4' }, { id: 5, zxid: '1.6' }]
  tickTime: 200
  variants: [${variants}]
network: { latency: 1ms }
disk: { sync: 5ms }
steps:${steps}
until: 9s`);
  const { run } = resolveScenario(scenario);
  const running = beginRun({ run });
  running.advance(run.untilUs);
  const history = asServer(running.world.stateOf(1))?.database.tree.history.toJSON();
  return [failureOf(running)?.property ?? null, history?.map(({ zxid }) => counterOf(zxid))];
}

/** Server 1 accepts this leader. Its only other learner, 2, loses power before it has logged anything. */
const neverEstablished = (leader: number, atSecond: number): string => `
  - { at: ${atSecond}s, start: [1, 2, ${leader}] }
  - { after: syncReceived by 2 with leader ${leader}, powerOff: 2 }
  - { after: newLeaderAckSent by 1 with leader ${leader}, kill: [1, ${leader}] }`;

/** The leader's epoch is lower than that of server 1, so 1 must come after the election. */
const joinsAndRestarts = `
  - { at: 3s, start: [2, 3, 4] }
  - { at: 4s, start: 1 }
  - { at: 6s, powerOff: all }
  - { at: 7s, start: [1, 2, 3] }`;

describe('a learner that cannot cut what a snapshot has brought', () => {
  it('exits in ZooKeeper, and asks for a snapshot in the model', () => {
    const steps = neverEstablished(5, 0) + joinsAndRestarts;
    expect(outcomeOf(steps, 'trunc-after-snap')[0]).toBe('no protocol violation');
    expect(outcomeOf(steps)).toEqual([null, [1, 2, 3, 4]]);
  });

  /** A SNAP has brought 1.1 … 1.4, and a DIFF 1.5 and 1.6. */
  function withGap() {
    const disk = { currentEpoch: 1, zxid: makeZxid(1, 6) };
    const config = ensemble([{ id: 1, role: 'participant', disk }, ...participants(3).slice(1)]);
    const talk = awaitingSync(config, { epoch: 4 });
    const { self } = talk;
    self.log = [...self.log].slice(4).reduce((log, stored) => log.append(stored), self.log.truncate(0));
    self.snapshots = [...self.snapshots, { type: 'snapshot', ...upTo(4) }];
    return talk;
  }
  const upTo = (last: number) => ({
    zxid: makeZxid(1, last),
    tree: txns(1, 1, last).reduce(applyToTree, emptyTree()),
  });

  it('keeps its disk as it is, also if its log has later records', () => {
    const cutTo = (last: number) => leaderSays(withGap(), { type: 'trunc', zxid: makeZxid(1, last) });
    expect([cutTo(3).said('leaderLost'), cutTo(3).diskWork]).toMatchObject([
      [{ reason: 'needsSnapshot' }],
      [],
    ]);
    expect(cutTo(4).said('truncated')).toMatchObject([{ removed: [makeZxid(1, 5), makeZxid(1, 6)] }]);
  });

  it.each([3, 4])('removes what lies beyond the new snapshot 1.%i', (last) => {
    const talk = withGap();
    talk.self.needsSnapshot = true;
    leaderSays(talk, { type: 'snap', ...upTo(last) }, { type: 'newLeader', zxid: makeZxid(4, 0) }).settles();
    const { log, snapshots, needsSnapshot } = talk.self;
    expect([log.length, snapshots.map(({ zxid }) => counterOf(zxid)), needsSnapshot]).toEqual([
      0,
      [0, last],
      false,
    ]);
  });
});

it('an observer that is being promoted gets a SNAP, or a TRUNC if it is ahead of the leader', () => {
  const decided = (last: number) => {
    const disk = { currentEpoch: 2, zxid: makeZxid(1, 3) };
    const servers = [
      ...participants(2),
      { id: 3, role: 'participant', disk },
      { id: 4, role: 'observer' },
    ] as const;
    const talk = waitingLeader(ensemble(servers));
    const { reconfig } = talk.self;
    const quorum = { kind: 'majority', voters: [1, 3, 4] } as const;
    talk.self.reconfig = { ...reconfig, seen: { ...reconfig.seen, version: makeZxid(1, 3), quorum } };
    acksEpoch(registers(talk, 1).settles(), 1).settles();
    return acksEpoch(registers(talk, 4, { learnerType: 'observer' }), 4, makeZxid(1, last), 1).said(
      'syncDecided',
    );
  };
  expect([decided(2), decided(4)]).toMatchObject([[{ mode: 'SNAP' }], [{ mode: 'TRUNC' }]]);
});
