/** A few lines each: what is explained, what is routine, what is quoted as unknown, and what "healthy" needs. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { alarmTexts } from '../../../../apps/diagnose/logs/alarms/entry.ts';
import { routineMessages } from '../../../../apps/diagnose/logs/alarms/routine.ts';
import { messages } from '../../../../apps/diagnose/logs/messages.ts';
import { reportOf } from '../../../../apps/diagnose/logs/report.ts';
import { TEXT_MIN } from '../../../../apps/diagnose/logs/scanner.ts';
import { zablab } from '../../../cli/terminal.ts';
import { textOf, unpacked } from './corpus.ts';
import { timelineFrom } from './reading.ts';

const line = (time: string, level: string, message: string, ...below: string[]): string =>
  [`2024-05-06 ${time},000 [myid:1] - ${level}  [thread:Class@1] - ${message}`, ...below, ''].join('\n');
const report = (...lines: string[]) => reportOf(timelineFrom([['zk.log', lines.join('')]]));
const serves = line('09:00:00', 'INFO', 'Established session 0x1 with negotiated timeout 4000');

it('no text is too short for the search', () => {
  const texts = [...messages.map(({ text }) => text), ...alarmTexts, ...routineMessages];
  expect(texts.filter(({ length }) => length < TEXT_MIN)).toEqual([]);
});

it('a log writer that dies shows a closed connection, and only a later line shows that the server has served since', () => {
  const died = (time: string): string =>
    line(
      time,
      'ERROR',
      'Severe unrecoverable error, from thread : SyncThread:1',
      'java.lang.NullPointerException',
      '\tat org.apache.zookeeper.server.quorum.SendAckRequestProcessor.flush(SendAckRequestProcessor.java:67)',
    );
  const headline =
    'Server 1: its log writer died when it acknowledged on a closed connection (ZOOKEEPER-4409)';
  expect(report(died('08:59:59'), serves).verdict.en).toBe(`${headline}; it has served since`);
  expect(report(serves, died('09:00:01')).verdict.en).toBe(headline);
});

describe('beside a line that shows service', () => {
  it('routine warnings leave it healthy, as far as that one log goes', () => {
    const closed = line(
      '09:00:01',
      'WARN',
      'Unexpected exception',
      'EndOfStreamException: Unable to read additional data from client',
    );
    expect(report(serves, closed).verdict.en).toBe('Healthy, as far as these lines show: server 1 serves');
  });

  it.each([
    ['a pasted answer of srvr', 'This ZooKeeper instance is not currently serving requests\n', 'unknown'],
    [
      'a client that Netty refuses',
      line('09:00:05', 'INFO', 'Closing connection to /a because the server is not ready'),
      'unknown',
    ],
    [
      'the end of a thread in 3.4',
      line('09:00:05', 'INFO', 'Thread SyncThread:1 exits, error code 1'),
      'problem',
    ],
    [
      'many sessions that expire at once',
      line('09:00:05', 'INFO', 'Expiring session 0x1, timeout of 6000ms exceeded').repeat(30),
      'unknown',
    ],
  ])('%s is not healthy', (_, last, answer) => {
    expect(report(serves, last).answer).toBe(answer);
  });

  it.each([
    ['an unknown warning', line('09:00:01', 'WARN', 'The moon is late'), '"The moon is late"'],
    [
      'an unknown error, with its innermost exception',
      line(
        '09:00:01',
        'ERROR',
        'Oh no',
        'java.lang.RuntimeException: outer',
        '\tat a.B.c(B.java:1)',
        'Caused by: a.b.OddException: inner',
        '\t... 3 more',
      ),
      '"Oh no": "a.b.OddException: inner"',
    ],
    [
      'a routine message with an unknown exception',
      line('09:00:01', 'WARN', 'Close of session 0x1', 'java.lang.IllegalStateException: odd'),
      '"Close of session 0x1": "java.lang.IllegalStateException: odd"',
    ],
    [
      'a stack trace without its line',
      'java.lang.IllegalStateException: odd\n\tat a.B.c(B.java:1)\n',
      '"java.lang.IllegalStateException: odd"',
    ],
    [
      'JSON',
      `${JSON.stringify({ timestamp: '2024-05-06T09:00:01.000Z', level: 'error', message: 'Oh no', stack_trace: 'a.b.OuterException: x\n\tat a.B.c(B.java:1)\nCaused by: java.io.OddException: inner\n\tat a.B.d(B.java:2)\n' })}\n`,
      '"Oh no": "java.io.OddException: inner"',
    ],
    [
      'colours',
      '[2024-05-06 09:00:01,000] \u001b[31mERROR\u001b[0m Oh no (org.apache.zookeeper.A)\n',
      '"Oh no"',
    ],
    [
      'a password',
      line('09:00:01', 'ERROR', 'Bad option password="hunter2" here'),
      '"Bad option password=… here"',
    ],
    [
      'other secrets',
      line('09:00:01', 'ERROR', '{"password":"a b"} user_admin="c" jdbc://u:d@h'),
      '"{"password":…} user_admin=… jdbc://u:…@h"',
    ],
    [
      'a jump within an epoch',
      line('09:00:01', 'WARN', 'Got zxid 0x100000090 expected 0x100000020'),
      'expected 0x100000020"',
    ],
    ['a last line that no logger has written', 'Terminated\n', '"Terminated"'],
    ['letters beyond ASCII', line('09:00:01', 'ERROR', 'Größe'), '"Größe"'],
  ])('%s is quoted, and the answer is not known', (_name, text, quote) => {
    const { answer, unknown } = report(serves, text);
    expect(answer).toBe('unknown');
    expect(unknown.map(({ text: said, sources }) => [said.en.slice(-quote.length), sources])).toEqual([
      [quote, [{ file: 'zk.log', line: 2 }]],
    ]);
  });
});

it.each([
  ['java.io.IOException: No space left on device', /its disk is full/, /^Free space/],
  ['java.io.IOException: Unreasonable length = 2000000', /larger than jute.maxbuffer/, /same jute.maxbuffer/],
  [
    'java.io.IOException: The current epoch, 3, is older than the last zxid, 17179869185',
    /epoch files/,
    /move its version-2/,
  ],
  ['java.io.IOException: something new', /cannot load its data directory/, /before you delete/],
])('the exception decides the advice: %s', (exception, meaning, advice) => {
  const said = report(line('09:00:00', 'ERROR', 'Unable to load database on disk', exception));
  expect(said.verdict.en).toMatch(meaning);
  expect(said.advice[0]?.en).toMatch(advice);
});

it.each([
  ['Killed', 'it was killed (SIGKILL)'],
  ['bin/zkServer.sh: line 170: 4711 Killed    "$JAVA" -cp', 'it was killed (SIGKILL)'],
  ['# A fatal error has been detected by the Java Runtime Environment:', 'Java has crashed'],
  [
    'zookeeper.service: Main process exited, code=exited, status=143/n/a',
    'its process was stopped, or has ended',
  ],
])('a server whose log ends with "%s" has exited', (last, meaning) => {
  expect(report(serves, `${last}\n`).verdict.en).toBe(`Server 1 exited: ${meaning}`);
});

it('"Exiting normally" is an exit, and an error before it is the reason', () => {
  const exit = line('09:00:02', 'INFO', 'Exiting normally');
  const error = line(
    '09:00:01',
    'ERROR',
    'Severe unrecoverable error, from thread : SyncThread:0',
    'java.io.IOException: No space left on device',
  );
  expect([report(serves, exit).verdict.en, report(serves, error, exit).verdict.en]).toEqual([
    'Server 1 exited: its process was stopped, or has ended',
    'Server 1 exited: its disk is full',
  ]);
});

it('in a Compose log, an exit is that of its service', () => {
  const of = (service: string) => report(`zk-1  | ${serves}`, `${service} exited with code 137\n`);
  expect(of('zk-1').verdict.en).toBe('Server 1 exited: it was killed (SIGKILL)');
  expect(of('kafka-1').answer).toBe('unknown');
});

it('a server that grants no more sessions is not seen to serve', () => {
  const asks = line('09:10:00', 'INFO', 'Client attempting to establish new session at /10.0.0.5:4000');
  expect([report(serves, asks.repeat(4)).answer, report(serves, asks.repeat(4), serves).answer]).toEqual([
    'unknown',
    'healthy',
  ]);
});

it('servers that each run standalone are not an ensemble', () => {
  const text = textOf('broken/healthy-standalone/zk1.log');
  const { verdict } = reportOf(
    timelineFrom([
      ['a.log', text],
      ['b.log', text],
    ]),
  );
  expect(verdict.en).toMatch(/^These 2 servers are not an ensemble/);
});

it('a learner that times out while it joins is told about initLimit', () => {
  const frame = '\tat org.apache.zookeeper.server.quorum.Learner.registerWithLeader(Learner.java:1)';
  const { advice } = report(
    line(
      '09:00:00',
      'WARN',
      'Exception when following the leader',
      'java.net.SocketTimeoutException: Read timed out',
      frame,
    ),
  );
  expect(advice[0]?.en).toContain('raise initLimit');
});

it('the error of a script is not taken for a part of the warning above it', () => {
  const { troubles } = report(
    line('09:00:00', 'WARN', 'maxCnxns is not configured', 'mkdir: /data: Permission denied'),
  );
  expect(troubles).toMatchObject([
    {
      text: { en: expect.stringContaining('"mkdir: /data: Permission denied"') as unknown },
      sources: [{ line: 2 }],
    },
  ]);
});

it('an exit for an unknown reason is a problem, and comes before an outage', () => {
  const exit = line(
    '09:00:00',
    'ERROR',
    'Unexpected exception, exiting abnormally',
    'a.b.OddException: why',
  ).replace('2024-05-06 09:00:00', '2026-12-25 12:09:50');
  const logs = [1, 2, 3].map(
    (id) => [`zk${id}.log`, textOf(`incidents/leader-killed/zk${id}.log`) + (id === 1 ? exit : '')] as const,
  );
  expect(reportOf(timelineFrom(logs))).toMatchObject({
    answer: 'problem',
    verdict: { en: 'Server 1 exited with an error that zablab does not know' },
    outages: [{}],
  });
});

it('a pasted exit takes its reason from the next line', () => {
  expect(
    report('Unexpected exception, exiting abnormally\nMy id 6 not in the peer list\n').verdict.en,
  ).toContain('exited: its myid is not in its list');
});

it('a standalone server that reads its configuration twice was not restarted', () => {
  const { notes } = report(textOf('broken/healthy-standalone/zk1.log'));
  expect(notes.map(({ text }) => text.en).join()).not.toContain('restarted');
});

describe('a gap in a log is not an outage', () => {
  const vote = (time: string, from: number, leader: number, epoch: number) =>
    line(
      time,
      'INFO',
      `Notification: 1 (message format version), ${leader} (n.leader), 0x0 (n.zxid), 0x1 (n.round), LOOKING (n.state), ${from} (n.sid), 0x${epoch} (n.peerEpoch) LOOKING (my state)`,
    );
  const joins = (time: string, leader: number, epoch: number) => [
    line(time, 'INFO', `New election. My id =  1, proposed zxid=0x${epoch}0000000${epoch}`),
    vote(time, leader, leader, epoch),
    vote(time, 1, leader, epoch),
    line(time, 'INFO', 'FOLLOWING - LEADER ELECTION TOOK - 200'),
    line(time, 'INFO', 'Getting a diff from the leader 0x0'),
  ];
  const failover = [
    ...joins('09:00:00', 3, 0),
    line('09:00:05', 'WARN', 'Got zxid 0x100000001 expected 0x1'),
    line('10:00:00', 'WARN', 'Exception when following the leader', 'java.io.EOFException'),
    ...joins('10:00:01', 2, 1),
  ];

  it('an idle follower of 3.4 has served since its synchronisation', () => {
    const { verdict } = report(...failover, line('15:00:00', 'WARN', 'Got zxid 0x200000001 expected 0x1'));
    expect(verdict.en).toBe('1 outage: no write could succeed for 1.0 s');
  });

  it('a log that ends after the synchronisation does not show that there is no leader', () => {
    expect(report(...failover).verdict.en).not.toContain('no leader');
  });

  it('two elections, hours apart, are not one wait', () => {
    const timeout = (time: string) => line(time, 'INFO', 'Notification time out: 60000');
    const said = report(timeout('01:00:00'), timeout('09:00:00'), timeout('09:01:00'));
    expect(said.verdict.en).toBe('Server 1 looks for a leader, and too few votes arrive for 60.0 s');
  });

  it('long times are in hours', () => {
    const minutes = Array.from({ length: 121 }, (_, at) => new Date(at * 60_000).toISOString().slice(11, 19));
    expect(
      report(...minutes.map((time) => line(time, 'INFO', 'Notification time out: 60000'))).verdict.en,
    ).toMatch(/for 2\.0 h$/);
  });
});

describe('a leader', () => {
  const leads = line('09:00:00', 'INFO', 'Have quorum of supporters, sids: [1, 2]; zxid: 0x200000000');

  it('leads until its log writer dies', () => {
    const dies = line('09:05:00', 'ERROR', 'Severe unrecoverable error, from thread : SyncThread:1');
    expect(report(leads).leaders[0]?.text.en).toMatch(/ on$/);
    expect(report(leads, dies).leaders[0]?.text.en).toMatch(/ to 09:05:00/);
  });

  it('with the epoch of another is named', () => {
    const { answer, verdict } = reportOf(
      timelineFrom([
        ['1.log', leads + serves],
        ['3.log', (leads + serves).replaceAll('myid:1', 'myid:3')],
      ]),
    );
    expect(answer).toBe('unknown');
    expect(verdict.en).toContain('servers 1 and 3 have both led epoch 2');
  });
});

describe('zablab diagnose --strict', () => {
  const directory = unpacked('broken');
  afterAll(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'odd.log'), serves + line('09:00:01', 'ERROR', 'ZooKeeper: oh no'));
  writeFileSync(
    join(directory, 'console.txt'),
    'ZooKeeper JMX enabled by default\nStarting zookeeper ... FAILED TO START\n',
  );

  writeFileSync(
    join(directory, 'script'),
    'server.1=zk:2888:3888\nstart.sh: line 7: /opt/zookeeper/bin/x: No such file or directory\n',
  );

  it('refuses a log with its newest line first', async () => {
    const lines = textOf('broken/healthy-ensemble/zk1.log').trim().split('\n');
    writeFileSync(join(directory, 'reversed.log'), lines.toReversed().join('\n'));
    const { code, err } = await zablab(['diagnose', 'reversed.log'], { directory });
    expect([code, err]).toEqual([2, expect.stringContaining('newest line first')]);
  });

  it.each([
    ['script', 'problem', 1],
    ['healthy-standalone/zk1.log', 'healthy', 0],
    ['txnlog-crc/zk1.log', 'problem', 1],
    ['console.txt', 'problem', 1],
    ['odd.log', 'unknown', 3],
  ])('%s: %s', async (file, answer, code) => {
    const result = await zablab(['diagnose', file, '--strict', '--json'], { directory });
    expect([result.code, JSON.parse(result.out)]).toMatchObject([
      code,
      { answer, healthy: answer === 'healthy' },
    ]);
  });
});
