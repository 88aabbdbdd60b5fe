/** `fuzz --exec` with Node's client. test/full/exec.test.ts has the slow cases and other languages. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRecorded } from '../../../clients/host/readRecorded.ts';
import { errorsIn } from '../../../search/exec/errorMessage.ts';
import { sitesOf } from '../../../search/exec/sites.ts';
import { client, laboratory, node } from '../../search/execHost.ts';

const EXAMPLE = 'docs/examples/exec/enqueue.js';

it('finds the lost reply of the example, and keeps a recording that explains it', async () => {
  const { found, zablab, path } = laboratory();
  const report = await found(node(EXAMPLE), '--faults', 'loseReply', '--workers', '5', '--junit', 'j.xml');
  const sentence = 'The reply to the 1st create of /jobs/job- was lost; the client created it again.';
  expect(report).toMatchObject({
    code: 1,
    ok: false,
    runs: 2,
    failures: [{ kind: 'wrongResult', sentence, reruns: { failed: 5, of: 5 } }],
    warnings: [{ kind: 'twice' }],
  });
  const { message, again, recording } = report.failures[0] ?? {};
  expect(message).toContain('the queue has 2 jobs');
  expect(again).toContain('--do "on 1st create under /jobs/job-: loseReply any"');
  expect((await zablab('explain', recording ?? '')).out.replaceAll(/\s+/g, ' ')).toMatch(
    /job-0000000000" of client 1 is committed as .* is lost.*job-0000000001/,
  );
  expect(readFileSync(join(path, 'j.xml'), 'utf8')).toMatch(
    new RegExp(`<failure message="Wrong result: .*2 jobs.*${sentence}`),
  );
}, 60_000);

it('the report and explain end with the owners and the watches, as they were before the client left', async () => {
  const { fuzz, zablab } = laboratory();
  const { out } = await fuzz(client('waitsForItself'), '--do', 'on create under /lock-: loseReply any');
  const end =
    'before the last clients left) client 1 owns /lock-0000000005, /lock-0000000006, /member-a and 4 more ' +
    'client 1 watches /lock-0000000005 (owned by client 1), the children of /';
  expect(out.replaceAll(/\s+/g, ' ')).toContain(`${end} faults`);
  const recording = /zablab explain (\S+)/.exec(out)?.[1] ?? '';
  const explained = (await zablab('explain', recording)).out.replaceAll(/\s+/g, ' ').trim();
  expect(explained.slice(-end.length)).toBe(end);
  expect(JSON.parse((await zablab('explain', recording, '--json')).out)).toMatchObject({
    atEnd: { holders: [{ client: 1, isConnected: true, ephemerals: { length: 7 }, watches: { length: 2 } }] },
  });
}, 60_000);

it("keeps a client's password out of its report and its recordings", async () => {
  const { found, path } = laboratory();
  const report = await found(client('logsIn'), '--faults', 'loseReply', '--workers', '2');
  const { recording } = report.failures[0] ?? {};
  const { recorded = [] } = readRecorded(readFileSync(join(path, recording ?? ''), 'utf8')).story;
  const sent = recorded
    .map((input) => ('bytes' in input ? Buffer.from(input.bytes, 'base64url') : ''))
    .join('');
  expect(sent).toContain('ann:');
  expect(sent + JSON.stringify(report)).not.toContain('hunter2');
}, 60_000);

describe('a write that loses a race only in the runs with faults', () => {
  it('loses the reply to its successful repetition', async () => {
    const sentence = 'The reply to the 1st successful set of /count was lost; the client wrote it again.';
    const faults = ['on 1st successful set under /count: loseReply any'];
    expect(
      await laboratory().found(client('losesRace'), '--faults', 'loseReply', '--workers', '5'),
    ).toMatchObject({
      code: 1,
      missedWrites: [],
      failures: [{ message: 'Error: counted twice', sentence, faults, reruns: { failed: 5 } }],
    });
  });

  it('is named if the fault cannot wait for a success', async () => {
    const { out } = await laboratory().fuzz(client('losesRace'), '--faults', 'commitLate', '--workers', '2');
    expect(out).toMatch(
      /With 1 fault, the targeted write[^]*\n {2}on 1st set under \/count: commitLate .*never successful/,
    );
  });
});

it('a write that was refused without faults is tried until it is refused again', async () => {
  expect(await laboratory().found(client('winsRace'), '--faults', 'loseReply')).toMatchObject({
    code: 1,
    runs: 3,
    failures: [{ message: 'Error: the loser takes itself for the winner' }],
  });
});

it('passes the corrected example', async () => {
  const report = await laboratory().found(
    node(EXAMPLE, 'fixed'),
    '--faults',
    'loseReply',
    '--client',
    '1',
    '--workers',
    '4',
  );
  expect(report).toMatchObject({ code: 0, ok: true, runs: 2, runsWithFaults: 2, warnings: [] });
}, 60_000);

it.each([
  ['exit 0', 3, 'did not connect'],
  [client('idle'), 3, 'made no request'],
  ['exit 4', 2, 'must pass without faults, but it ended with exit code 4'],
])('is not green for %s', async (command, code, text) => {
  const answer = await laboratory().fuzz(command);
  expect([answer.code, answer.out + answer.err]).toEqual([code, expect.stringContaining(text)]);
});

it.each([
  [['--faults', 'loseRepli'], 'did you mean "loseReply"'],
  [['--under', 'locks'], 'expected the path'],
  [['--client', '0'], '--client'],
  [['--do', 'on get: commitLate'], 'only a write'],
  [['--do', 'loseReply', '--runs', '2'], '--runs'],
  [['--shard', '1/2'], '--shard'],
])('refuses %s', async (options, text) => {
  expect(await laboratory().fuzz('exit 0', ...options)).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining(text) as string,
  });
});

it('plans the sweep of many requests without comparing each pair', () => {
  let looks = 0;
  const run = Array.from({ length: 1_000 }, (_, index) => {
    const request = { type: 'delete', path: `/a/${index % 500}` };
    const logged = {
      operation: 'delete',
      path: request.path,
      client: 1 + (index % 2),
      atUs: index,
      connected: 2,
      request,
      proposal: null,
    };
    return new Proxy(logged, { get: (own, key) => (looks++, own[key as keyof typeof own]) });
  }) as never;
  const sites = sitesOf(run, run, { under: [], clients: [] });
  expect(sites).toHaveLength(1_000);
  expect(sites.at(-1)?.trigger).toMatchObject({ nth: 2, under: '/a/499', by: null });
  expect(looks).toBeLessThan(100_000);
});

describe('the error in an output', () => {
  const traceback = (error: string) =>
    `Traceback (most recent call last):\n  File "a.py", line 1\n    assert a\n${error}\n`;
  const lost = traceback('kazoo.exceptions.ConnectionLoss');
  const java =
    'org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /a';
  it.each([
    [lost, 'kazoo.exceptions.ConnectionLoss', true],
    [`${lost}\nDuring handling:\n\n${traceback('AssertionError')}`, 'AssertionError: assert a', false],
    [
      traceback('AssertionError: twice after ConnectionLoss'),
      'AssertionError: twice after ConnectionLoss',
      false,
    ],
    [
      `Exception in thread Thread-1 (work):\n${lost}${traceback('AssertionError: 1')}`,
      'kazoo.exceptions.ConnectionLoss',
      true,
    ],
    [lost + traceback('subprocess.CalledProcessError: 1'), 'kazoo.exceptions.ConnectionLoss', true],
    [
      '___ a ___\nE   kazoo.exceptions.ConnectionLoss\n___ b ___\nE   assert 2 == 1\nE    + where\n',
      'assert 2 == 1',
      false,
    ],
    [
      `WARN\n${java}\n\tat A\nException in thread "main" java.lang.IllegalStateException: 2\n\tat B\n${java}\n`,
      'java.lang.IllegalStateException: 2',
      false,
    ],
    [
      `Exception in thread "main" java.lang.RuntimeException: x\r\n\tat A\r\nCaused by: ${java}\r\n`,
      `java.lang.RuntimeException: x (${java})`,
      true,
    ],
    [
      '1) t(T)\njava.lang.AssertionError: expected 1\n\tat T\n\nFAILURES!!!\n',
      'java.lang.AssertionError: expected 1',
      false,
    ],
    [
      '--- FAIL: TestA (0.1s)\n    a_test.go:9: zk: connection closed\nFAIL\nexit status 1\n',
      'zk: connection closed',
      true,
    ],
    ['panic: two holders\n\ngoroutine 1 [running]:\n', 'two holders', false],
    ["not ok 1 - a\n  ---\n  error: 'two holders'\n", 'two holders', false],
    [
      'Connection dropped: socket connection broken\n\u001B[31mcount is 2\u001B[0m\nclosed in 7 ms\n',
      'count is 2',
      false,
    ],
    [
      'a.js:1\n  throw e;\n  ^\nCONNECTION_LOSS: Exception\n    at f (a.js:1:2) {\n  code: -4\n}\n',
      'CONNECTION_LOSS: Exception',
      true,
    ],
    [
      'SESSION_EXPIRED: Exception\n    at f (a.js:1:2) {\n  code: -112\n}\n',
      'SESSION_EXPIRED: Exception',
      true,
    ],
    // The program has printed the error, and continued.
    [`${lost}the balance is 80\nConnection dropped: socket connection broken\n`, 'the balance is 80', false],
    [`${traceback('kazoo.exceptions.BadVersionError')}余额不对\n`, '余额不对', false],
    ['CONNECTION_LOSS: Exception\n    at f (a.js:1:2) {\n  code: -4\n}\nno leader\n', 'no leader', false],
    ["Exception {\n  code: -4,\n  name: 'CONNECTION_LOSS',\n  path: 1\n}\nno leader\n", 'no leader', false],
    // It has not.
    [
      `${lost}WARNING:kazoo.client:Session has expired\nclosed in 9 ms\nmake: *** [test] Error 1\n`,
      'kazoo.exceptions.ConnectionLoss',
      true,
    ],
    ['    Error: CONNECTION_LOSS\n      at f (a.js:1:2)\nTests: 1 failed\n', 'Error: CONNECTION_LOSS', true],
    ['', '', false],
  ])('%j', (output, message, isOfConnection) => {
    expect(errorsIn(output, 'closed in 3 ms\n')[0]).toMatchObject({ message, isOfConnection });
  });
});
