/** `npm run captures`. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { BUILD, VERSION } from '../../../../scenarios/run/version.ts';
import { type Answer, folderWith, repository, zablab } from '../../../cli/terminal.ts';
import { captures } from '../../../tools/captures/terminal.ts';
import { electionLines, rawOfKind } from '../../../tools/captures/recordings.ts';

const agreeing = rawOfKind('one follower stopped, then resumed');
const differing = rawOfKind('equal logs, id decides');
Object.assign(differing.snapshots.at(-1)?.servers['1'] ?? {}, { acceptedEpoch: 7 });
const [good, bad] = [agreeing, differing].map((raw) => `${JSON.stringify(raw)}\n`) as [string, string];

const opening = '{"seq": 7, "theme": "basic"}\n';
const sequence = `${opening}{"c": "c0", "op": "connect", "args": {"timeout": 30000}}
{"c": "c0", "op": "create", "args": {"path": "/a", "data": "", "flags": 0}, "err": "OK", "zxid": 2, "path": "/a"}
{"c": "c0", "op": "setData", "args": {"path": "/b", "data": "", "version": 0}, "err": "NONODE", "zxid": 3}
`;

const folder = folderWith({
  'good.ndjson': good,
  'good.ndjson.gz': gzipSync(good),
  'named-otherwise': gzipSync(good),
  'tree.ndjson': sequence,
  'replaced.ndjson': sequence.replace('basic', '\uFFFD'),
  'tree.ndjson.gz': gzipSync(sequence),
  'tree-differs.ndjson': sequence.replace('"zxid": 3', '"zxid": 4'),
  'tree-cut.ndjson': `${opening}{"c": "c0", "op": "creat", "args": {}}\n`,
  'paths.ndjson': '{"path": "/a", "plain": "ok", "sequential": "ok"}\n',
  'paths-differ.ndjson': '{"path": "/a/", "plain": "ok", "sequential": "ok"}\n',
  'both.ndjson': `${good}\r\n${bad}`,
  'second.ndjson': `${good}{"case": 1}\n`,
  'empty.ndjson': '\n\n',
  'cut.ndjson.gz': gzipSync(good).subarray(0, 900),
  'bomb.ndjson.gz': gzipSync(Buffer.alloc(300_000_000, 0x20)),
  'bytes.ndjson': Uint8Array.from([0x7b, 0x22, 0xff, 0xfe]),
});
afterAll(() => folder.remove());
const conform = (...typed: readonly string[]): Promise<Answer> => captures(typed, { directory: folder.path });

describe('a recording that agrees', () => {
  it.each(['good.ndjson', 'good.ndjson.gz', 'named-otherwise'])('%s: exit code 0', async (file) => {
    const { code, out, err } = await conform(file);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toBe(`${file} · release 3.8.0, seeds 0 to 255\n1 case, 1 agrees\n`);
  });
});

describe('a recording that differs', () => {
  it('prints its first difference: exit code 1', async () => {
    const { code, out } = await conform('both.ndjson');
    expect(code).toBe(1);
    expect(out.split('\n').slice(1)).toEqual([
      'equal logs 1+2',
      '  snapshots[5].servers[1].acceptedEpoch: captured 7, simulated 2',
      '2 cases, 1 agrees',
      '',
    ]);
  });

  it('prints exactly this JSON, and the text to standard error', async () => {
    const { code, out, err } = await conform('both.ndjson', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(out)).toEqual({
      version: VERSION,
      build: BUILD,
      cases: 2,
      agreeing: 1,
      differences: [
        {
          case: 'equal logs 1+2',
          field: 'snapshots[5].servers[1].acceptedEpoch',
          recorded: 7,
          simulated: 2,
        },
      ],
    });
    expect(err).toContain('2 cases, 1 agrees');
  });

  it('is also printed in Chinese', async () => {
    const { out } = await conform('both.ndjson', '--lang', 'zh-CN');
    expect(out).toContain('捕获为 7，模拟为 2');
    expect(out).toContain('2 个案例，1 个一致');
  });
});

describe('the answers of a server', () => {
  it.each([
    ['tree.ndjson', '1 sequence, 3 steps, 3 agree'],
    ['replaced.ndjson', '1 sequence, 3 steps, 3 agree'],
    ['tree.ndjson.gz', '1 sequence, 3 steps, 3 agree'],
    ['paths.ndjson', '1 sequence, 1 step, 1 agrees'],
  ])('%s is recognised: %s', async (file, verdict) => {
    const { code, out, err } = await conform(file);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out.split('\n')).toEqual([
      expect.stringContaining('on a standalone server and through a follower'),
      verdict,
      '',
    ]);
  });

  it('differs in one field of a step: exit code 1', async () => {
    const { code, out } = await conform('tree-differs.ndjson');
    expect(code).toBe(1);
    expect(out.split('\n').slice(1)).toEqual([
      '7 basic',
      '  steps[2].zxid: captured 4, simulated 3',
      '1 sequence, 3 steps, 2 agree',
      '',
    ]);
  });

  it('prints exactly this JSON', async () => {
    const { code, out } = await conform('paths-differ.ndjson', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(out)).toEqual({
      version: VERSION,
      build: BUILD,
      sequences: 1,
      steps: 1,
      agreeing: 0,
      differences: [
        {
          sequence: 'paths',
          field: 'steps[0].plain',
          recorded: 'ok',
          simulated: 'Path must not end with / character',
        },
      ],
    });
  });
});

const refused: readonly (readonly [file: string, line: RegExp])[] = [
  ['second.ndjson', /^second\.ndjson:2:10: case: expected text, found an integer$/],
  ['tree-cut.ndjson', /^tree-cut\.ndjson:2:19: op: unknown word "creat": did you mean "create"\?$/],
  ['empty.ndjson', /^empty\.ndjson:1:1: expected a capture with one JSON object per line, found no case/],
  ['cut.ndjson.gz', /^zablab: cut\.ndjson\.gz:1:1: this gzip file is damaged or incomplete/],
  ['bomb.ndjson.gz', /^zablab: bomb\.ndjson\.gz:1:1: this file is too large: at most 268435456 bytes/],
  ['bytes.ndjson', /^bytes\.ndjson:1:3: expected a capture in UTF-8 text/],
  ['missing.ndjson', /^zablab: missing\.ndjson: no such file$/],
  ['.', /^zablab: \.: expected a file, found a directory/],
];

describe('bad input', () => {
  it.each(refused)('%s: one line, exit code 2', async (file, line) => {
    const { code, out, err } = await conform(file);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err.trimEnd().split('\n')).toHaveLength(1);
    expect(err.trimEnd()).toMatch(line);
  });

  it('no file, a story, an unknown option, a wrong file after a sound one', async () => {
    expect((await conform()).err).toMatch(/^zablab: missing capture/);
    expect((await conform(join(repository, 'scenarios/stories/openBugs/zookeeper-2099.yaml'))).err).toMatch(
      /expected a capture of a real ZooKeeper, found a story/,
    );
    expect((await conform('a', '--sed')).err).toMatch(/unknown option "--sed"/);
    expect(await conform('good.ndjson', 'b')).toEqual({ code: 2, out: '', err: 'zablab: b: no such file\n' });
  });
});

it('npm prints the summary of each file, whose path is relative to where it was typed', () => {
  const { status, stdout } = spawnSync(
    `npm run --silent --prefix "${repository}" captures -- tree-differs.ndjson paths.ndjson --lang en`,
    { shell: true, cwd: folder.path, encoding: 'utf8' },
  );
  expect(stdout).toMatch(/^tree-differs[^]*3 steps, 2 agree\npaths[^]*1 step, 1 agrees\n$/);
  expect(status).toBe(1);
});

describe('the help', () => {
  it.each(['en', 'zh-CN'])('%s explains the options and has examples', async (lang) => {
    const { code, out } = await zablab(['help', 'conform', '--lang', lang]);
    expect(code).toBe(0);
    for (const typed of ['--json', '--lang', 'zablab conform one-write --real']) expect(out).toContain(typed);
    expect(await conform('--help', '--lang', lang)).toMatchObject({
      code: 0,
      out: expect.stringContaining('FILE… [--json]') as unknown,
    });
  });

  it('the recordings of the project have this form', () => {
    expect(electionLines).toHaveLength(40);
    expect(
      readFileSync(join(import.meta.dirname, '../../../tools/captures/elections.ndjson.gz')).subarray(0, 2),
    ).toEqual(Buffer.from([0x1f, 0x8b]));
  });
});
