/** Bad input: one clear line on standard error, exit code 2, nothing on standard output, no stack trace. */
import { chmodSync, existsSync, mkdirSync, readdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { withoutAdvice } from './advice.ts';
import { folderWith, smallStory, zablab } from './terminal.ts';
import { isPosix } from '../support/system.ts';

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
  'bad.yaml': 'zablab: 1\nensemble: { servers: 3\nsteps: []\n',
  'contradiction.yaml':
    'zablab: 1\nensemble: { servers: 3, observers: [1, 2, 3] }\nsteps:\n  - { at: 0s, start: all }\n',
  'unknownServer.yaml':
    'zablab: 1\nensemble: { servers: 3 }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 1s, kill: 9 }\n',
  'negative.yaml': 'zablab: 1\nensemble: { servers: 3 }\nsteps:\n  - { at: -1s, start: all }\n',
  'late.yaml': 'zablab: 1\nensemble: { servers: 3 }\nsteps:\n  - { at: 20s, start: all }\nuntil: 10s\n',
  'large.yaml': `${smallStory}# ${'x'.repeat(1_100_000)}\n`,
  'binary.yaml': Uint8Array.from([0x7a, 0xff, 0xfe, 0x00, 0xc3, 0x28]),
  'nul.yaml': 'zablab: 1\0\n',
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

/** The command line, and the line it must print. */
const cases: readonly (readonly [typed: readonly string[], line: RegExp])[] = [
  // Words
  [['rnu', 'fresh-five'], /^zablab: unknown command "rnu": did you mean "run"\?$/],
  [['frobnicate'], /^zablab: unknown command "frobnicate"$/],
  [['fresh-five'], /^zablab: unknown command "fresh-five"$/],
  [['help', 'rnu'], /unknown command "rnu"/],
  [
    ['shell', '--connect', '127.0.0.1:port', 'ls'],
    /^zablab: --connect 127\.0\.0\.1:port: expected HOST:PORT/,
  ],
  [
    ['shell', '--connect', '127.0.0.1:port', '--servers', '3'],
    /^zablab: --servers describes simulated servers, and/,
  ],
  [['measure', '--runs', '0'], /^zablab: --runs 0: expected a number from 1 to/],
  [['measure', '--max', 'late=1s'], /^zablab: --max late=1s: expected a time such as 5s, or/],
  [
    ['shell', '--conect', '127.0.0.1:port'],
    /^zablab: unknown option "--conect": did you mean "--connect"\?$/,
  ],
  [['rnu', '--help'], /unknown command "rnu"/],
  [['explore'], /^zablab: missing story: .*zablab list/],
  [['explore', '--seed', '2'], /missing story/],
  [['run', 'fresh-five', '--sed', '2'], /^zablab: unknown option "--sed": did you mean "--seed"\?$/],
  [['run', 'fresh-five', '--xyzzy'], /^zablab: unknown option "--xyzzy"$/],
  [['list', '--jsno'], /unknown option "--jsno": did you mean "--json"/],
  [['run', 'fresh-five', '--json=yes'], /"--json" takes no value/],
  [['--seed', '1', 'run', 'fresh-five'], /"--seed" must follow the command: zablab run … --seed$/],
  [['run', ''], /^zablab: no story and no file is named ""/],
  [['diff', '', '@'], /no story and no file is named ""/],
  [[''], /unknown command ""/],
  [['run', 'fresh-five', '--seed'], /^zablab: "--seed" needs a value: --seed 2$/],
  [['run', 'fresh-five', 'all-at-once'], /unexpected argument "all-at-once": "zablab run" takes 1 argument$/],
  [['list', 'xyzzy'], /no group, story, verb or bug matches "xyzzy"$/],
  [['list', 'writes', '--all'], /give a group or --all, not both$/],
  [['diff', 'fresh-five'], /missing runs/],
  [['diff', 'a', 'b', 'c'], /unexpected argument "c"/],
  [['list', '--lang', 'fr'], /--lang: unknown language "fr": expected en or zh-CN$/],
  [['run', 'fresh-five', '--lang', ''], /--lang: unknown language ""/],
  // Stories
  [['run', 'frsh-five'], /^zablab: no story is named "frsh-five": did you mean "fresh-five"\?$/],
  [['run', 'qqqqqqqq'], /^zablab: no story and no file is named "qqqqqqqq"$/],
  [['run', 'missing.yaml'], /^zablab: missing\.yaml: no such file$/],
  [['run', 'directory'], /^zablab: directory: expected a file, found a directory/],
  [['run', 'good.yaml/x.yaml'], /no such file/],
  [['run', 'bad.yaml'], /^bad\.yaml:\d+:\d+: this is neither YAML nor JSON/],
  [['run', 'contradiction.yaml'], /^contradiction\.yaml:2:\d+: .*every server is an observer/],
  [['run', 'unknownServer.yaml'], /^unknownServer\.yaml:5:21: steps\[1\]\.kill: there is no server 9/],
  [['run', 'negative.yaml'], /^negative\.yaml:4:11: .*negative/],
  [['run', 'late.yaml'], /^late\.yaml:4:\d+: .*after the end/],
  [['run', 'large.yaml'], /^large\.yaml: .*too large/],
  [['run', 'huge.yaml'], /^huge\.yaml: this story is too large/],
  [['run', 'binary.yaml'], /^binary\.yaml: .*not UTF-8 text/],
  [['run', 'nul.yaml'], /^nul\.yaml: .*not UTF-8 text/],
  [['run', 'empty.yaml'], /^empty\.yaml.*empty/],
  // Changes for one run
  [['run', 'fresh-five', '--until', 'soon'], /^zablab: --until: "soon" is not a time/],
  [['run', 'fresh-five', '--until', '-5s'], /^zablab: --until: "-5s" is negative/],
  [['run', 'fresh-five', '--until', '90'], /^zablab: --until: .*unit|time/],
  [
    ['run', 'fresh-five', '--set', 'tikTime=500'],
    /^zablab: --set: unknown setting "tikTime": did you mean "tickTime"\?$/,
  ],
  [
    ['run', 'fresh-five', '--set', 'tickTime'],
    /^zablab: --set: "tickTime" is not a setting: write KEY=VALUE/,
  ],
  [['run', 'fresh-five', '--set', '=5'], /--set: "=5" is not a setting/],
  [['run', 'fresh-five', '--set', 'tickTime=fast'], /^zablab: --set tickTime: /],
  [['run', 'fresh-five', '--set', 'start.9=1s'], /^zablab: --set start\.9: there is no server 9/],
  [['run', 'fresh-five', '--servers', '0'], /^zablab: --servers: /],
  [['run', 'fresh-five', '--servers', '-3'], /^zablab: --servers: /],
  [['run', 'fresh-five', '--servers', '1.5'], /^zablab: --servers: /],
  [['run', 'fresh-five', '--servers', '1000'], /^zablab: --servers: 1000 is out of range: expected 1 to 99$/],
  [['run', 'fresh-five', '--servers', 'many'], /^zablab: --servers: /],
  [['run', 'fresh-five', '--seed', ''], /^zablab: --seed: /],
  [['run', 'fresh-five', '--seed', 'x'.repeat(65)], /^zablab: --seed: .*64/],
  [['diff', 'fresh-five@', 'fresh-five'], /fresh-five@: .*1 to 64|expected 1 to 64/],
  // Ensembles for real clients
  [['serve', '--servers', '0'], /^zablab: --servers: expected an integer from 1 to 51, found "0"$/],
  [['serve', '--port', '65535'], /^zablab: --port 65535: each server needs a port of its own/],
  [['serve', '--port', '70000'], /^zablab: --port: expected an integer from 0 to 65,535, found "70000"$/],
  [['serve', '--port', '0', '--control', 'x'], /^zablab: --control: .* found "x"$/],
  [['serve', '--host', '192.0.2.1'], /^zablab: --host 192\.0\.2\.1: this machine has no such address$/],
  [['serve', '--host', ''], /^zablab: --host "": this machine has no such address$/],
  [['serve', '--seed', ''], /^zablab: --seed: .*64/],
  // Traces
  [['run', 'good.yaml', '--trace', 'directory'], /^zablab: --trace directory: .*it is a directory$/],
  [['run', 'good.yaml', '--trace', 'good.yaml/x'], /cannot create the directory good\.yaml$/],
  [['run', 'good.yaml', '--trace', './good.yaml'], /^zablab: --trace \.\/good\.yaml: this file is an input/],
  [['diff', 'missing.ndjson', 'fresh-five'], /^zablab: missing\.ndjson: no such file$/],
  [['diff', 'directory', 'fresh-five'], /directory: expected a file, found a directory/],
  [
    ['diff', 'empty.ndjson', 'fresh-five'],
    /^zablab: empty\.ndjson:1: expected a zablab trace, found an empty file/,
  ],
  [['diff', 'fresh-five', 'foreign.ndjson'], /^zablab: foreign\.ndjson:1: not a zablab trace/],
  [['diff', 'text.ndjson', 'fresh-five'], /text\.ndjson:1: not a zablab trace/],
  [['diff', 'binary.ndjson', 'fresh-five'], /binary\.ndjson:1: not a zablab trace/],
  [['diff', 'format.ndjson', 'fresh-five'], /format\.ndjson:1: this trace has format 9/],
  [
    ['diff', 'truncated.ndjson', 'fresh-five'],
    /truncated\.ndjson:3: the trace is truncated: it ends after 1 of 2 entries/,
  ],
  [
    ['diff', 'cut.ndjson', 'fresh-five'],
    /cut\.ndjson:3: the trace is truncated: it ends after 1 of 2 entries/,
  ],
  [['diff', 'row.ndjson', 'fresh-five'], /row\.ndjson:3: expected entry 1 of the trace/],
  [
    ['diff', 'more.ndjson', 'fresh-five'],
    /more\.ndjson:4: expected the end of the trace after 2 entries, found more/,
  ],
  [
    ['diff', 'fresh-five@', 'fresh-five'],
    /^zablab: fresh-five@: expected a seed of 1 to 64 characters after "@", found 0$/,
  ],
  [['run', 'good.yaml', '--trace', ''], /^zablab: --trace: expected a file name, found nothing$/],
  // Searching
  [
    ['fuzz', '--profile', 'elektions'],
    /^zablab: --profile: unknown profile "elektions": did you mean "elections"\?$/,
  ],
  [['fuzz', '--profile', 'x'], /unknown profile "x" \(known: split-brain, elections, .* and \w+\)$/],
  [['fuzz', '--servers', '0'], /^zablab: --servers: expected an integer from 1 to 9, found "0"$/],
  [['fuzz', '--servers', '10'], /--servers: .* found "10"$/],
  [['fuzz', '--runs', '0'], /^zablab: --runs: expected an integer from 1 to 1,000,000,000, found "0"$/],
  [['fuzz', '--runs', '1e3'], /--runs: .* found "1e3"$/],
  [['fuzz', '--workers', 'all'], /--workers: .* found "all"$/],
  [['fuzz', '--only', '-1'], /--only: .* found "-1"$/],
  [['fuzz', '--runs', '5', '--for', '60s'], /^zablab: --runs and --for cannot be combined$/],
  [['fuzz', '--only', '5', '--for', '60s'], /--for and --only cannot be combined/],
  [['fuzz', '--for', '60'], /^zablab: --for: expected a real time such as 60s, 5m or 2h, found "60"$/],
  [['fuzz', '--for', '0s'], /--for: .* found "0s"$/],
  [['fuzz', '--for', '9999999h'], /--for: .* found "9999999h"$/],
  [['fuzz', '--bug', '4634'], /^zablab: --bug: unknown bug "4634" \(expected the name of a bug/],
  [['fuzz', '--bug', 'half-is-quorum'], /--bug: .*did you mean "half-is-a-quorum"\?$/],
  [
    ['fuzz', '--bug', 'qqqqqqqqqqqq'],
    /--bug: unknown bug "qqqqqqqqqqqq" \(expected the name of a bug or a JIRA id/,
  ],
  [
    ['fuzz', '--release', '3.6.0'],
    /^zablab: --release: unknown release "3\.6\.0": use 3\.6\.4, the nearest known release, .* \(known: 3\.4\.5, .*, 3\.9\.5\)$/,
  ],
  [['fuzz', '--seed', ''], /^zablab: --seed: expected 1 to 53 characters, found 0/],
  [['fuzz', '--seed', 'x'.repeat(54)], /--seed: expected 1 to 53 characters, found 54/],
  [['fuzz', '--out', 'good.yaml'], /^zablab: --out good\.yaml: expected a directory, found a file$/],
  [['fuzz', '--out', 'good.yaml/deep'], /--out good\.yaml\/deep: expected a directory, found a file/],
  [['fuzz', '--out', ''], /^zablab: --out: expected a file name, found nothing$/],
  [
    ['fuzz', '--page', 'example'],
    /^zablab: --page: expected an address such as https:\/\/…, found "example"$/,
  ],
  [['fuzz', 'everything'], /no story and no file is named "everything"/],
  [['fuzz', '--profile'], /^zablab: "--profile" needs a value: --profile split-brain$/],
  [['replay'], /^zablab: missing capsule: give one/],
  [
    ['explain'],
    /^zablab: missing input: give a capsule or a story, such as zablab explain ack-outlives-log$/,
  ],
  [['replay', 'missing.zsim'], /^zablab: missing\.zsim: no such file$/],
  [['replay', 'good.yaml'], /expected a capsule, found a story: use "zablab run good\.yaml"$/],
  [['replay', 'directory'], /directory: expected a file, found a directory/],
  [['replay', 'empty.zsim'], /^empty\.zsim.*: /],
  [['replay', 'binary.zsim'], /^binary\.zsim: /],
  [['replay', 'cut.zsim'], /^cut\.zsim:\d+:\d+: /],
  [['explain', 'cut.zsim'], /^cut\.zsim:\d+:\d+: /],
  [['shrink', 'foreign.zsim'], /^foreign\.zsim:1:\d+: /],
  [['explain', 'fresh-five'], /^zablab: fresh-five: no property is violated in this run/],
  [['shrink', 'good.yaml'], /^zablab: good\.yaml: no property is violated in this run/],
  [['shrink', 'half-is-a-quorm'], /did you mean "half-is-a-quorum"/],
  [['shrink', 'breaks.yaml', '--out', './breaks.yaml'], /--out \.\/breaks\.yaml: this file is an input/],
  [['shrink', 'breaks.yaml', '--out', 'directory'], /--out directory: .*it is a directory$/],
  [['diff', 'frsh-five@2', 'fresh-five'], /no story is named "frsh-five": did you mean "fresh-five"\?/],
];

describe('bad input is one line and exit code 2', () => {
  it.each(cases)('zablab %j', async (typed, line) => {
    const { code, out, err } = await zablab(typed, { directory: folder.path });
    expect(withoutAdvice(err)).toMatch(line);
    expect(err.trimEnd()).not.toContain('\n');
    expect({ code, out }).toEqual({ code: 2, out: '' });
  });

  it.each(cases)('zablab %j with --lang zh-CN', async (typed) => {
    const { code, out, err } = await zablab(typed, { directory: folder.path, env: { ZABLAB_LANG: 'zh-CN' } });
    expect(err.trimEnd()).toMatch(/\p{Script=Han}/u);
    expect(err.trimEnd()).not.toContain('\n');
    expect({ code, out }).toEqual({ code: 2, out: '' });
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
    // Root may write anywhere, so the test runs this as another user.
    const isRoot = process.geteuid?.() === 0;
    if (isRoot) process.seteuid?.(65_534);
    try {
      const { code, err } = await zablab(['run', 'fresh-five', '--trace', 'locked/x'], {
        directory: folder.path,
      });
      expect({ code, err }).toEqual({
        code: 2,
        err: 'zablab: --trace locked/x: cannot write this file: permission denied\n',
      });
    } finally {
      if (isRoot) process.seteuid?.(0);
    }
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
    const isRoot = process.geteuid?.() === 0;
    if (isRoot) process.seteuid?.(65_534);
    try {
      const { code, err } = await zablab(['fuzz', '--out', 'locked/deep'], { directory: folder.path });
      expect({ code, err }).toEqual({
        code: 2,
        err: 'zablab: --out locked/deep: cannot write to this directory (EACCES)\n',
      });
    } finally {
      if (isRoot) process.seteuid?.(0);
    }
  });

  it('leaves no files', () => {
    expect(readdirSync(folder.path).filter((name) => name.endsWith('.part'))).toEqual([]);
    expect(existsSync(join(folder.path, 'no'))).toBe(false);
  });
});
