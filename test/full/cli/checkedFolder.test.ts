/** `zablab check` uses each file of its paths, or says why not. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { filesOf } from '../../../cli/commands/check/checkedFiles.ts';
import { sarifReport } from '../../../cli/output/report/sarif.ts';
import { contextOf } from '../../../cli/terminal/context.ts';
import { folderWith, smallStory, zablab } from '../../cli/terminal.ts';
import { bundled } from './withCode.ts';

const folder = folderWith({
  'a-exits.mjs': 'export default async (c) => { console.log("noise"); process.exit(0); };',
  'common.cjs': 'module.exports = async function (client) { throw new Error("must fail"); };',
  'lock.test.ts':
    'import help from "./helper.js";\nasync function main(zk: unknown) { help(zk); }\nexport default main;',
  'helper.ts': 'export default function help(_: unknown): void {\n  throw new Error("must fail");\n}',
  'invariant.mjs':
    'import { always } from "zablab/test"; export default { story: "ok.yaml", claim: always(({ atMs }) => atMs < 3000) };',
  'deploy.mjs': '// export default\nthrow new Error("must not run");',
  'runner.test.mjs': 'import { test } from "node:test";\ntest("x", () => {});',
  'ok.yaml': smallStory,
  'unmet.yaml':
    'zablab: 3\nensemble: { servers: 3 }\nsteps:\n  - { at: 0s, start: all }\n  - { every: 1s, from: 2s, times: 2, expect: { leader: any } }\nexpect:\n  - { leader: any }\n  - { leader: none }\n',
  'zoo.cfg': 'tickTime=500\ndataDir=/data\nclientPort=2181\n',
  'package.json': '{}',
  'README.md': '# notes',
  'clients.ndjson': '{"history": 1}\n',
});
mkdirSync(join(folder.path, 'drafts'));
writeFileSync(join(folder.path, 'drafts/broken.yaml'), 'no story');
afterAll(() => folder.remove());
const check = (line: string) =>
  bundled(['check', '--no-built-in', ...line.split(' ')], { directory: folder.path });

it('runs every program and invariant, and lists every other file with the reason', async () => {
  const { code, out, err } = await check('. --exclude drafts --json --junit reports/j.xml');
  expect(code).toBe(1);
  const { checked } = JSON.parse(out) as { checked: readonly { subject: string }[] };
  const mustFail = expect.stringContaining('Error: must fail') as string;
  expect(checked.filter(({ subject }) => subject === 'program')).toMatchObject([
    { failures: [{ sentence: expect.stringContaining('process.exit(0)') as string }] },
    { failures: [{ sentence: mustFail }] },
    {
      failures: [
        { sentence: mustFail, file: expect.stringContaining('helper.ts') as string, line: 2, column: 9 },
      ],
    },
  ]);
  expect(JSON.parse(out)).toMatchObject({
    programs: ['./a-exits.mjs', './common.cjs', './lock.test.ts'].map((file) => ({ file, ok: false })),
    invariants: [{ file: './invariant.mjs', ok: false }],
    stories: [
      { story: './ok.yaml', ok: true },
      { story: './unmet.yaml', ok: false, line: 8 },
      { story: './zoo.cfg', ok: true },
    ],
    skipped: [
      { file: './README.md', reason: 'not a file that zablab reads' },
      { file: './clients.ndjson', reason: 'a client history: use "zablab check-history ./clients.ndjson"' },
      { file: './deploy.mjs', reason: 'a script without a default export' },
      { file: './drafts', reason: '--exclude drafts' },
      { file: './helper.ts', reason: './lock.test.ts imports it' },
      { file: './package.json', reason: 'settings or types of another tool' },
      { file: './runner.test.mjs', reason: 'a test of a test runner' },
    ],
  });
  expect(err).toMatch(/^place +\.\/unmet\.yaml:8:5\n[^]*^repeat +zablab run \.\/unmet\.yaml\n/m);
  const junit = readFileSync(join(folder.path, 'reports/j.xml'), 'utf8');
  expect(junit).toContain('skipped="7"');
  expect(junit).toMatch(/line="8".*\n.*\nTo repeat it: zablab run \.\/unmet\.yaml/);
});

it('a program or an invariant is checked although another one imports it', async () => {
  const own = folderWith({
    'a.mjs':
      ['b.mjs', 'c.ts', 'd.cjs', 'e.mjs', 'f.mjs'].map((name) => `import './${name}';\n`).join('') +
      'export default (c) => {};',
    'b.mjs': 'export default async function (c) { await c.connect(); }',
    'c.ts': 'const main = async (lab: Client) => work(lab);\nexport default main;',
    'd.cjs': 'async function main(c) { await c.connect(); }\nmodule.exports = main;',
    'e.mjs':
      'import { always } from "zablab/test"; export default { story: "x.yaml", claim: always(() => false) };',
    'f.mjs': 'export default async function (client, path) { await client.connect(); }',
  });
  const files = await filesOf(['.'], [], { directory: own.path } as never);
  own.remove();
  expect(files.filter((file) => 'why' in file).map(({ shown }) => shown)).toEqual(['./f.mjs']);
});

it.each([
  ['lock.test.ts', 'helper.ts'],
  ['invariant.mjs', 'ok.yaml'],
])('a report does not replace what %s reads', async (module, input) => {
  const before = readFileSync(join(folder.path, input), 'utf8');
  expect(await check(`${module} --junit ${input}`)).toMatchObject({
    code: 2,
    err: expect.stringContaining('--junit did not write') as string,
  });
  expect(readFileSync(join(folder.path, input), 'utf8')).toBe(before);
});

it('takes several paths, and checks a file once', async () => {
  const { code, out } = await check('ok.yaml ./ok.yaml zoo.cfg');
  expect(code).toBe(0);
  expect(out).toContain('2 stories: 2 passed');
});

it('a shard passes if the others have all files', async () => {
  expect(await check('ok.yaml --shard 2/2')).toMatchObject({
    code: 0,
    out: expect.stringContaining('the other shards') as string,
  });
});

const FALSE = "{ story: 'one-write', claim: never('leaderEstablished') }";

it.each([
  [`export const durable = ${FALSE};`, 1],
  ["export const story = 'one-write'; export const none = never('leaderEstablished');", 1],
  ["export const kept = never('kill'); export default { story: 'one-write', claims: { kept } };", 0],
  [`export const other = ${FALSE}; export default { story: 'one-write', claim: never('kill') };`, 2],
  [`export const one = ${FALSE}; export const two = ${FALSE};`, 2],
  [
    `export const other = ${FALSE}; export default async (client) => (await client.connect()).create('/a');`,
    2,
  ],
  ["export default { story: 'one-write', never: 'kill' };", 2],
])('what looks like an invariant is checked or refused: %s', async (source, code) => {
  const own = folderWith({ 'a.mjs': `import { never } from 'zablab/test';\n${source}` });
  const checked = await bundled(['check', '.', '--no-built-in'], { directory: own.path });
  own.remove();
  expect(checked.code).toBe(code);
});

it('a search judges the expectations of its story with other delays, and says how often', async () => {
  const story = (bound: string) =>
    `{ zablab: 3, ensemble: { servers: 3 }, network: { latency: 1ms..100ms }, steps: [{ at: 0s, start: all }, { at: 3s, kill: leader }], expect: [{ outage: { atMost: ${bound} } }], until: 10s }`;
  const own = folderWith({ 'tight.yaml': story('1s'), 'wide.yaml': story('3s') });
  const fuzz = (...words: string[]) => zablab(['fuzz', ...words, '--workers', '1'], { directory: own.path });
  const [tight, wide] = [
    await fuzz('tight.yaml', '--runs', '100'),
    await fuzz('wide.yaml', '--runs', '10', '--json'),
  ];
  own.remove();
  expect(tight).toMatchObject({
    code: 1,
    out: expect.stringContaining('with other delays (--seed 1/') as string,
  });
  expect(JSON.parse(wide.out)).toMatchObject({
    checked: [{ judged: [{ kind: 'expectation', name: 'expect 0', runs: 3 }] }],
  });
});

it('a failure of what is built in has a location in SARIF, too', () => {
  const failed = {
    subject: 'search',
    shown: 'random runs',
    folder: null,
    kind: 'fault',
    error: 'x',
  } as const;
  const context = contextOf({ env: {}, directory: folder.path } as never, 'en');
  expect(sarifReport({ command: 'check', checked: [failed] }, context)).toContain('"uri": "package.json"');
});
