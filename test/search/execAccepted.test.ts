/** The file of `--accept`, and the verdict of `fuzz --exec`. test/full/execVerdicts.test.ts has whole searches. */
import { describe, expect, it } from 'vitest';
import { accepts, entryFor, entryLines, type Signature } from '../../search/exec/accepted.ts';
import { errorsIn, strayErrorsIn } from '../../search/exec/errorMessage.ts';
import { client, laboratory } from './execHost.ts';

const seen = (message: string, ...faults: string[]): Signature => ({
  result: 'wrongResult',
  test: null,
  message,
  causes: [],
  faults,
});
const LATE = 'commitLate at create /lock/*';

describe('the entry of a failure', () => {
  it.each([
    [['no node /lock/_c_ac7d8eaa-7d51-4437-b586-d44e69a375cb-lock-0000000007'], 'no node *'],
    [
      ['session 0x2a2b106f12d0000 at 127.0.0.1:40375 after 1.5 s or 30 ms'],
      'session * at *:* after * s or * ms',
    ],
    [['job a1b2c3d4 of T@1f2e3 at 2026-01-02 03:04:05'], 'job * of T@* at * *'],
    [['/home/a/project/t.py has 2 jobs in /jobs'], '* has 2 jobs in /jobs'],
    [['3 of /xkq are [a, b]', '7 of /zzp are [a, b]'], '* of * are [a, b]'],
    [['Error [E_A]: are [a]', 'Error [E_A]: are [[b], [c]]'], 'Error [E_A]: are *'],
    [[`${'word '.repeat(30)}one`, `${'word '.repeat(30)}two`], `${'word '.repeat(30)}…`],
    [['word '.repeat(99)], `${'word '.repeat(40)}…`],
  ])('leaves open what varies in %j', ([first = '', ...others], message) => {
    const runs = [seen(first, LATE), ...others.map((other) => seen(other, 'loseReply at get /a'))] as const;
    const entry = entryFor(runs, ['/home/a/project']);
    expect(entry).toEqual({ result: 'wrongResult', test: null, message, faults: [] });
    expect(runs.filter((run) => !accepts(entry, run))).toEqual([]);
  });

  const run = { ...seen('client 1 has 2 jobs', LATE), test: 'test_a' };
  it.each([
    [true, { faults: ['disconnect at get /a'] }],
    [true, { message: 'client 9 has 2 jobs' }],
    [false, { message: 'client 1 has 0 jobs' }],
    [false, { message: 'client 1 is gone and client 2 has 2 jobs' }],
    [false, { message: 'client 1 has 2 jobs, and 1 is lost' }],
    [false, { causes: ['expire'] }],
    [false, { test: 'test_b' }],
    [false, { result: 'connectionError' as const }],
  ])('accepts (%s) %j', (isAccepted, other) => {
    const entry = entryFor([run, { ...run, message: 'client 2 has 2 jobs' }], []);
    expect(accepts(entry, { ...run, ...other })).toBe(isAccepted);
  });

  it('names the last fault of a hang, and accepts a combination with it', () => {
    const hang = (...causes: string[]): Signature => ({ ...seen(''), result: 'hang', causes });
    const entry = entryFor([hang('get', 'create')], []);
    expect(entryLines(entry)).toEqual(['  - result: hang', '    after: "create"', '    reason: ""']);
    const runs = [
      hang('create'),
      hang('create', 'set'),
      hang('get'),
      hang('commitLate at create'),
      hang('expire'),
    ];
    expect(runs.map((one) => accepts(entry, one))).toEqual([true, true, false, false, false]);
  });
});

