/** Summaries and reports say only what their run bears out. Each story once got a false statement. */
import { resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { pathOfFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const start = '{ at: 0s, start: all }';
const folder = folderWith({
  'healed.yaml': `zablab: 3
ensemble: { servers: 3, release: 3.9.3 }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - ${start}
  - { at: 1s, write: { through: 3, path: /x, value: 1 } }
  - { at: 2s, partition: [[3, 2], [1]] }
  - { at: 2s, write: { through: 2, path: /y, value: 1 } }
  - { at: 3s, write: { through: 3, path: /x, value: 1 } }
  - { at: 3s, partition: [[2, 1], [3]] }
  - { at: 13s, partition: [[1, 3], [2]] }
  - { after: learnerReady by 3, kill: 3 }
  - { after: learnerDropped by 1, settle: [2, 3] }
until: 24s`,
  'oneAck.yaml': `zablab: 3
ensemble: { servers: 3, maxNotificationInterval: 400, release: 3.5.8, spare: [4] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
bugs: fixed
steps:
  - { at: 0s, start: [1, 2, 3, 4] }
  - { at: 2s, restart: [1, 3], members: [1, 2, 3, 4] }
  - { every: 12s, from: 145s, times: 17, write: { through: 4, path: /x, value: 1 } }
until: 338s`,
  'same.yaml': `zablab: 3
ensemble: { servers: 1 }
steps:
  - ${start}
  - { at: 1s, delete: { path: /x } }
  - { at: 2s, create: { path: /x } }
  - { at: 3s, delete: { path: /x } }`,
  'twoBugs.yaml': `zablab: 3
ensemble: { servers: 3, release: 3.8.0, fixes: [restart-forgets-pending, gapsRefused, trunc-keeps-next, ZOOKEEPER-4785] }
steps:
  - ${start}
  - { at: 2s, write: { path: /x, value: 1, through: 3, client: 5, session: kept } }
  - { at: 5s, reconfig: { remove: [3] } }
  - { after: "configurationWritten by 3 with file next, version 1.4", write: { path: /y, value: 1, through: 3, client: 5, session: kept } }
  - { after: appended with zxid 1.5, restart: [1, 2, 3] }
  - { after: leaderEstablished with epoch 3, write: { through: 3, path: /z, value: 1 } }
until: 15s`,
  'grown.yaml': `zablab: 3
ensemble: { servers: 3, release: 3.8.0, spare: [4, 5] }
steps:
  - ${start}
  - { at: 10s, roll: all, members: [1, 2, 3, 4, 5] }
  - { at: 24s, restart: 3 }
  - { at: 28s, write: { through: 3, path: /x, value: "1" } }
until: 50s`,
  'overwritten.yaml': `zablab: 3
ensemble: { servers: 4, observers: [4], release: 3.8.0, initLimit: 5 }
steps:
  - ${start}
  - { at: 2s, write: { through: 2, path: /x, value: "1" } }
  - { at: 4s, write: { through: 4, path: /x, value: 0 } }
  - { at: 4s, failDisk: 3, failures: 1, for: 5s }
  - { at: 10s, kill: 1, for: 30s }
  - { at: 20s, write: { through: 2, path: /x, value: 9 } }
  - { at: 40s, restart: 3 }
until: 45s`,
  'deadline.yaml': `zablab: 3
ensemble: { servers: 3, variants: [no-step-down] }
steps:
  - ${start}
  - { at: 1s, partition: [[3], [1, 2]], for: 10s }
  - { at: 11s, write: { through: 2, path: /x, value: "1" } }
  - { at: 12s, kill: 2 }
until: 400s`,
  'finalizing.yaml': `zablab: 3
ensemble: { servers: 3 }
steps: [${start}, { at: 1s, kill: 3 }]
until: 1.1s`,
  'restarted.yaml': `zablab: 3
ensemble: { servers: 3 }
steps: [${start}, { at: 1s, partition: [[1], [2, 3]] }, { at: 20s, restart: 1 }]
until: 30s`,
  'replaced.yaml': `zablab: 3
ensemble: { servers: 3, spare: [4] }
network: { latency: 1ms }
steps: [${start}, { at: 1s, start: 4 }, { at: 2s, reconfig: { members: [3, 4] } }]
until: 3s`,
  'observer.yaml': `zablab: 3
ensemble: { servers: 4, observers: [ 4 ], variants: [ ZOOKEEPER-2099 ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - ${start}
  - { at: 500ms, write: { through: 3, path: /x, value: "1" } }
  - { at: 1s, partition: [ [ 3 ], [ 1, 2, 4 ] ] }
  - { at: 1s, restart: [ 1, 2 ] }
  - { at: 2s, write: { through: 2, path: /x, value: "1" } }
  - { at: 3s, restart: 2 }
  - { at: 3s, partition: [ [ 3, 1, 2 ], [ 4 ] ] }
  - { at: 4.5s, write: { through: 2, path: /step8, value: "1" } }
  - { at: 5s, kill: 2 }
  - { at: 5s, heal: all }
until: 7s`,
  'keptTooMuch.yaml': `zablab: 3
ensemble: { servers: 3, variants: [ no-trunc ] }
network: { latency: 1ms, partitions: stall }
disk: { sync: 1ms }
steps:
  - ${start}
  - { at: 0s, partition: [ [ 2, 1 ], [ 3 ] ] }
  - { at: 1s, partition: [ [ 1, 3 ], [ 2 ] ] }
  - { at: 10.5s, write: { path: /x, value: 1, through: 1, client: 2, session: kept } }
  - { at: 11s, partition: [ [ 3, 2 ], [ 1 ] ] }
  - { at: 15s, write: { path: /x, value: 1, through: 1, client: 2, session: kept } }
  - { at: 21s, partition: [ [ 2, 1 ], [ 3 ] ] }
  - { at: 32s, write: { through: 2, path: /last, value: 4 } }
until: 34s`,
  'ownEpoch.yaml': `zablab: 3
ensemble: { servers: 1, variants: [ epoch-not-in-zxid ] }
steps: [${start}, { at: 1s, write: { through: 1, path: /x, value: "1" } }, { after: 2nd applied by 1, kill: 1 }]
until: 1.5s`,
  'rival.yaml': `zablab: 3
ensemble: { servers: 3, release: 3.8.0, spare: [ 4, 5 ] }
steps:
  - { at: 0s, start: all }
  - { at: 8s, write: { through: 2, path: /x, value: "1" } }
  - { at: 10s, waitFor: all }
  - { then: 0s, start: 4, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 4 ] }
  - { then: 0s, start: 5, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 4, 5 ] }
  - { then: 0s, kill: 1 }
  - { then: 5s, restart: 1, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 1, 4, 5 ] }
  - { then: 0s, kill: 2 }
  - { then: 5s, restart: 2, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: [ 1, 2, 4, 5 ] }
  - { then: 0s, kill: 3 }
  - { then: 5s, restart: 3, members: [ 1, 2, 3, 4, 5 ] }
  - { then: 5s, waitFor: all }
  - { at: 26s, restart: 3 }
  - { at: 30s, write: { through: 5, path: /lost, value: "1" } }
until: 50s`,
  'twins.yaml': `zablab: 3
ensemble: { servers: 3 }
steps:
  - ${start}
  - { at: 2s, partition: [ [ 1, 2 ], [ 3 ] ], for: 10s }
  - { at: 2s, write: { path: /a, value: "1", through: 3, client: 2 } }
  - { at: 2s, write: { path: /a, value: "1", through: 2, client: 2 } }
until: 30s`,
  'unstored.yaml': `zablab: 3
ensemble: { servers: 1, variants: [forget-accepted-epoch] }
steps: [${start}]
until: 1s`,
  'early.mjs': `import { never } from 'zablab/test';
export default {
  story: { zablab: 3, ensemble: { servers: 3 }, until: '4s',
    steps: [{ at: '0s', start: 'all' }, { at: '1s', create: { path: '/a' } }, { at: '2s', kill: [1, 2], for: '1s' }] },
  claim: never(({ servers }) => servers.some((server) => server.exists('/a'))),
};`,
  'claims.mjs': `import { never } from 'zablab/test';
const above = (most) => never(({ servers }) => servers.some(({ epoch }) => epoch > most));
export default { story: 'one-write', faults: ['restart'], maxFaults: 1, claims: { a: above(50), b: above(60), c: above(70) } };`,
});
afterAll(() => folder.remove());
const lines = async (line: string) =>
  (await zablab(line.split(' '), { directory: folder.path, columns: 80 })).out.trimEnd();
const typed = async (line: string) => (await lines(line)).replaceAll(/\s+/g, ' ');

it('of two steps that ask for the same, the one that was refused is named', async () => {
  expect((await typed('run same.yaml')).match(/same.yaml:\d+/g)).toEqual(['same.yaml:5']);
});

it('a violation is not blamed on the bug behind a later harm', async () => {
  expect(await typed('run vote-ignores-zxid --set variants=vote-ignores-zxid,ack-before-sync')).toMatch(
    /another cause than the harm: ack-before-sync .* bug vote-ignores-zxid /,
  );
});

it('the bug of each false step is named, and open bugs are not called injected', async () => {
  const out = await typed('run twoBugs.yaml');
  expect(out).toMatch(/stayed in the snapshot .* although its log had 1\.4\./);
  expect(out).toMatch(/bug ZOOKEEPER-1549, .* also needs ZOOKEEPER-4394/);
  expect(out).toContain('fixes: restart-forgets-pending, gapsRefused');
  expect(out).not.toContain('Injected bug');
});

it('a merge starts a quorum of the servers that run by now', async () => {
  expect(await typed('explain grown.yaml')).toMatch(/list of servers \(1, 2, 3, 4, 5\).* start only 1 and 2/);
});

it('a lost write that a later one has overwritten is told by the history', async () => {
  expect(await typed('run overwritten.yaml')).toContain('lacks it in its history, and has /x = 9');
});

it('a bug is marked where it acts, not at the deadline, and a server that is down has no zxid', async () => {
  const out = await typed('explain deadline.yaml');
  expect(out).toMatch(/ 12\.\d+ s ▶ 3 /);
  expect(out).toContain('2: mode down, epoch 2 3: mode leader');
});

it('a server that has counted a quorum does not wait for one', async () => {
  expect(await typed('run finalizing.yaml')).toContain('the election of 2, for which a quorum has voted');
});

it('a restart does not begin another wait of a server that is cut off', async () => {
  expect((await typed('run restarted.yaml')).match(/could take no writes/g)).toHaveLength(1);
});

it('a wait lasts until its server serves, even if that is soon after an outage', async () => {
  expect(await typed('run observer.yaml')).toContain(
    'server 4 could take no writes for 4.811 s, from 1.000 s',
  );
});

it('a leader that loses its quorum at once does not wait for a tick', async () => {
  const out = await typed(`run ${resolve('docs/examples/procedures/found/replace-lost-write.yaml')}`);
  expect(out).toContain('server 2 could take no writes from 20.020 s to the end');
});

it('a learner that keeps too much does not make the answers of its leader lost', async () => {
  const out = await typed('run keptTooMuch.yaml');
  expect(out).toMatch(/none lost.* other violated properties: .*agreement/);
  expect(out).not.toContain('nothing answered is lost');
});

it('a violation is told by what the server has done, and predicts nothing', async () => {
  expect(await typed('run unstored.yaml')).toContain(
    'Server 1 relies on the acceptedEpoch 1, but has stored 0',
  );
});

it('a write is not lost because the leader that has answered it is killed', async () => {
  expect(await typed('run ownEpoch.yaml')).not.toMatch(/Lost write|of them lost|nothing answered is lost/);
});

it('a write is not lost to a rival leader without a quorum, and a wait that a kill ends says so', async () => {
  const out = await typed('run rival.yaml');
  expect(out).toMatch(/2 answered, none lost.* until stopped, for 10.000 s/);
  expect(out).not.toContain('Lost write');
});

it('of two steps with the same request and one reply, neither is blamed alone', async () => {
  expect(await typed('run twins.yaml')).toContain('or an earlier one with the same request got no reply');
});

it.each([
  ['epoch-by-old-quorum', 'leader server 7 (epoch 2)', 'leader server 4'],
  ['joiner-round-ignored', 'new voters: 1 of 3, 2 needed', 'for which a quorum has voted'],
  ['observer-acks-without-log', '✗ Server 5 leads', 'the leader of epoch lacks'],
  ['joiner-ahead-blocks', 'it does not adopt that vote', 'for which a quorum has voted'],
  ['ack-outlives-log', '3 commits 1.3', 'commits 1.3: 1 and 3 (2 of 3, a quorum) have it on disk'],
  ['ZOOKEEPER-1699', 'The bug acts at 2.203 s: 2', 'The bug acts at 370.203 s'],
  ['ZOOKEEPER-2418', 'its committed log is empty', '0.0 to 0.0'],
  ['commit-after-hand-over', 'leader 3 handed over', 'leader 3 stepped down'],
  ['ZOOKEEPER-1549', '(2.001 s to 5.216 s)', '(3.000 s to'],
  ['observer-acks-without-log', 'was without 5 and 6', 'too few servers'],
  ['leads-without-epoch', '3 gives up leading after 2s', '3 of 3 including itself'],
  ['ZOOKEEPER-1732', 'bug ZOOKEEPER-1732', 'needs maxNotificationInterval'],
  ['epoch-not-in-zxid', ' s: 1 proposes 0.1', 'nothing answered is lost'],
  ['ZOOKEEPER-4394', 'bug ZOOKEEPER-4394', ' s: 1 ignores a vote'],
  ['version-of-applied-znode', '1.7: BADVERSION: nothing changes', 'gets new data; BADVERSION'],
  ['vote-for-removed-server', ' s, 1 ignores a vote from 2', 'the same for 2, 3 and 4'],
  ['first-touch-only', 'no answer from server 3: delete /x', 'delete /x; it may or may not'],
])('the report of %s says "%s", and not "%s"', async (bug, truth, falsehood) => {
  const out = await typed(`run ${pathOfFailure(bug)} --long`);
  expect(out).toContain(truth);
  expect(out).not.toContain(falsehood);
});

it('a server that is a member is not told together with one that is not', async () => {
  const out = await typed('run replaced.yaml --long');
  expect(out).toContain('it is not a member');
  expect(out).not.toMatch(/not a member, and has no vote; the same for [\d, and]*[34]/);
});

it('a violation is not explained by servers that stop later', async () => {
  const out = await typed('check early.mjs --no-built-in');
  expect([out.includes('violated in run 1 (1.0'), /\bdown\b/.test(out)]).toEqual([true, false]);
});

it.each(['en', 'zh-CN'])('a green search of many claims has at most 8 lines, in %s', async (language) => {
  const out = await lines(`fuzz claims.mjs --runs 2 --workers 1 --lang ${language}`);
  expect([out.includes('✓'), out.split('\n').length <= 8]).toEqual([true, true]);
});

it('the bugs that "all" accepts are named', async () => {
  const { out } = await zablab(
    'fuzz one-write --bugs as-released --faults failDisk --runs 20 --workers 1 --accept all --detail'.split(
      ' ',
    ),
  );
  expect(out).toMatch(/accepted: (?!known bugs)\S+/);
});

it('a link that has healed is told with its time, and a committed log is not called the history', async () => {
  const out = await typed('run healed.yaml');
  expect(out).toContain('at 22.0 s, 2 cannot reach 3: the link is cut');
  expect(out).toContain("1's committed log ends at 1.3");
});

it('a step that comes again after minutes is not a loop', async () => {
  expect(await typed('explain oneAck.yaml')).toContain('The steps since 193.165 s now repeat');
});
