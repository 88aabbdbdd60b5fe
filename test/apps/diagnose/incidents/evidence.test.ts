/** A statement about logs is of the server in its lines, and says no more than they do. */
import { expect, it } from 'vitest';
import { reportOf } from '../../../../apps/diagnose/logs/report.ts';
import { logsOf, timelineFrom } from './reading.ts';

const line = (time: string, id: number | '', message: string, level = 'INFO'): string =>
  `2024-05-06 09:${time} [myid:${id}] - ${level}  [thread:Class@1] - ${message}`;
const report = (...lines: string[]) => reportOf(timelineFrom([['zk.log', `${lines.join('\n')}\n`]]));
const said = (statements: ReturnType<typeof report>['leaders']) =>
  statements.map(({ text, sources }) => `${text.en} [${sources.map((source) => source.line).join()}]`);

const election = (time: string, id: number) =>
  line(time, id, `New election. My id = ${id}, proposed zxid=0x0`);
const vote = (time: string, id: number, from: number, leader: number, own = 'LOOKING') =>
  line(
    time,
    id,
    `Notification: my state:${own}; n.sid:${from}, n.state:LOOKING, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0`,
  );
const started = (id: number) => line('00:00,000', id, 'Reading configuration from: zoo.cfg');
const timeout = (time: string, id: number, ms: number) => line(time, id, `Notification time out: ${ms}`);
const stepsDown = (time: string, id: number) => [
  line(time, id, 'Shutdown called'),
  'java.lang.Exception: shutdown Leader! reason: Not sufficient followers synced, only synced with sids: [ [3] ]',
];

it('an exception has the id and the time of its message, whatever that is', () => {
  const { leaders, verdict } = report(...stepsDown('10:01,300', 3), timeout('12:05,000', 2, 60_000));
  expect(said(leaders)).toEqual(['server 3 led from before 09:10:01.3 to 09:10:01.3 [2]']);
  expect(verdict.en).toBe('Server 2 looks for a leader, and too few votes arrive');
});

it('a step-down and a later timeout show neither a partition nor the time between them', () => {
  const { troubles } = report(...stepsDown('10:01,300', 3), timeout('12:05,000', 3, 60_000));
  expect(said(troubles)).toEqual(['server 3 looks for a leader, and too few votes arrive [3]']);
});

const leads = (time: string, id: number, epoch: number) =>
  line(
    time,
    id,
    `Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x${epoch}00000000`,
  );
const session = (time: string, id: number, tracker = 'Leader') =>
  `2024-05-06 09:${time} [myid:${id}] - INFO  [thread:${tracker}SessionTracker@1] - Committing global session 0x1`;
const ofFiles = (...files: string[][]) =>
  reportOf(timelineFrom(files.map((lines, at) => [`${at}.log`, `${lines.join('\n')}\n`])));

it('the late step-down of an old leader does not end the term of the new one', () => {
  const { leaders } = ofFiles([leads('10:00,000', 2, 2)], stepsDown('10:03,000', 3));
  expect(said(leaders)).toContain('server 2 led epoch 2 from 09:10:00.0 on [1]');
});

const drops = (time: string, why: string) => [
  line(time, 3, 'Unexpected exception causing shutdown while sock still open', 'ERROR'),
  why,
];
const follows = (id: number) => [
  line('09:59,900', id, 'FOLLOWING'),
  line('10:00,010', id, 'Peer state changed: following - broadcast'),
];
const CLOSED = 'java.io.EOFException';

it.each([
  ['both close', CLOSED, [1, 2], [], ['at least 3.0 s, from 09:10:20.0 on']],
  ['one falls silent', 'java.net.SocketTimeoutException: Read timed out', [1, 2], [], []],
  ['their logs are missing', CLOSED, [], [], []],
  ['they answer', CLOSED, [1, 2], [1, 2], []],
])('a leader loses its followers for good, and %s', (_, why, logs, voters, expected) => {
  const leader = [
    leads('10:00,000', 3, 1),
    ...drops('10:10,000', CLOSED),
    ...drops('10:20,000', why),
    ...stepsDown('10:21,600', 3),
    election('10:21,600', 3),
    ...voters.map((from) => vote('10:21,700', 3, from, 3)),
    timeout('10:21,800', 3, 400),
    timeout('10:22,200', 3, 800),
    timeout('10:23,000', 3, 1_600),
  ];
  const { outages } = ofFiles(leader, ...logs.map(follows));
  expect(outages.map(({ text }) => text.en)).toEqual(expected);
});

