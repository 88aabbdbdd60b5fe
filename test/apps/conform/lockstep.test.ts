/** The parts of `conform --real` that need no real server. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DataFiles } from '../../../cli/real/dataFiles.ts';
import { type Dial, Loopback } from '../../../cli/real/loopback.ts';
import { makeZxid } from '../../../model/index.ts';
import { Witness } from '../../../apps/conform/lockstep/harms.ts';
import { brokenPromise, type Durable, EMPTY } from '../../../apps/conform/lockstep/durable.ts';
import { inHex, readPacket } from '../../../apps/conform/lockstep/packets.ts';
import { waitBefore } from '../../../apps/conform/lockstep/races.ts';
import { scriptOf } from '../../../apps/conform/lockstep/script.ts';
import { beginRun, resolveScenario, runScenario, type Scenario, storyNamed } from '../../../api/index.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

function scriptFor(story: string | object) {
  const resolved = resolveScenario((typeof story === 'string' ? storyNamed(story) : story) as Scenario);
  const run = beginRun(resolved);
  return { ...scriptOf(resolved, run), run, resolved };
}

it('a script has what a leader sends to a follower, in order, and is of the ordinary run', () => {
  const { cues, obstacles, run, resolved } = scriptFor('one-write');
  const sent = cues.flatMap((cue) => (cue.do === 'send' && cue.node === 3 ? cue : []));
  const keys = sent.filter(({ connection }) => connection === sent[0]?.connection).map(({ key }) => key);
  expect(keys.slice(0, 4)).toEqual(['LEADERINFO epoch=1', 'DIFF 0.0', 'NEWLEADER 1.0', 'UPTODATE']);
  expect(keys).toContain('PROPOSAL 1.2 create');
  expect(obstacles).toEqual([]);
  expect(run.world.eventCount).toBe(runScenario(resolved).events);
});

it('a script does not count a vote that a server receives as one that it casts', () => {
  const { cues } = scriptFor({
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [{ at: '0s', start: 'all' }],
    until: '1s',
  });
  const cast = cues.flatMap((cue) => (cue.do === 'castVote' && cue.node === 3 ? cue.key : []));
  expect(new Set(cast.map((key) => /leader=\d/.exec(key)?.[0]))).toEqual(new Set(['leader=3']));
});

it('a script names what cannot run on real servers', () => {
  expect(scriptFor('rolling-upgrade').obstacles).toContain('mixedReleases');
});

it.each([
  ['1ms', ['undoneTruncation']],
  ['100ms', []],
])('a power failure %s after a truncation', (wait, obstacles) => {
  const servers = [{ id: 1, zxid: '1.6' }, ...[2, 3].map((id) => ({ id, zxid: '1.5' }))];
  const steps = [
    { at: '0s', start: [2, 3] },
    { at: '1s', start: 1 },
    { after: 'syncReceived by 1', wait, powerOff: 1, unsynced: 'lost' },
  ];
  const story = { zablab: 3, ensemble: { servers }, disk: { sync: '5ms' }, steps, until: '3s' };
  expect(scriptFor(story).obstacles).toEqual(obstacles);
});

it('a script awaits a sync of the configuration on each server that a reconfig reaches', () => {
  const steps = [
    { at: '0s', start: 'all' },
    { at: '1s', reconfig: { add: [4], through: 3 } },
  ];
  const ensemble = { servers: 4, observers: [4], reconfigEnabled: true };
  const { cues } = scriptFor({ zablab: 3, ensemble, steps, until: '2s' });
  const synced = cues.filter((cue) => cue.do === 'diskEnds' && cue.isOfConfig && cue.atUs > 1_000_000);
  expect(new Set(synced.map(({ node }) => node))).toEqual(new Set([1, 2, 3, 4]));
});

it.each([
  ['currentEpoch.tmp', 2],
  ['currentEpoch', 1],
])('after a sync of %s with the epoch 2, the epoch %i is durable', (name, epoch) => {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  const files = new DataFiles(1, folder.path, new Map([['currentEpoch', '1']]));
  writeFileSync(join(folder.path, 'data/version-2', name), '2');
  files.noteSync(name);
  expect(files.durable.currentEpoch).toBe(epoch);
});

it('an old race of the log writer explains a difference in the log, and no other', () => {
  const { waits } = scriptFor('zookeeper-4409');
  const death = waits.find(({ passedBy }) => passedBy === 'logWriterDied');
  const late = { about: 'state', server: death?.server ?? 0, atUs: 1_000_000_000 };
  expect(waitBefore({ ...late, field: 'log' }, waits)?.thread).toBe('SyncRequestProcessor');
  expect(waitBefore({ ...late, field: 'currentEpoch' }, waits)).toBeNull();
});

it('a packet is read only when all of it has come', () => {
  const ack = Buffer.from('000000030000000200000005ffffffffffffffff', 'hex');
  expect(readPacket(ack)?.key).toBe('ACK 2.5');
  for (let length = 0; length < ack.length; length++) expect(readPacket(ack.subarray(0, length))).toBeNull();
});

describe('a promise', () => {
  const zxid = makeZxid(1, 2);
  const disks = (...all: readonly Partial<Durable>[]) =>
    new Map(all.map((disk, index) => [index + 1, { ...EMPTY, ...disk }]));
  const [has, lacks] = [{ log: zxid }, { log: zxid - 1 }];
  const isQuorum = (servers: readonly number[]): boolean => servers.length > 1;

  it.each([
    ['ACK 1.2', disks(lacks, has), disks(has, has), [[], [1]]],
    ['ACK 1.2', disks({ snapshot: zxid }), disks(has), null],
    ['ACK 1.2', disks(lacks), disks(lacks), null],
    ['ACK 2.0', disks({ currentEpoch: 1 }), disks({ currentEpoch: 2 }), [[], [1]]],
    ['ACKEPOCH 1.2 epoch=1', disks({ acceptedEpoch: 1 }), disks({ acceptedEpoch: 2 }), [[], [1]]],
    ['COMMIT 1.2', disks(has, lacks, lacks), disks(has, has, lacks), [[1], [1, 2]]],
    ['reply 1.2 OK', disks(lacks, has, lacks), disks(has, has, has), [[2], [1, 2, 3]]],
    ['COMMIT 1.2', disks(lacks, has, has), disks(has, has, has), null],
    ['PROPOSAL 1.2 create', disks(lacks), disks(has), null],
  ])('%s, case %#', (key, real, model, broken) => {
    expect(brokenPromise(key, 1, [real, model], isQuorum)).toEqual(broken);
  });
});

it('only zxids are written as in the logs', () => {
  expect(inHex('at 2.103 s, 0.5s: ACK 1.16, "1.2" in 3.8.0. COMMIT 2.0.')).toBe(
    'at 2.103 s, 0.5s: ACK 0x100000010, "1.2" in 3.8.0. COMMIT 0x200000000.',
  );
});

describe('harm', () => {
  const zxid = makeZxid(1, 2);
  function lost(flags: number, found: { data: string; mzxid: number } | undefined, isDeleted = false) {
    const witness = new Witness();
    const request = { type: 'create', path: '/x', data: '1', acl: [], flags } as const;
    witness.noteReply(request, { zxid, error: 'OK', body: { type: 'path', path: '/x' } });
    if (isDeleted) witness.noteRequest({ type: 'delete', path: '/x', version: -1 }, 'a');
    return witness.lostWrites(new Map([[1, new Map(found && [['/x', found]])]])).length;
  }

  it('a write is lost if its znode is gone or older', () => {
    expect([lost(0, undefined), lost(0, { data: '0', mzxid: zxid - 1 })]).toEqual([1, 1]);
  });

  it('and not if it is there, was overwritten, is ephemeral, or may have been deleted', () => {
    const kept = [lost(0, { data: '1', mzxid: zxid }), lost(0, { data: '2', mzxid: zxid + 1 })];
    expect([...kept, lost(1, undefined), lost(0, undefined, true)]).toEqual([0, 0, 0, 0]);
  });

  it.each([
    ['the same session', 'a', 1],
    ['another session', 'b', 0],
  ])('a write that an earlier one of %s overwrites', (_, session, count) => {
    const witness = new Witness();
    const set = (data: string) => ({ type: 'setData', path: '/x', data, version: -1 }) as const;
    const later = set('new');
    witness.noteRequest(set('old'), session);
    witness.noteRequest(later, 'a');
    witness.noteReply(later, { zxid, error: 'OK', body: null });
    const tree = new Map([['/x', { data: 'old', mzxid: zxid + 1 }]]);
    expect(witness.lostWrites(new Map([[1, tree]]))).toHaveLength(count);
  });

  it('a write is not lost to a later one, also if its step asks for it again', () => {
    const witness = new Witness();
    const create = (data: string) => ({ type: 'create', path: '/x', data, acl: [], flags: 0 }) as const;
    const repeated = create('first');
    witness.noteRequest(repeated, 'a');
    witness.noteReply(repeated, { zxid, error: 'OK', body: null });
    for (const request of [{ type: 'delete', path: '/x', version: -1 } as const, create('second'), repeated])
      witness.noteRequest(request, 'a');
    const tree = new Map([['/x', { data: 'second', mzxid: zxid + 2 }]]);
    expect(witness.lostWrites(new Map([[1, tree]]))).toEqual([]);
  });

  it.each([
    ['is back', { data: '1', mzxid: zxid - 1 }, [{ path: '/x', value: null, found: '1' }]],
    ['was created again', { data: '1', mzxid: zxid + 1 }, []],
    ['may not be read', null, []],
  ])('a deleted znode that %s', (_, znode, harms) => {
    const witness = new Witness();
    witness.noteReply({ type: 'delete', path: '/x', version: -1 }, { zxid, error: 'OK', body: null });
    expect(
      witness.lostWrites(
        new Map([
          [1, new Map([['/x', znode]])],
          [2, new Map()],
        ]),
      ),
    ).toMatchObject(harms);
  });

  it('a late commit is split brain only if the new leader lacks it', () => {
    const witness = new Witness();
    for (const [server, key] of [
      [1, 'NEWLEADER 1.0'],
      [1, 'UPTODATE'],
      [2, 'NEWLEADER 2.0'],
      [2, 'UPTODATE'],
      [1, 'COMMIT 1.2'],
    ] as const)
      witness.notePacket(server, key);
    expect([witness.splitBrain(() => []).length, witness.splitBrain(() => [zxid]).length]).toEqual([1, 0]);
  });
});

it("the proxy takes a dial only of a server's port for other servers", async () => {
  const network = await Loopback.open([1, 2], '127.0.0.1');
  onTestFinished(() => network.close());
  const dials: Dial[] = [];
  await network.proxyFor(1, (dial) => {
    dials.push(dial);
    dial.refuse();
  });
  for (const [host, port] of [
    ['127.0.0.2', network.portOf(2, 'quorum')],
    [network.host, network.portOf(2, 'client')],
    [network.host, network.portOf(2, 'quorum')],
  ] as const) {
    const socket = connect(network.portOf(1, 'proxy'), network.host);
    socket.write(Uint8Array.of(5, 1, 0));
    await once(socket, 'data');
    socket.write(Uint8Array.of(5, 1, 0, 1, ...host.split('.').map(Number), port >> 8, port & 255));
    await once(socket.resume(), 'close');
  }
  expect(dials).toMatchObject([{ peer: 2, port: 'quorum' }]);
});

it.each([
  ['conform', 'missing story'],
  ['conform one-write', 'add --real PATH'],
  ['conform one-write --out folder', 'add --real PATH'],
  [
    'conform test/tools/captures/paths.ndjson.gz',
    'use "npm run captures -- test/tools/captures/paths.ndjson.gz" in a clone',
  ],
  ['conform test/tools/captures/paths.ndjson.gz --real .', 'use "npm run captures -- '],
  ['conform no-such-story --real .', 'no-such-story'],
])('"%s" is refused', async (line, why) => {
  expect(await zablab(line.split(' '))).toMatchObject({
    code: 2,
    err: expect.stringContaining(why) as unknown,
  });
});

it.each([
  [{}, []],
  [{ firstVersion: 7 }, ['unusualRequest']],
  [{ nextSequence: 7 }, ['unusualRequest']],
])('no real client can choose the counters of a new znode: %j', (counters, obstacles) => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      { at: '1s', create: { path: '/a', ...counters } },
    ],
  };
  expect(scriptFor(story).obstacles).toEqual(obstacles);
});

it.each(['own-name-unresolved', 'own-name-loopback', 'own-address-foreign'])(
  'the driver cannot give a real server the address of %s',
  (name) => {
    expect(scriptFor(name).obstacles).toContain('wrongAddresses');
  },
);
