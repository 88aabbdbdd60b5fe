/**
 * Valid files of each kind are changed at random. A command then gives a result, or one line and exit code 2.
 * ZABLAB_DAMAGED sets the number of cases of each sample.
 */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { FileKind } from '../../../scenarios/story/syntax/fileKinds.ts';
import { folderWith, repository } from '../../cli/terminal.ts';
import { isFull } from '../../support/amount.ts';
import { seed } from '../../support/propertySeed.ts';
import { captures } from '../../tools/captures/terminal.ts';
import { zablab } from '../cli/withCode.ts';
import { damaged, type Form } from './mutations.ts';

const CASES = Number(process.env['ZABLAB_DAMAGED'] ?? (isFull ? 150 : 10));
const PAGE = 'http://127.0.0.1:4173/';
const folder = folderWith({});
function type(line: string) {
  const words = line.split(' ');
  const terminal = { directory: folder.path, env: { ZABLAB_PAGE: PAGE, ZABLAB_DEBUG: '1' } };
  return words[0] === 'captures' ? captures(words.slice(1), terminal) : zablab(words, terminal);
}
const inFolder = (name: string): string => join(folder.path, name);

beforeAll(() => {
  for (const commit of ['fc6fb4f3', '067cc6e4'])
    cpSync(join(repository, 'test/compat/golden', commit, 'files'), folder.path, { recursive: true });
});
afterAll(() => folder.remove());

interface Sample {
  readonly form: Form;
  readonly content: () => Buffer | Promise<Buffer>;
  /** The cases take them in turn. */
  readonly lines: readonly string[];
  readonly isSlow?: true;
}

const sample = (form: Form, content: Sample['content'], ...lines: string[]): Sample => ({
  form,
  content,
  lines,
});
/** It gets a fifth of the cases. */
const slow = (one: Sample): Sample => ({ ...one, isSlow: true });
const text = (content: string) => () => Buffer.from(content);
const stored = (name: string) => (): Buffer => {
  const bytes = readFileSync(inFolder(name));
  return name.endsWith('.gz') ? gunzipSync(bytes) : bytes;
};
const writtenBy = (line: string) => async (): Promise<Buffer> => {
  rmSync(inFolder('new'), { force: true });
  await type(line.replace('FILE', 'new'));
  return stored('new')();
};

/** Two tests change the results of one search. */
let failedSearch: Promise<Buffer> | undefined;
const resultsOfBug = (): Promise<Buffer> =>
  (failedSearch ??= writtenBy(
    'fuzz --bug half-is-a-quorum --servers 4 --runs 12 --workers 1 --results FILE',
  )());

const REPORT = 'report FILE --out page.html --junit page.xml --summary page.md';
const REPORTS = [REPORT, `${REPORT} --lang zh-CN`, `${REPORT} --json`];
const CAMPAIGN = 'fuzz --profile elections --servers 3 --runs 2 --workers 1 --results FILE';
const EXPLORE = 'explore one-write --bound writes=1 --states 40 --save FILE';
const LOG = [
  'INFO  [QuorumPeer[myid=1]:QuorumPeer@1] - LOOKING',
  'INFO  [QuorumPeer[myid=1]:FastLeaderElection@1] - New election. My id = 1, proposed zxid=0x100000002',
  'WARN  [QuorumPeer[myid=1]:QuorumCnxManager@1] - Cannot open channel to 2 at election address zk2/10.0.0.2:3888',
  'INFO  [QuorumPeer[myid=1]:QuorumPeer@1] - FOLLOWING',
  'INFO  [QuorumPeer[myid=1]:Follower@1] - FOLLOWING - LEADER ELECTION TOOK - 210 MS',
  'INFO  [QuorumPeer[myid=1]:Learner@1] - Getting a diff from the leader 0x100000002',
].map((line, second) => `2026-01-01 12:00:0${second},000 [myid:1] - ${line}\n`);

