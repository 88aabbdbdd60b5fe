/** `fuzz --exec` with commands that misbehave, and with Debian's clients: python3-kazoo, python3-pytest, libcurator-recipes-java, golang-github-samuel-go-zookeeper-dev. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { isFull } from '../support/amount.ts';
import { binary, repository } from '../cli/host.ts';
import { client, laboratory, node } from '../search/execHost.ts';
import { curatorPrograms } from './curator.ts';

vi.setConfig({ testTimeout: 400_000 });

const curator = curatorPrograms();
const PYTHON = '/usr/bin/python3';
const file = (name: string): string => join(repository, 'test/full/commands', name);
const failure = (kind: string, sentence: RegExp) => ({
  kind,
  sentence: expect.stringMatching(sentence) as string,
});
const LATE = /create of .* was committed late.*created it again/;

describe('without hints', () => {
  const programs = [
    [
      'counter',
      failure('wrongResult', /reply to the 1st set of \/visits was lost; the client wrote it again/),
    ],
    ['threads', failure('wrongResult', /set of \/visits/)],
    ['processes', failure('wrongResult', /set of \/visits/)],
    ['job', failure('wrongResult', /reply to the 1st multi/)],
    ['ticket', failure('wrongResult', LATE)],
    ['publish', failure('wrongResult', /lagged behind the 1st create/)],
    ['watch', failure('hang', /lost its connection after the 1st exists/)],
    ['lock', failure('hang', LATE)],
  ] as const;

  it.each(programs.filter(([name]) => isFull || ['counter', 'job'].includes(name)))(
    'kazoo: %s fails, and passes when it is corrected',
    async (name, expected) => {
      const { found } = laboratory();
      const command = `${PYTHON} "${file('programs.py')}" ${name}`;
      const { code, failures } = await found(command, '--workers', '5');
      // A lost leader ends the same watch, and a hang has no message that would show this.
      const own = failures.filter(
        ({ kind, faultKinds }) => kind !== 'hang' || faultKinds.join() !== 'lostLeader',
      );
      expect({ code, own }).toMatchObject({ code: 1, own: [expected] });
      expect(await found(`${command} fixed`, '--workers', '5')).toMatchObject({ code: 0, failures: [] });
    },
  );

  it("Curator's InterProcessMutex fails, and passes when it is corrected", async () => {
    const { found } = laboratory();
    const command = await curator('Mutex');
    expect(await found(command, '--workers', '3')).toMatchObject({
      code: 1,
      failures: [
        { ...failure('wrongResult', LATE), message: expect.stringContaining('timed out') as string },
      ],
    });
    expect(await found(`${command} fixed`, '--workers', '3')).toMatchObject({ code: 0, failures: [] });
  });

  it("go-zookeeper's lock waits behind itself", async () => {
    const { found, path } = laboratory();
    const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
    execFileSync('go', ['build', '-o', join(path, 'lock'), file('lock.go')], { env });
    const { failures } = await found('./lock', '--workers', '8', '--tolerate');
    expect(failures).toContainEqual(expect.objectContaining(failure('hang', LATE)));
    expect(failures).toContainEqual(
      expect.objectContaining(failure('hang', /getChildren of \/lock was lost/)),
    );
  });

  it('a plain pytest lets connection errors through, also at a random path', async () => {
    const { found } = laboratory();
    const command = `${PYTHON} -B -m pytest -p no:cacheprovider "${file('test_plain.py')}"`;
    const report = await found(command, '--faults', 'loseReply', '--workers', '2');
    expect(report).toMatchObject({ code: 1, unfired: [], failures: [{ kind: 'connectionError', runs: 2 }] });
  });
});

// Real servers of 3.8.0 answer in the same way.
it("a late commit answers the session's next write that has the same number", async () => {
  const command = `${PYTHON} "${file('programs.py')}" mistaken`;
  expect(await laboratory().found(command, '--do', 'on 1st set: commitLate any')).toMatchObject({
    code: 1,
    failures: [{ message: 'AssertionError: b was acknowledged, and the data is a' }],
  });
});

const LOSE = ['--faults', 'loseReply'];

it.each([
  [['--under', '/a'], { code: 1, runs: 1, failures: [{ kind: 'connectionError' }] }],
  [
    ['--tolerate'],
    {
      code: 3,
      runs: 2,
      accepted: 2,
      acceptedErrors: [{ message: expect.stringContaining('CONNECTION_LOSS') as string, runs: 2 }],
    },
  ],
  [['--client', '1', '--tolerate'], { code: 3, runs: 2 }],
  [['--client', '2'], { code: 3, runs: 0 }],
  [['--servers', '1', '--release', '3.4.14', '--tolerate'], { code: 3, runsWithFaults: 2, servers: 1 }],
])('%s', async (options, expected) => {
  expect(await laboratory().found(client('plain'), ...LOSE, ...options)).toMatchObject(expected);
});

it('--tolerate passes if a run with a fault has passed', async () => {
  const report = await laboratory().found(client('halfCareful'), ...LOSE, '--tolerate');
  expect(report).toMatchObject({ code: 0, passed: 1, accepted: 1 });
});

it('--tolerate does not accept a wrong result that follows a logged connection error', async () => {
  expect(await laboratory().found(client('logs'), ...LOSE, '--tolerate')).toMatchObject({
    code: 1,
    failures: [{ kind: 'wrongResult', message: 'the work is not done' }],
  });
});

it('the printed faults repeat a failure, and one that never fires is not green', async () => {
  const { found } = laboratory();
  const command = node('docs/examples/exec/enqueue.js');
  const { faults = [], message } = (await found(command, ...LOSE)).failures[0] ?? {};
  expect(await found(command, '--do', faults.join())).toMatchObject({
    code: 1,
    runs: 1,
    failures: [{ message }],
  });
  expect(await found(command, '--do', 'on delete: loseReply')).toMatchObject({
    code: 3,
    unfired: ['on 1st delete: loseReply'],
  });
});

it('combinations find what no single fault does, and are shrunk', async () => {
  const { found } = laboratory();
  const options = ['--faults', 'loseReply,loseRequest', '--workers', '4'];
  expect(await found(client('needsTwo'), ...options)).toMatchObject({ code: 0 });
  const { code, failures } = await found(client('needsTwo'), ...options, '--runs', '12');
  expect([code, failures[0]?.faults.length, failures[0]?.reruns?.failed]).toEqual([1, 2, 5]);
});

it('warns of an orphan, but not if the client finds its znode', async () => {
  const { found } = laboratory();
  const warnings = [{ kind: 'twice' }, { kind: 'orphan' }];
  expect(await found(client('orphan'), ...LOSE)).toMatchObject({ code: 0, warnings });
  expect(await found(client('careful'), ...LOSE)).toMatchObject({ code: 0, warnings: [] });
});

it('a failure after an expiry counts only if expiries were asked for', async () => {
  const { found } = laboratory();
  const afterExpiry = [{ message: 'Error: the registration is gone' }];
  expect(await found(client('registers'), '--workers', '5')).toMatchObject({ code: 0, afterExpiry });
  expect(await found(client('registers'), '--workers', '5', '--faults', 'expire')).toMatchObject({
    code: 1,
    failures: afterExpiry,
  });
});

it('finds two holders of a lock in each run, unless the first one stops when it is cut off', async () => {
  const { found } = laboratory();
  const options = ['--faults', 'expire', '--client', '1'];
  const faults = ['on reply to 1st create under /lock by 1: isolate any refuse expiresAfter 1s for 3s'];
  const atEnd = { holders: [{ client: 2, ephemerals: ['/lock'] }] };
  expect(await found(client('holdsUntilExpired'), ...options)).toMatchObject({
    code: 1,
    failures: [{ message: 'Error: two holders', faults, reruns: { failed: 5, of: 5 }, atEnd }],
  });
  expect(await found(client('holdsUntilDisconnected'), ...options)).toMatchObject({ code: 0, passed: 1 });
});

it('does not blame a fault for a flaky command', async () => {
  expect(await laboratory().found(client('flaky'), ...LOSE)).toMatchObject({
    code: 2,
    failures: [],
    flaky: [{ message: 'Error: bad luck' }],
  });
});

const childrenIn = (path: string): readonly string[] =>
  existsSync(join(path, 'children.txt'))
    ? readFileSync(join(path, 'children.txt'), 'utf8').trim().split('\n')
    : [];

/** An orphan that has ended stays a zombie where no process collects it. */
const runs = (pid: string): boolean =>
  existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));

it('ends a command that hangs, and the children of each run', async () => {
  const { found, path } = laboratory();
  const report = await found(client('hangs'), ...LOSE, '--timeout', '3s', '--workers', '5');
  expect(report).toMatchObject({ code: 1, failures: [{ kind: 'hang', reruns: { failed: 5 } }] });
  expect(childrenIn(path)).toHaveLength(report.allRuns);
  expect(childrenIn(path).filter(runs)).toEqual([]);
});

it('ends them on Ctrl-C, too', async () => {
  const { path } = laboratory();
  const zablab = spawn(process.execPath, [binary, 'fuzz', '--exec', client('hangs'), ...LOSE], {
    cwd: path,
    stdio: 'ignore',
  });
  await expect.poll(() => childrenIn(path).length, { timeout: 60_000 }).toBe(3);
  zablab.kill('SIGINT');
  expect(await once(zablab, 'exit')).toEqual([130, null]);
  expect(childrenIn(path).filter(runs)).toEqual([]);
});