it.each([
  ['[[3, 4, 5]]', /^The lists of servers differ: 1 and 3 have both led epoch 1, .* \(1, 2; 3, 4, 5\)$/],
  ['[ 3,4,5 ]', /^The lists of servers differ/],
  ['[[2, 3]]', /^Not known: servers 1 and 3 have both led epoch 1/],
])('two leaders of one epoch, of [1, 2] and of %s', (quorum, verdict) => {
  const second = leads('10:01,000', 3, 1).replace('[[1, 2]]', quorum);
  expect(ofFiles([leads('10:00,000', 1, 1)], [second]).verdict.en).toMatch(verdict);
});

it('a later leader only bounds a term, and a rival in the same epoch does not', () => {
  const firstOf = (epoch: number) =>
    ofFiles([leads('10:00,000', 1, 1)], [leads('10:09,000', 3, epoch)]).leaders[0];
  expect(firstOf(1)?.text.en).toBe('server 1 led epoch 1 from 09:10:00.0 on');
  expect(firstOf(2)).toMatchObject({
    text: { en: 'server 1 led epoch 1 from 09:10:00.0 to 09:10:09.0 at the latest' },
    basis: 'inferred',
  });
});

it.each([
  [1, 'healthy', 'on [2]'],
  [2, 'unknown', 'to 09:10:09.0 at the latest [2,3]'],
])('a zxid of epoch %i after the leader of epoch 1', (epoch, answer, end) => {
  const written = line('10:09,000', 3, `Creating new log file: log.${epoch}00000001`);
  const found = report(started(3), leads('10:00,000', 3, 1), written);
  expect([found.answer, ...said(found.leaders)]).toEqual([
    answer,
    `server 3 led epoch 1 from 09:10:00.0 ${end}`,
  ]);
});

it.each([
  ['Learner', 'healthy'],
  ['Leader', 'unknown'],
])('sessions of a leader, and of a %s beside it', (tracker, answer) => {
  expect(ofFiles([session('10:00,000', 1)], [session('10:00,500', 3, tracker)]).answer).toBe(answer);
});

it('where servers alternate, a line without an id is of none of them', () => {
  const { unknown } = report(
    ...[1, 2, 1, 2, 1].map((id) => election('00:00,000', id)),
    line('00:00,100', '', 'Oh no: No space left on device', 'ERROR'),
  );
  expect(unknown.slice(-1).map(({ text }) => text.en.slice(0, 42))).toEqual([
    'the server of zk.log (?): its disk is full',
  ]);
});

it('a vote is an answer in any state of its receiver', () => {
  const dials = (time: string) =>
    line(time, 1, 'Have smaller server identifier, so dropping the connection: (myId:1 --> sid:2)');
  const { answer, notes } = report(
    started(1),
    election('00:00,000', 1),
    dials('00:00,800'),
    dials('00:01,000'),
    line('00:01,200', 1, 'FOLLOWING'),
    vote('00:01,300', 1, 2, 3, 'FOLLOWING'),
    line('00:01,500', 1, 'FOLLOWING - LEADER ELECTION TOOK - 1500 MS'),
    line('00:02,000', 1, 'Peer state changed: following - broadcast'),
  );
  expect([answer, said(notes)]).toEqual(['healthy', ['server 1 serves [8]']]);
});

it('a warning that one voter gets, too, does not count two', () => {
  const { notes } = report(line('00:00,000', 1, 'No server failure will be tolerated.', 'WARN'));
  expect(notes[0]?.text.en).toContain('its list has at most two voters');
});

it('a connection to its own id is the finding', () => {
  const { verdict } = report(line('00:00,000', 2, 'Connection broken for id 2, my id = 2', 'WARN'));
  expect(verdict.en).toMatch(/^Server 2 has an election connection to its own id/);
});

it('a log that ends with LEADING has that election, and what to fetch', () => {
  const { verdict, elections, advice } = report(
    line('00:00,000', 2, 'Exception when following the leader', 'WARN'),
    'java.io.EOFException',
    election('00:00,100', 2),
    line('00:00,400', 2, 'LEADING'),
  );
  expect(verdict.en).toBe('When its log ends, server 2 has just been elected, and is not yet seen to serve');
  expect(said(elections)[0]).toMatch(/it is elected at 09:00:00\.4, .* \[1,4\]$/);
  expect(advice[0]?.en).toMatch(/^Fetch the lines after LEADING/);
});