describe('an entry with faults', () => {
  const entry = { ...seen('the queue has 2 jobs', LATE), test: 'test_a' };
  const known = { ...entry, faults: ['commitLate at create /lock/x'] };
  it.each([
    [true, {}],
    [true, { causes: ['expire'] }],
    [true, { faults: ['disconnect at get /a', ...known.faults] }],
    [false, { message: 'the queue has 0 jobs' }],
    [false, { message: 'the queue has 2 jobs, and 1 is lost' }],
    [false, { test: 'test_b' }],
    [false, { result: 'connectionError' as const }],
    [false, { faults: ['loseReply at create /lock/x'] }],
    [false, { faults: ['commitLate at create /locks'] }],
  ])('accepts (%s) %j', (isAccepted, other) => {
    expect(accepts(entry, { ...known, ...other })).toBe(isAccepted);
  });

  it('is quoted', () => {
    expect(entryLines(seen('a: "b"\u001B[0m\u009B # ##[x]', LATE))[1]).toBe(
      String.raw`    message: "a: \"b\"\u001b[0m\u009b # \u0023#[x]"`,
    );
  });
});

it.each([
  '___ a ___\nE   assert 1\n___ b ___\nE   assert 2\n',
  '--- FAIL: a (0.1s)\n    a_test.go:9: x\n--- FAIL: b (0.1s)\n    a_test.go:9: y\n',
  '1) a(T)\njava.lang.AssertionError: x\n2) b(T)\njava.lang.AssertionError: y\n',
  "    MethodSource [className = 'T', methodName = 'a']\n    => a.B: x\n    MethodSource [methodName = 'b']\n    => a.B: y\n",
  "not ok 1 - a\n  error: 'x'\nnot ok 2 - b\n  error: 'y'\n",
])('a known failure cannot hide that of another test in %j', (output) => {
  expect(errorsIn(output, '').map(({ test }) => test)).toEqual(['a', 'b']);
});

const raised = (error: string): string =>
  `Traceback (most recent call last):\n  File "a.py", line 1\n${error}\n`;
const [KNOWN, NEW] = ['AssertionError: known', 'AssertionError: new'];
it.each([
  [raised(NEW) + raised(KNOWN), [KNOWN, NEW]],
  [raised('KeyError: 1') + raised(KNOWN), [KNOWN, 'KeyError: 1']],
  [`Exception in thread Thread-1:\n${raised(KNOWN)}${raised(NEW)}`, [KNOWN, NEW]],
  [`${NEW}\n    at a.js:1:2\n${KNOWN}\n    at a.js:2:2\n`, [KNOWN, NEW]],
  [`___ a ___\nE   ${NEW}\n\nE   ${KNOWN}\n`, [KNOWN, NEW]],
  [raised('kazoo.exceptions.NoNodeError') + raised('ValueError: usual') + raised(KNOWN), [KNOWN]],
])('a known failure cannot hide another of the same program in %j', (output, messages) => {
  expect(errorsIn(output, raised('ValueError: usual')).map(({ message }) => message)).toEqual(messages);
});

const LOSS = 'kazoo.exceptions.ConnectionLoss';
it.each([
  [`Exception in thread Thread-1 (w):\n${raised(LOSS)}`, [LOSS]],
  [`Exception in worker queue thread\n${raised('KeyError: 1')}`, ['KeyError: 1']],
  [`  t.py:1: Warning: Exception in thread T\n  \n${raised(NEW).replaceAll(/^/gm, '  ')}`, [NEW]],
  ['Exception in thread "t" a.Wrong: x\n\tat T.run(T.java:1)\n', ['a.Wrong: x']],
  [
    'Error while calling watcher\njava.lang.AssertionError\n\tat T.run(T.java:1)\n',
    ['java.lang.AssertionError'],
  ],
  [`${NEW}\n\n1 !== 2\n\n    at a.js:1:2\n`, [NEW]],
  [`Retrying\n${raised(LOSS)}${raised('ValueError: usual 2')}assert mode is on\n`, []],
])('a command that passes has printed errors in %j', (output, messages) => {
  expect(strayErrorsIn(output, [raised('ValueError: usual 1')]).map(({ message }) => message)).toEqual(
    messages,
  );
});

