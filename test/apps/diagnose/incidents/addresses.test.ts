import { describe, expect, it } from 'vitest';
import { isEarlier } from '../../../../model/releaseOrder.ts';
import { inferredFaults } from '../../../../apps/diagnose/logs/inferredFaults.ts';
import { reportOf } from '../../../../apps/diagnose/logs/report.ts';
import { timelineFrom } from './reading.ts';

type Line = readonly [second: number, level: string, message: string];

const REFUSED = 'java.net.ConnectException: Connection refused';
const UNRESOLVED = 'java.net.SocketException: Unresolved address';
const FOREIGN = 'java.net.BindException: Cannot assign requested address (Bind failed)';

/** @param logs - Of the servers 1, 2 and so on. */
function timeline(...logs: readonly (readonly Line[])[]) {
  const textOf = (lines: readonly Line[], id: number): string =>
    lines
      .toSorted((a, b) => a[0] - b[0])
      .map(([second, level, message]) => {
        const time = new Date(1e12 + 1_000 * second).toISOString().replace('T', ' ').slice(0, -1);
        return `${time} [myid:${id}] - ${level} [t:QuorumPeer@1] - ${message.replace('ID', `${id}`)}\n`;
      })
      .join('');
  return timelineFrom(logs.map((lines, at) => [`zk${at + 1}.log`, textOf(lines, at + 1)]));
}

const report = (...logs: readonly (readonly Line[])[]) => reportOf(timeline(...logs));
const info = (at: number, message: string): Line => [at, 'INFO', message];
const election = (at: number) => info(at, 'New election. My id = ID, proposed zxid=0x0');
const waits = (dialled?: readonly [peer: number, address: string], from = 0, why = REFUSED): Line[] => [
  election(from + 0.1),
  ...[0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6].flatMap((at): Line[] => [
    info(from + at, `Notification time out: ${1_000 * at}`),
    dialled
      ? [from + at, 'WARN', `Cannot open channel to ${dialled[0]} at election address ${dialled[1]}\n${why}`]
      : info(from + at, 'Have smaller server identifier, so dropping the connection: (3, ID)'),
  ]),
];
const leads = (at: number) => info(at, 'LEADING - LEADER ELECTION TOOK - 200');
const serves = (at: number) => [
  leads(at),
  info(
    at + 0.1,
    'Have quorum of supporters, sids: [ 1,2 ]; starting up and setting last processed zxid: 0x100000000',
  ),
];

