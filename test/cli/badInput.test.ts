/** Bad input: one clear line on standard error, exit code 2, nothing on standard output, no stack trace. */
import { chmodSync, existsSync, mkdirSync, readdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { withoutRootFor } from '../support/withoutRoot.ts';
import { folderWith, smallStory, zablab } from './terminal.ts';
import { isPosix } from '../support/system.ts';
import { shellWords } from '../../cli/terminal/oneLine.ts';

const header = JSON.stringify({
  version: '0.0.1',
  story: 'x',
  seed: '1',
  digest: '0123456789abcdef',
  rows: 2,
  events: 1,
  endedAtMs: 1,
  trace: 1,
  scenario: {},
});
const row = (i: number): string =>
  JSON.stringify({
    i,
    t: 0,
    node: 1,
    kind: 'start',
    peer: 0,
    cause: -1,
    prevLocal: -1,
    event: 1,
    msg: -1,
    data: null,
  });

const files: Readonly<Record<string, string | Uint8Array>> = {
  'good.yaml': smallStory,
  'bad.yaml': 'zablab: 3\nensemble: { servers: 3\nsteps: []\n',
  'contradiction.yaml':
    'zablab: 3\nensemble: { servers: 3, observers: [1, 2, 3] }\nsteps:\n  - { at: 0s, start: all }\n',
  'unknownServer.yaml':
    'zablab: 3\nensemble: { servers: 3 }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 1s, kill: 9 }\n',
  'negative.yaml': 'zablab: 3\nensemble: { servers: 3 }\nsteps:\n  - { at: -1s, start: all }\n',
  'late.yaml': 'zablab: 3\nensemble: { servers: 3 }\nsteps:\n  - { at: 20s, start: all }\nuntil: 10s\n',
  'large.yaml': `${smallStory}# ${'x'.repeat(1_100_000)}\n`,
  'binary.yaml': Uint8Array.from([0x7a, 0xff, 0xfe, 0x00, 0xc3, 0x28]),
  'nul.yaml': 'zablab: 3\0\n',
  'breaks.yaml': smallStory.replace('servers: 3', 'servers: 2, variants: [half-is-a-quorum]'),
  'empty.zsim': '',
  'binary.zsim': Uint8Array.from([0x7b, 0xff, 0xfe, 0x00]),
  'cut.zsim': '{"capsule": 1,\n "zablab": "0.1.0", "fail',
  'foreign.zsim': '{"hello": "world"}\n',
  'empty.yaml': '',
  'empty.ndjson': '',
  'foreign.ndjson': '{"hello":"world"}\n',
  'text.ndjson': 'not JSON at all\n',
  'binary.ndjson': Uint8Array.from([0x7b, 0xff, 0xfe, 0x0a]),
  'format.ndjson': `${header.replace('"trace":1', '"trace":9')}\n`,
  'truncated.ndjson': `${header}\n${row(0)}\n`,
  'cut.ndjson': `${header}\n${row(0)}\n${row(1).slice(0, 20)}`,
  'row.ndjson': `${header}\n${row(0)}\n{"i":7}\n`,
  'more.ndjson': `${header}\n${row(0)}\n${row(1)}\n${row(2)}\n`,
};

const folder = folderWith(files);
beforeAll(() => {
  mkdirSync(join(folder.path, 'directory'));
  mkdirSync(join(folder.path, 'locked'));
  chmodSync(join(folder.path, 'locked'), 0o500);
  writeFileSync(join(folder.path, 'huge.yaml'), '');
  truncateSync(join(folder.path, 'huge.yaml'), 70_000_000);
});
afterAll(() => folder.remove());

const cases: readonly (readonly string[])[] = [
  // Words
  ['rnu', 'fresh-five'],
  ['frobnicate'],
  ['fresh-five'],
  ['help', 'rnu'],
  ['shell', '--connect', '127.0.0.1:port', 'ls'],
  ['shell', '--connect', '127.0.0.1:port', '--servers', '3'],
  ['measure', '--runs', '0'],
  ['measure', '--max', 'late=1s'],
  ['shell', '--conect', '127.0.0.1:port'],
  ['rnu', '--help'],
  ['explore'],
  ['explore', '--seed', '2'],
  ['run', 'fresh-five', '--sed', '2'],
  ['run', 'fresh-five', '--xyzzy'],
  ['list', '--jsno'],
  ['run', 'fresh-five', '--json=yes'],
  ['--seed', '1', 'run', 'fresh-five'],
  ['run', ''],
  ['diff', '', '@'],
  [''],
  ['run', 'fresh-five', '--seed'],
  ['run', 'fresh-five', 'all-at-once'],
  ['list', 'xyzzy'],
  ['list', 'writes', '--all'],
  ['diff', 'fresh-five'],
  ['diff', 'a', 'b', 'c'],
  ['list', '--lang', 'fr'],
  ['run', 'fresh-five', '--lang', ''],
  // Stories
  ['run', 'frsh-five'],
  ['run', 'qqqqqqqq'],
  ['run', 'missing.yaml'],
  ['run', 'directory'],
  ['run', 'good.yaml/x.yaml'],
  ['run', 'bad.yaml'],
  ['run', 'contradiction.yaml'],
  ['run', 'unknownServer.yaml'],
  ['run', 'negative.yaml'],
  ['run', 'late.yaml'],
  ['run', 'large.yaml'],
  ['run', 'huge.yaml'],
  ['run', 'binary.yaml'],
  ['run', 'nul.yaml'],
  ['run', 'empty.yaml'],
  // Changes for one run
  ['run', 'fresh-five', '--until', 'soon'],
  ['run', 'fresh-five', '--until', '-5s'],
  ['run', 'fresh-five', '--until', '90'],
  ['run', 'fresh-five', '--set', 'tikTime=500'],
  ['run', 'fresh-five', '--set', 'tickTime'],
  ['run', 'fresh-five', '--set', '=5'],
  ['run', 'fresh-five', '--set', 'tickTime=fast'],
  ['run', 'fresh-five', '--set', 'start.9=1s'],
  ['run', 'fresh-five', '--servers', '0'],
  ['run', 'fresh-five', '--servers', '-3'],
  ['run', 'fresh-five', '--servers', '1.5'],
  ['run', 'fresh-five', '--servers', '1000'],
  ['run', 'fresh-five', '--servers', 'many'],
  ['run', 'fresh-five', '--seed', ''],
  ['run', 'fresh-five', '--seed', 'x'.repeat(65)],
  ['diff', 'fresh-five@', 'fresh-five'],
  // Ensembles for real clients
  ['serve', '--servers', '0'],
  ['serve', '--port', '65535'],
  ['serve', '--port', '70000'],
  ['serve', '--port', '0', '--control', 'x'],
  ['serve', '--host', '192.0.2.1'],
  ['serve', '--host', ''],
  ['serve', '--seed', ''],
  // Traces
  ['run', 'good.yaml', '--trace', 'directory'],
  ['run', 'good.yaml', '--trace', 'good.yaml/x'],
  ['run', 'good.yaml', '--trace', './good.yaml'],
  ['diff', 'missing.ndjson', 'fresh-five'],
  ['diff', 'directory', 'fresh-five'],
  ['diff', 'empty.ndjson', 'fresh-five'],
  ['diff', 'fresh-five', 'foreign.ndjson'],
  ['diff', 'text.ndjson', 'fresh-five'],
  ['diff', 'binary.ndjson', 'fresh-five'],
  ['diff', 'format.ndjson', 'fresh-five'],
  ['diff', 'truncated.ndjson', 'fresh-five'],
  ['diff', 'cut.ndjson', 'fresh-five'],
  ['diff', 'row.ndjson', 'fresh-five'],
  ['diff', 'more.ndjson', 'fresh-five'],
  ['diff', 'fresh-five@', 'fresh-five'],
  ['run', 'good.yaml', '--trace', ''],
  // Searching
  ['fuzz', '--profile', 'elektions'],
  ['fuzz', '--profile', 'x'],
  ['fuzz', '--servers', '0'],
  ['fuzz', '--servers', '10'],
  ['fuzz', '--runs', '0'],
  ['fuzz', '--runs', '1e3'],
  ['fuzz', '--workers', 'all'],
  ['fuzz', '--only', '-1'],
  ['fuzz', '--runs', '5', '--for', '60s'],
  ['fuzz', '--only', '5', '--for', '60s'],
  ['fuzz', '--for', '60'],
  ['fuzz', '--for', '0s'],
  ['fuzz', '--for', '9999999h'],
  ['fuzz', '--bug', '4634'],
  ['fuzz', '--bug', 'half-is-quorum'],
  ['fuzz', '--bug', 'qqqqqqqqqqqq'],
  ['fuzz', '--release', '3.6.9'],
  ['fuzz', '--seed', ''],
  ['fuzz', '--seed', 'x'.repeat(54)],
  ['fuzz', '--out', 'good.yaml'],
  ['fuzz', '--out', 'good.yaml/deep'],
  ['fuzz', '--out', ''],
  ['fuzz', '--page', 'example'],
  ['fuzz', 'everything'],
  ['fuzz', '--profile'],
  ['replay'],
  ['explain'],
  ['fuzz', '--exec', 'true', '--timeout', '5'],
  ['check', 'good.yaml', '--until', '1m'],
  ['replay', 'missing.zsim'],
  ['replay', 'good.yaml'],
  ['replay', 'directory'],
  ['replay', 'empty.zsim'],
  ['replay', 'binary.zsim'],
  ['replay', 'cut.zsim'],
  ['explain', 'cut.zsim'],
  ['shrink', 'foreign.zsim'],
  ['shrink', 'good.yaml'],
  ['shrink', 'half-is-a-quorm'],
  ['shrink', 'breaks.yaml', '--out', './breaks.yaml'],
  ['shrink', 'breaks.yaml', '--out', 'directory'],
  ['diff', 'frsh-five@2', 'fresh-five'],
];

describe('bad input is one line and exit code 2', () => {
  it.each(['en', 'zh-CN'])('in %s', async (language) => {
    let transcript = '';
    for (const typed of cases) {
      const { code, out, err } = await zablab(typed, {
        directory: folder.path,
        env: { ZABLAB_LANG: language },
      });
      expect({ typed, code, out, lines: err.trimEnd().split('\n').length }).toEqual({
        typed,
        code: 2,
        out: '',
        lines: 1,
      });
      expect(/\p{Script=Han}/u.test(err), err).toBe(language === 'zh-CN');
      transcript += `$ ${shellWords(['zablab', ...typed])}\n${err}\n`;
    }
    await expect(transcript).toMatchFileSnapshot(`../transcripts/badInput.${language}.txt`);
  });

  it('a file name cannot break the line or colour the terminal', async () => {
    const { err } = await zablab(['run', 'a\n\u001b[31mb.yaml'], { directory: folder.path });
    expect(err).toBe('zablab: a\\n\\x1b[31mb.yaml: no such file\n');
  });

  it.runIf(isPosix)('devices', async () => {
    const endless = await zablab(['run', '/dev/zero']);
    expect(endless).toMatchObject({ code: 2, err: expect.stringContaining('too large') as string });
    const replaced = await zablab(['run', 'fresh-five', '--trace', '/dev/null']);
    expect(replaced).toMatchObject({
      code: 2,
      err: expect.stringContaining('found a device or a pipe') as string,
    });
  });

  it.runIf(isPosix)('a read-only folder', async () => {
    withoutRootFor('locked');
    const { code, err } = await zablab(['run', 'fresh-five', '--trace', 'locked/x'], {
      directory: folder.path,
    });
    expect({ code, err }).toEqual({
      code: 2,
      err: 'zablab: --trace locked/x: cannot write this file: permission denied\n',
    });
  });

  it('errors of the YAML parser are translated, too', async () => {
    const mistakes = [
      'a: [1, 2',
      'a: {b: 1',
      '\ta: 1',
      'a: "b',
      'a: *x',
      'a: @b',
      'a\nb: 1',
      'a: 1\n---\nb: 1',
      'a: b: c',
      'a: "\\q"',
      'a: ]',
    ];
    for (const [index, text] of mistakes.entries()) {
      const name = `mistake${index}.yaml`;
      writeFileSync(join(folder.path, name), text);
      const { code, err } = await zablab(['run', name, '--lang', 'zh-CN'], { directory: folder.path });
      expect(code, text).toBe(2);
      const [, said = ''] = /^mistake\d+\.yaml:\d+:\d+: (?:a: )?(.*)\n$/.exec(err) ?? [];
      expect(said, text).toMatch(/\p{Script=Han}/u);
      expect(said.replaceAll(/YAML|JSON/g, ''), text).not.toMatch(/[A-Za-z]/);
    }
  });

  it.runIf(isPosix)('a read-only folder for capsules', async () => {
    withoutRootFor('locked');
    const { code, err } = await zablab(['fuzz', '--out', 'locked/deep'], { directory: folder.path });
    expect({ code, err }).toEqual({
      code: 2,
      err: 'zablab: --out locked/deep: cannot write to this directory (EACCES)\n',
    });
  });

  it('leaves no files', () => {
    expect(readdirSync(folder.path).filter((name) => name.endsWith('.part'))).toEqual([]);
    expect(existsSync(join(folder.path, 'no'))).toBe(false);
  });
});