const ENTRY = 'accepted: 1\nfailures:\n  - result: hang\n';
const WRONG_RESULT = ENTRY.replace('hang', 'wrongResult');
const REFUSED = [
  '',
  'accepted: 2\n',
  'accepted: 1\nfailures: [',
  'accepted: 1\nfailures: x\n',
  'accepted: 1\nfailures: [x]\n',
  ENTRY,
  ENTRY.replace('hang', 'hung'),
  `${ENTRY}    message: x\n`,
  `${ENTRY}    after: craete\n`,
  `${ENTRY}    fault: x\n`,
  `${ENTRY}    faults: [loseRepy at create /a]\n`,
  `${ENTRY}    faults: ["* at craete *"]\n`,
  `${ENTRY}    faults: ["lose*", "1s kill 2", "on create: kill 2", "kill 2", "kil 2"]\n`,
  `${ENTRY}    faults: []\n`,
  `${ENTRY}    faults: ""\n`,
  `${WRONG_RESULT}    message: x\n    after: create\n`,
  `${WRONG_RESULT}    message: [a]\n`,
  `${WRONG_RESULT}    faults: x\n`,
  'zablab: 3\nensemble: { servers: 3 }\n',
];

it('refuses a wrong list', async () => {
  const transcript: string[] = [];
  for (const text of REFUSED) {
    const answer = await laboratory({ 'known.yaml': text }).fuzz('exit 0', '--accept', 'known.yaml');
    expect(answer, text).toMatchObject({ code: 2, out: '' });
    transcript.push(`${text.trimEnd()}\n----\n${answer.err}`);
  }
  await expect(transcript.join('\n')).toMatchFileSnapshot('../transcripts/refusedAcceptedFailures.txt');
});

it('check skips the list in a folder', async () => {
  const { zablab } = laboratory({
    'known.yaml': 'accepted: 1\nfailures: []\n',
    'story.yaml': 'zablab: 3\nensemble: { servers: 1 }\nsteps: [{ at: 0s, start: all }]\n',
  });
  const { out } = await zablab('check', '.', '--no-built-in', '--json');
  expect(JSON.parse(out)).toMatchObject({ ok: true, wrong: 0, passed: 1 });
});

it('report repeats an unmet expectation by its search', async () => {
  const { zablab } = laboratory({
    'story.yaml':
      'zablab: 3\nensemble: { servers: 3 }\nuntil: 1s\nsteps: [{ at: 0s, start: all }]\nexpect: [{ leader: 1 }]\n',
  });
  await zablab('fuzz', 'story.yaml', '--runs', '1', '--workers', '1', '--results', 'r.ndjson');
  expect((await zablab('report', 'r.ndjson', '--strict')).out).toMatch(
    /place +story.yaml:5:10\n\nrepeat +zablab fuzz story.yaml --seed 1\n/,
  );
});

it('an unmet expectation under --exec has its place, also in the report, and nothing to explain', async () => {
  const { zablab } = laboratory({
    'story.yaml':
      'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }]\nexpect: [{ leader: 1 }]\n',
  });
  const search = await zablab('fuzz', 'story.yaml', '--exec', client('plain'), '--results', 'r.ndjson');
  for (const { code, out } of [search, await zablab('report', 'r.ndjson', '--strict')]) {
    expect([code, out]).toEqual([1, expect.stringMatching(/place +story.yaml:4:10\n/)]);
    expect(out).not.toContain('zablab explain');
  }
});

it('a property that is violated without faults fails the search, and its report', async () => {
  const { found, zablab } = laboratory();
  const bug = ['--set', 'variants=ack-before-sync'];
  const report = await found(client('plain'), ...bug, '--results', 'r.ndjson');
  expect(report).toMatchObject({ code: 1, verdict: 'failed', failures: [{ kind: 'violation', faults: [] }] });
  const { code, out } = await zablab('report', 'r.ndjson', '--strict');
  expect([code, out]).toEqual([1, expect.stringContaining(report.failures[0]?.again ?? '?')]);
  expect(out).not.toContain('--only');
});

it.each(['allDown', 'outage'])('--faults takes %s, and lists that fault as allDown', async (word) => {
  const { code, err } = await laboratory().fuzz('exit 0', '--faults', `${word},nonsense`);
  expect(code).toBe(2);
  expect(err).toMatch(/unknown fault "nonsense" \(known: .*expire, allDown/);
});

it('the entry for a failure after all servers were down says allDown', () => {
  const entry = entryFor([{ ...seen('gone'), causes: ['outage'] }], []);
  expect(entryLines(entry)).toContain('    after: "allDown"');
});
