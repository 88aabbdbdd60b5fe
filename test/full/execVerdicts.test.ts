/** `fuzz --exec` in CI: known failures, outages, fixtures and reports. It needs the packages that exec.test.ts names. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { repository } from '../cli/host.ts';
import { client, laboratory, node } from '../search/execHost.ts';
import { curatorPrograms } from './curator.ts';

vi.setConfig({ testTimeout: 600_000 });

const LOSE = ['--faults', 'loseReply'];
const file = (name: string): string => join(repository, 'test/full/commands', name);
const missing = (text: string) => ({
  code: 3,
  verdict: 'noVerdict',
  checked: [
    {
      missed: expect.arrayContaining([
        expect.objectContaining({ sentence: expect.stringContaining(text) as string }),
      ]) as unknown,
    },
  ],
});

it('the printed entry accepts a failure with another seed and another fault, and is named once it is fixed', async () => {
  const { found, path } = laboratory();
  const enqueue = (...words: string[]) => node('docs/examples/exec/enqueue.js', ...words);
  const { toAccept } = await found(enqueue(), ...LOSE, '--workers', '5');
  writeFileSync(join(path, 'known.yaml'), toAccept.join('\n').replace('reason: ""', 'reason: no retry'));
  const accept = ['--accept', 'known.yaml', '--seed', '7', '--workers', '5'];
  expect(await found(enqueue(), ...LOSE, ...accept)).toMatchObject({
    code: 0,
    failures: [],
    known: [{ line: 3, runs: 1, reason: 'no retry' }],
    notOccurring: [],
  });
  expect(await found(enqueue(), '--faults', 'loseReply,commitLate', ...accept)).toMatchObject({
    code: 0,
    known: [{ line: 3, runs: 2 }],
  });
  expect(await found(enqueue('fixed'), ...LOSE, ...accept)).toMatchObject({
    code: 0,
    known: [],
    notOccurring: [{ line: 3 }],
  });
});

it('each failure has one entry, which accepts all its runs and can be added to a file with faults', async () => {
  const old =
    'accepted: 1\nfailures:\n  - { result: wrongResult, message: "*lost*", faults: "loseReply at create /a" }\n';
  const { found, path } = laboratory({ 'known.yaml': old });
  const options = ['--faults', 'loseReply,loseRequest', '--accept', 'known.yaml', '--workers', '2'];
  const first = await found(client('twoBugs'), ...options);
  expect(first).toMatchObject({ code: 1, known: [{ runs: 1 }], failures: [{ runs: 3 }, { runs: 2 }] });
  expect(first.toAccept.filter((line) => line.includes('message'))).toEqual([
    '    message: "Error: * is lost"',
    '    message: "Error: /c is late"',
  ]);
  writeFileSync(join(path, 'known.yaml'), old + first.toAccept.slice(0, 3).join('\n'));
  expect(await found(client('twoBugs'), ...options)).toMatchObject({
    known: [{ runs: 1 }, { runs: 4 }],
    failures: [{ message: 'Error: /c is late' }],
  });
});

it('the reports list the known failures, and count the runs of the search', async () => {
  const { found, zablab, path } = laboratory({
    'known.yaml':
      'accepted: 1\nfailures: [{ result: connectionError, message: "*", faults: "*", reason: no retry }]\n',
  });
  const files = ['--junit', 'j.xml', '--summary', 's.md', '--results', 'r.ndjson'];
  const { code, runs } = await found(client('plain'), ...LOSE, '--accept', 'known.yaml', ...files);
  expect([code, runs]).toEqual([0, 2]);
  for (const name of ['j.xml', 's.md'])
    expect(readFileSync(join(path, name), 'utf8')).toMatch(/Known failures.*\n+.*\(\*; 2 runs\): no retry/);
  expect(JSON.parse((await zablab('report', 'r.ndjson', '--json')).out)).toMatchObject({
    runs,
    known: [{ file: 'known.yaml', line: 2, runs: 2 }],
  });
  const { out } = await zablab('report', 'r.ndjson', ...files.slice(0, 4));
  for (const report of [
    out,
    ...['j.xml', 's.md', 'zablab-report.html'].map((name) => readFileSync(join(path, name), 'utf8')),
  ])
    expect(report).toMatch(/known\.yaml:2: .*no retry · 2 runs/);
});

it('a failure after an expiry counts with --strict, unless it is accepted', async () => {
  const { found, path } = laboratory();
  const options = ['--workers', '6', '--strict'];
  const { code, toAccept } = await found(client('registers'), ...options);
  expect([code, toAccept]).toEqual([1, expect.arrayContaining(['    after: "expire"'])]);
  writeFileSync(join(path, 'known.yaml'), toAccept.join('\n'));
  expect(await found(client('registers'), ...options, '--accept', 'known.yaml')).toMatchObject({ code: 0 });
});

it('fails for an assertion that does not reach the exit code', async () => {
  expect(await laboratory().found(client('swallows'), ...LOSE)).toMatchObject({
    code: 1,
    failures: [{ message: 'AssertionError: 2 jobs' }],
    warnings: [{ kind: 'twice' }],
  });
});

it('names a fault that needs more servers', async () => {
  const { checked } = await laboratory().found(client('plain'), '--servers', '1', '--faults', 'lostLeader');
  expect(checked[0]?.missed).toMatchObject([{ sentence: 'the fault lostLeader needs more than one server' }]);
});

it('check refuses a module with a story or with several invariants, unless a test imports it', async () => {
  const story = "{ zablab: 3, ensemble: { servers: 1 }, steps: [{ at: '0s', start: 'all' }] }";
  const { zablab } = laboratory({
    'list.mjs':
      "import { always } from 'zablab/test'; export default [{ story: 'one-write', claim: always(() => false) }];",
    'story.mjs': `export default ${story};`,
    'used.mjs': `export default ${story};`,
    'used.test.mjs': "import 'node:test';\nimport story from './used.mjs';\nconsole.log(story);",
  });
  const { checked } = JSON.parse((await zablab('check', '.', '--no-built-in', '--json')).out) as {
    checked: { verdict: string }[];
  };
  expect(checked.map(({ verdict }) => verdict)).toEqual(['invalid', 'invalid', 'skipped', 'skipped']);
});

const STORY = 'zablab: 3\nensemble: { servers: 3 }\nuntil: 900s\nsteps:\n  - { at: 0s, start: all }\n';
const BREAKS = 'breaks: [proposals are synced before their ACK]\n';

it.each([
  [['--do', '600s kill leader'], missing('kill: leader } never happened')],
  [['--do', 'loseReply', '--do', 'on delete: loseRequest'], missing('never fired')],
  [['--faults', 'loseReply,staleRead'], missing('the fault staleRead happened in no run')],
  [[...LOSE, '--under', '/a', '--under', '/b'], missing('--under /b matches no request')],
  [[...LOSE, 'late.yaml'], missing('kill: 1 } never happened')],
  [[...LOSE, 'breaks.yaml'], missing('synced before')],
  [[...LOSE, 'breaks.yaml', '--set', 'variants=ack-before-sync'], { code: 0 }],
  [[...LOSE, 'unmet.yaml'], { code: 1, failures: [{ kind: 'violation' }] }],
  [['--faults', 'lostLeader', 'met.yaml'], { code: 0, runsWithFaults: 1 }],
])('%j', async (options, expected) => {
  const { found } = laboratory({
    'late.yaml': `${STORY}  - { at: 600s, kill: 1 }\n`,
    'breaks.yaml': STORY + BREAKS,
    'unmet.yaml': `${STORY}expect:\n  - { leader: 1 }\n`,
    'met.yaml': `${STORY}expect:\n  - { leader: 3 }\n`,
  });
  expect(await found(client('persists'), ...options)).toMatchObject(expected);
});

it('a command whose every request is refused has no verdict, in each report', async () => {
  const { found, zablab, path } = laboratory();
  const files = ['--junit', 'j.xml', '--sarif', 's.sarif', '--summary', 's.md', '--results', 'r.ndjson'];
  const text = 'no request of a client succeeded (create /no/parent: NONODE)';
  expect(await found(client('refused'), ...LOSE, ...files)).toMatchObject(missing(text));
  for (const name of ['j.xml', 's.sarif', 's.md'])
    expect(readFileSync(join(path, name), 'utf8')).toContain(text);
  expect((await zablab('report', 'r.ndjson', '--strict')).code).toBe(3);
  await found(client('persists'), ...LOSE, '--results', 'sound.ndjson');
  expect((await zablab('report', 'sound.ndjson', '--strict')).code).toBe(0);
});

it.each(['tidies', 'findsItsOwn'])(
  'does not warn of a write that was applied twice if the client %s',
  async (name) => {
    const report = await laboratory().found(client(name), ...LOSE);
    expect(report).toMatchObject({ code: 0, runsWithFaults: 1, warnings: [] });
  },
);

it('the pytest fixture resets the ensemble and sends verbs, and the failure names its test', async () => {
  const command = `PYTHONPATH="${join(repository, 'fixtures/pytest')}" /usr/bin/python3 -B -m pytest -p no:cacheprovider -p zablab_fixture "${file('test_fixture.py')}"`;
  const { found, path } = laboratory();
  const report = await found(command, ...LOSE, '--workers', '2');
  expect(report).toMatchObject({
    code: 1,
    failures: [{ test: 'test_careless', message: 'kazoo.exceptions.NodeExistsError', runs: 1 }],
  });
  writeFileSync(join(path, 'known.yaml'), report.toAccept.join('\n'));
  expect(await found(command, ...LOSE, '--accept', 'known.yaml')).toMatchObject({ code: 0 });
});

it.each(['allDown', 'outage'])('%s is the fault that text calls allDown, and JSON outage', async (word) => {
  const entry = `  - { result: hang, after: ${word}, faults: [${word} at create /never] }`;
  const { found, path } = laboratory({ 'known.yaml': `accepted: 1\nfailures:\n${entry}\n` });
  const options = ['--faults', word, '--under', '/fixture', '--accept', 'known.yaml', '--junit', 'j.xml'];
  expect(await found(client('plain'), ...options)).toMatchObject({
    runsWithFaults: 1,
    notOccurring: [{ after: 'outage', faults: ['outage at create /never'] }],
  });
  expect(readFileSync(join(path, 'j.xml'), 'utf8')).toContain('(after allDown; allDown at create /never)');
});

describe("an outage with Curator's LeaderLatch", () => {
  const curator = curatorPrograms();
  const search = async (mode: string) => {
    const { found } = laboratory();
    const command = `${await curator('Latch')} ${mode}`;
    return await found(command, '--faults', 'outage', '--under', '/l', '--client', '2', '--workers', '5');
  };

  it('gives two leaders (CURATOR-696)', async () => {
    const again = expect.stringMatching(/--set maxSessionTimeout=4000 --do ".*: kill all for 6s"/) as string;
    expect(await search('')).toMatchObject({
      code: 1,
      failures: [{ message: 'java.lang.AssertionError: two leaders', again }],
    });
  });

  it('is no failure of a test that fences its leaders, and only assumes that its session lives', async () => {
    expect(await search('assumes')).toMatchObject({
      failures: [],
      afterExpiry: [{ message: 'java.lang.AssertionError: the znode is gone' }],
    });
  });
});

it('a violation of the servers has the report of other commands, with the mistake', async () => {
  const { zablab } = laboratory();
  const bug = ['--set', 'variants=ack-before-sync'];
  const { code, out } = await zablab('fuzz', '--exec', client('persists'), ...LOSE, ...bug);
  expect(code).toBe(1);
  expect(out).toMatch(/^cause +bug ack-before-sync[^]*The bug acts/m);
  expect(out).not.toContain('bytes:');
});