it.each([
  ['all three', [1, 2, 3], 'server 2 led'],
  ['two, of which the third may have beaten', [1, 2], 'an unnamed server led'],
])('votes name a leader if they exclude another: those of %s', (_, voters, leader) => {
  const { leaders } = report(
    election('00:00,000', 1),
    ...voters.map((from) => vote('00:00,100', 1, from, 2)),
    line('00:00,300', 1, 'FOLLOWING'),
    line('00:00,500', 1, 'Peer state changed: following - broadcast'),
  );
  expect(leaders.map(({ text }) => text.en)).toEqual([`${leader} from 09:00:00.5 on`]);
});

it('an outage ends where the lines that show it end, and cites both ends', () => {
  const waits = (id: number) => [
    election('00:00,000', id),
    ...[1_600, 3_200, 6_400, 12_800].map((ms) =>
      timeout(`00:${(ms / 1_000).toFixed(3).replace('.', ',').padStart(6, '0')}`, id, ms),
    ),
    timeout('30:00,000', id, 60_000),
  ];
  expect(said(report(...waits(1), ...waits(2)).outages)).toEqual([
    'at least 12.8 s, from 09:00:00.0 on; no line shows its end, before any leader that these lines show [1,5,7,11]',
  ]);
});

const afterStart = (...ids: number[]) =>
  reportOf(timelineFrom(logsOf('empty-and-lagging/start0', 'disks').filter((_, at) => ids.includes(at + 1))));

it.each([[[1, 2, 3]], [[1]], [[1, 3]]])(
  'logs %j show a loss, although none shows what the empty server had',
  (ids) => {
    expect(afterStart(...ids).verdict.en).toBe(
      'Data are lost: server 2 started empty and helped to elect 1, which was at 1.2. 5 transactions, up to 1.7, are gone, and may have been answered',
    );
  },
);

it('a truncation that no line explains is not healthy', () => {
  expect(afterStart(3).verdict.en).toBe(
    'Not known: server 3 discarded transactions that its leader lacks (TRUNC)',
  );
});

it.each([
  [
    'it is elected',
    [line('09:54,000', 3, 'LEADING - LEADER ELECTION TOOK - 5 MS'), leads('10:00,000', 3, 1)],
  ],
  ['it follows', follows(3)],
  ['it votes', [election('09:59,000', 3), ...follows(3)]],
])('a log that begins where %s is healthy only after a start', (_, lines) => {
  expect(report(...lines).verdict.en).toBe(
    'Not known: no line shows why, or since when, server 3 had no leader',
  );
  expect(report(started(3), ...lines).answer).toBe('healthy');
});

it('one log excludes no outage, and a refusal does not show that a server was down', () => {
  const { verdict, advice } = reportOf(timelineFrom(logsOf('election-port-blocked').slice(0, 1)));
  expect(verdict.en).toBe('These logs show an election, and neither show nor exclude an outage');
  expect(advice[0]?.en).toMatch(/^Check whether those servers ran at that time, and whether a firewall/);
});

it('a failed dial is over when its peer gets a transaction', () => {
  const dial = [
    line('10:00,000', 2, 'Cannot open channel to 1 at election address zk1/10.0.0.1:3888', 'WARN'),
  ];
  const withProposal = (time: string) =>
    said(ofFiles([line(time, 1, 'Got zxid 0x100000001 expected 0x1', 'WARN')], dial).unknown);
  const failed = 'server 2 cannot connect to the election port of 1 [1]';
  expect(withProposal('10:01,000')).not.toContain(failed);
  expect(withProposal('09:01,000')).toContain(failed);
});

it('a failed check of digests is no reason to restart a server while another is missing', () => {
  const { advice } = report(
    line('10:00,000', 2, 'Connection broken for id 1, my id = 2', 'WARN'),
    line('10:09,000', 2, 'First digest mismatch on txn: 1,28,4294967369,1798202594388,5', 'ERROR'),
    ", '/,#78,63",
  );
  expect(advice.map(({ en }) => en).join()).toContain('Restart no server for a failed check of digests now');
});