const samples: Readonly<Record<FileKind, readonly Sample[]>> = {
  story: [
    slow(sample('yaml', stored('everything.yaml'), 'run FILE --until 3s', 'view FILE')),
    sample('yaml', stored('sessions.yaml'), 'run FILE --until 5s', 'view FILE'),
    slow(
      sample(
        'yaml',
        stored('pair.yaml'),
        'check FILE --no-built-in',
        'explore FILE --bound writes=1 --states 5',
        'shell --story FILE ls /',
      ),
    ),
    sample('text', () => gzipSync(stored('pair.yaml')()), 'run FILE'),
  ],
  configuration: [slow(sample('text', stored('zoo.cfg'), 'diagnose FILE --until 2s'))],
  log: [sample('text', text(LOG.join('')), 'diagnose FILE', 'view FILE')],
  homework: [
    sample(
      'text',
      text('Ada,https://example.org/#homework=1&student=Ada&leader=2&rung=zxid\n'),
      'check FILE --no-built-in',
    ),
  ],
  capsule: [
    sample('json', stored('split.zsim'), 'replay FILE', 'run FILE', 'view FILE', 'explain FILE'),
    slow(sample('json', stored('split.zsim'), 'check FILE --no-built-in')),
    sample('json', stored('invariant.zsim'), 'replay FILE', 'view FILE'),
  ],
  trace: [
    sample(
      'lines',
      writtenBy('run pair.yaml --until 300ms --trace FILE'),
      'diff FILE pair.yaml',
      'diff FILE new',
      'view FILE',
    ),
  ],
  program: [
    slow(
      sample('text', text('export default async (client) => { await client.connect(); };\n'), 'run FILE.mjs'),
    ),
  ],
  recording: [
    sample('lines', stored('shell.ndjson'), 'run FILE', 'view FILE'),
    sample('lines', writtenBy('shell --record FILE addauth digest ann:secret'), 'run FILE'),
  ],
  realRecording: [
    sample('lines', stored('answers.ndjson.gz'), 'captures FILE'),
    slow(sample('lines', stored('recorded.ndjson'), 'captures FILE')),
  ],
  history: [
    sample('lines', stored('history-2.ndjson'), 'check-history FILE'),
    sample('lines', stored('history-3.ndjson'), 'check-history FILE'),
    sample('lines', stored('stale.ndjson'), 'check-history FILE'),
    sample('text', stored('jepsen.edn'), 'check-history FILE'),
  ],
  results: [
    sample('lines', stored('failed.ndjson'), ...REPORTS),
    sample('lines', stored('lock-results.ndjson'), ...REPORTS),
    sample('lines', resultsOfBug, ...REPORTS),
    sample('lines', writtenBy('fuzz --find split-brain --runs 4 --workers 1 --results FILE'), ...REPORTS),
    slow(sample('lines', writtenBy(CAMPAIGN), CAMPAIGN, REPORT)),
  ],
  search: [
    sample('text', writtenBy('explore one-write --bound writes=1 --states 20 --save FILE'), EXPLORE),
    // Without a checksum.
    sample('v8', stored('search.json'), EXPLORE),
  ],
  accepted: [
    sample(
      'yaml',
      text(
        'accepted: 1\nfailures:\n  - result: wrongResult\n    message: two jobs\n    faults: [loseReply at create /job]\n    reason: known\n',
      ),
      'fuzz --exec exit --accept FILE',
    ),
  ],
  link: [
    sample('text', async () => Buffer.from((await type('view pair.yaml')).out), 'view FILE'),
    sample('text', async () => Buffer.from((await type('view split.zsim')).out), 'view FILE'),
  ],
};

/** @returns What is wrong with the answer of a command to a file; null if nothing is. */
async function faultOf(line: string, content: Buffer): Promise<string | null> {
  const words = line.replaceAll('FILE', 'damaged');
  writeFileSync(inFolder(/damaged\S*/.exec(words)?.[0] ?? ''), content);
  const pages = ['page.html', 'page.xml', 'page.md'].map(inFolder);
  for (const page of pages) rmSync(page, { force: true });
  const { code, out, err } = await type(words);
  if (![0, 1, 2, 3].includes(code)) return `exit code ${code}: ${err.slice(0, 600)}`;
  const isOneLine = /^[^\n]+\n$/.test(err) || (err === '' && line.startsWith('check '));
  if (code === 2 && !isOneLine) return `not one line: ${err}`;
  const all = [out, err, ...pages.filter(existsSync).map((page) => readFileSync(page, 'utf8'))].join('\n');
  // oxlint-disable-next-line no-control-regex -- none may reach the terminal
  const [found] = /.{0,80}(?:\bNaN\b|\bundefined\b|\bInfinity\b|\[object |\u001b).{0,40}/.exec(all) ?? [];
  // The error of a program is its own.
  return found === undefined || line.includes('.mjs') ? null : `it prints: ${found}`;
}

describe.each(Object.entries(samples))('a damaged %s', (kind, all) => {
  it.each(all.map((one, at) => [at, one] as const))('is answered or refused: sample %i', async (at, one) => {
    const content = await one.content();
    for (const line of one.lines) {
      expect(await faultOf(line, content), line).toBeNull();
      // The valid file is not refused.
      expect((await type(line.replaceAll('FILE', 'damaged'))).err, line).not.toMatch(
        /^(?:zablab: )?damaged\b(?!: warning)|--save/,
      );
    }
    const faults: string[] = [];
    for (let index = 0; index < Math.max(one.lines.length, one.isSlow ? CASES / 5 : CASES); index++) {
      const line = one.lines[index % one.lines.length] ?? '';
      const fault = await faultOf(line, damaged(content, one.form, `${seed} ${kind} ${at} ${index}`));
      if (fault !== null) faults.push(`case ${index}, ${line}: ${fault}`);
    }
    expect(faults).toEqual([]);
  });
});

it.each([
  ['"harms":', '"other":'],
  ['"obstacles":', '"obstacles":"text","other":'],
  ['"approximations":', '"approximations":7,"other":'],
  ['"approximations":', '"approximations":["unknown"],"other":'],
])('results whose failure has %s replaced by %s are answered or refused', async (field, wrong) => {
  const whole = (await resultsOfBug()).toString();
  expect(whole).toContain(field);
  expect(await faultOf(REPORT, Buffer.from(whole.replaceAll(field, wrong)))).toBeNull();
});