describe.each(['3.4.14', '3.5.9', '3.6.3', '3.8.0', '3.9.3', '3.10.0'])('the logs of %s', (release) => {
  const isOld = isEarlier(release, '3.6.0');
  const start = (at = 0) => [
    info(at, 'Reading configuration from: zoo.cfg'),
    info(at, `Server environment:zookeeper.version=${release}`),
  ];
  const binds = (address: string, at = 0) =>
    info(at, `${isOld ? 'My' : 'ID is accepting connections now, my'} election bind port: ${address}`);
  const nameless = isEarlier(release, '3.7.0') ? 'zk1' : 'zk1/<unresolved>';
  const fails = (at: number, why = UNRESOLVED): Line[] => [
    ...(isOld ? [binds(`${why === FOREIGN ? '/192.0.2.9' : nameless}:3888`, at)] : []),
    [at, 'ERROR', `Exception while listening\n${why}`],
  ];
  const good = 'zk1/192.0.2.1:3888';
  const second = [binds('zk2/192.0.2.2:3888'), ...waits([1, good])];

  it.each([
    ['zk1/127.0.1.1:3888', '127.0.1.1:3888, which no other machine can reach'],
    ['/0:0:0:0:0:0:0:1:3888', '0:0:0:0:0:0:0:1:3888, which no other machine can reach'],
    ['zk1/[0:0:0:0:0:0:0:1]:3888', '[0:0:0:0:0:0:0:1]:3888, which no other machine can reach'],
    ['zk1/192.0.2.7:3888', '192.0.2.7:3888'],
    ['0.0.0.0/0.0.0.0:3889', '0.0.0.0:3889'],
    [good, '192.0.2.1:3888'],
  ])('compare %s with the address that is dialled', (own, said) => {
    const { verdict, advice } = report([binds(own), ...waits()], second);
    expect(verdict.en).toContain(`Server 1 listens on ${said}; 2 dials 192.0.2.1:3888`);
    expect(advice.map(({ en }) => en).join()).not.toContain('whether those servers ran');
  });

  it.each([-60, 60])('do not compare with a server that ran %d s apart', (at) => {
    const { troubles } = report([binds('zk1/192.0.2.7:3888', at), ...waits(undefined, at)], second);
    expect(JSON.stringify(troubles)).not.toContain('listens on');
  });

  it.each([
    ['zk1/127.0.1.1:3888', [2, 'zk2/192.0.2.2:3888'], true],
    ['zk1/127.0.1.1:3888', undefined, true],
    ['zk1/127.0.0.1:3888', [2, 'zk2/127.0.0.1:3889'], false],
    ['localhost/127.0.0.1:3888', undefined, false],
    ['/0.0.0.0:3888', [2, 'zk2/192.0.2.2:3888'], false],
  ] as const)('of one server at %s that dials %j blame loopback: %s', (own, dialled, isBlamed) => {
    expect(report([binds(own), ...waits(dialled)]).verdict.en.includes('no other machine')).toBe(isBlamed);
  });

  it('do not blame loopback if the leader is on the same machine', () => {
    const dial: Line = [
      26,
      'WARN',
      `Unexpected exception, tries=0, connecting to zk2/127.0.0.2:2888\n${REFUSED}`,
    ];
    expect(report([binds('zk1/127.0.0.1:3888'), ...waits(), dial]).verdict.en).not.toContain('listens');
  });

  it.each([
    ['loopback', [binds('zk1/127.0.1.1:3888')]],
    ['foreign', fails(0, FOREIGN)],
  ])('give a story with a %s address', (is, lines) => {
    const { actions } = inferredFaults(timeline([...lines, ...waits()], second), 0);
    expect(actions.map(({ action }) => action)).toContainEqual({ ownAddress: 1, is });
  });

  it('give the reason of the last failed bind', () => {
    expect(report([...fails(0), ...fails(1), ...waits()]).verdict.en).toContain('own name does not resolve');
    expect(report([...fails(0), ...fails(1, FOREIGN), ...waits()]).verdict.en).toContain(
      'not of this machine',
    );
  });

  it('end a failed bind with a bind, and not with service', () => {
    const lines = [...start(), ...fails(0), election(1.1), ...serves(2)];
    expect(report([...lines, binds(good, 1)]).answer).toBe('healthy');
    expect(report(lines).verdict.en).toContain('cannot bind');
  });

  it('put what remains before an exit that is over', () => {
    const exit: Line[] = [...start(-30), ...fails(-29), [-28, 'ERROR', 'Exiting JVM with code 14']];
    expect(report(exit).verdict.en).toContain('exited');
    const { verdict, exits } = report([...exit, ...start(), binds(good), ...waits([2, '/192.0.2.2:3888'])]);
    expect([verdict.en, exits.length]).toEqual(['Server 1 cannot connect to the election port of 2', 1]);
  });

  it.each([
    [0.5, false],
    [0.3, true],
    [60, true],
  ])('doubt a dial refused at 0.4 s, if the port is bound at %d s: %s', (at, isDoubted) => {
    const once = second.filter(([time, level]) => level === 'INFO' || time < 0.5);
    const said = report([binds(good, at), election(at)], once);
    expect(JSON.stringify(said).includes('cannot connect to the election port of 1')).toBe(isDoubted);
  });

  it('forget a name that has resolved since', () => {
    const early = waits([2, 'zk2:3888'], 0, 'java.net.UnknownHostException: zk2').filter(([at]) => at < 5);
    const late = waits([2, 'zk2/192.0.2.2:3888']).filter(([at]) => at > 5);
    expect(report([binds(good), ...early, ...late]).verdict.en).toBe(
      'Server 1 cannot connect to the election port of 2',
    );
  });

  it('name ZOOKEEPER-4728 if the release has it', () => {
    const { verdict, knownBugs } = report([
      ...start(),
      ...fails(0),
      binds(good, 1),
      election(1),
      leads(2),
      [2.1, 'ERROR', `Couldn't bind to ${nameless}:2888\n${UNRESOLVED}`],
      election(2.2),
    ]);
    const hasIt = ['3.6.3', '3.8.0'].includes(release);
    expect(verdict.en).toContain('cannot bind its quorum port');
    expect([verdict.en.includes('4728'), knownBugs.length > 0]).toEqual([hasIt, hasIt]);
  });
});

describe('lines that were pasted without their times', () => {
  const dial = (id: number) =>
    `[myid:4] Cannot open channel to ${id} at election address /192.0.2.${id}:3888\n`;
  const pasted = (logs: Record<string, string>) => reportOf(timelineFrom(Object.entries(logs)));

  it('are of two machines, unless one file is a rotation of the other', () => {
    const { verdict, advice } = pasted({ 'a.log': dial(5), 'b.log': dial(6) });
    expect(verdict.en).toBe('b.log has the same myid, 4, as a.log');
    expect(JSON.stringify(advice)).not.toContain('firewall');
    expect(pasted({ 'a.log.1': dial(5), 'a.log': dial(6) }).verdict.en).not.toContain('myid');
  });

  it.each([
    ['exiting abnormally\nBindException: Address already in use', 'exited: its port is taken'],
    ['KeeperErrorCode = NewConfigNoQuorum', 'a reconfig was refused'],
    ['Failed to resolve address: zk2\njava.net.UnknownHostException: zk2', 'does not resolve'],
    [`${dial(5)}Interrupting SendWorker`, 'cannot connect'],
  ])('are understood: %s', (text, said) => {
    const all = pasted({ 'a.log': text });
    expect(all.verdict.en).toContain(said);
    expect(JSON.stringify(all)).not.toContain('does not know');
  });
});
