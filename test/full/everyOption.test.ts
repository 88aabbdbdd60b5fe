/** Goes through the table of commands: with each kind of input, each option changes what happens, or is refused. */
import { cpSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { optionName, type Options } from '../../cli/arguments/declaration.ts';
import { commands } from '../../cli/commands/commandTable.ts';
import { isFull } from '../support/amount.ts';
import { freePort } from '../support/freePort.ts';
import { client } from '../search/execHost.ts';
import { answerOf, builtProgram, folderWith, repository } from '../cli/host.ts';

const half =
  'zablab: 3\nensemble: { servers: 4, variants: [half-is-a-quorum] }\nsteps:\n  - { at: 0s, start: [1, 2] }\n  - { at: 3s, start: [3, 4] }\nuntil: 8s\n';
const edn = (...lines: readonly string[]): string => lines.map((line) => `{:process ${line}}\n`).join('');
const files = {
  'links.txt': 'https://example.org/#homework=1&student=Ada&leader=1&rung=sid\n',
  'four.cfg': `tickTime=500\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${[1, 2, 3, 4].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}`,
  'zk1.log': ['LOOKING', 'LEADING']
    .map(
      (state, at) =>
        `2024-05-01 10:00:0${at},000 [myid:1] - INFO  [QuorumPeer[myid=1]:QuorumPeer@1455] - ${state}\n`,
    )
    .join(''),
  'overlaps.ndjson': [
    '{"history":1}',
    '{"client":"a","from":0,"to":1,"op":"create","path":"/x","value":"0"}',
    ...[1, 2, 3].map((n) => `{"client":"c${n}","from":2,"to":9,"op":"set","path":"/x","value":"${n}"}`),
    '{"client":"c3","from":10,"to":11,"op":"get","path":"/x","value":"1"}',
  ].join('\n'),
  'overlaps.edn': edn(
    ...['invoke', 'ok'].flatMap((type) =>
      [1, 2, 3].map((n) => `${n}, :type :${type}, :f :write, :value ${n}`),
    ),
    '0, :type :invoke, :f :read',
    '0, :type :ok, :f :read, :value 1',
  ),
  'half.yaml': half,
  'plain.sh': `exec ${client('plain')}`,
  'sound.yaml':
    'zablab: 3\nensemble: { servers: 3 }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 2s, kill: leader }\nuntil: 8s\n',
  'slow.mjs':
    'export default async (client) => { await (await client.connect()).sleep(3000); throw new Error("no"); };',
  'holds.mjs':
    'import { always } from "zablab/test"; export default { story: "sound.yaml", claim: always(({ servers }) => servers.every(({ epoch }) => epoch >= 0)) };',
  'invariant.mjs':
    'import { always } from "zablab/test"; export default { story: "sound.yaml", claim: always(({ atMs }) => atMs < 7000) };',
  'registers.edn': edn(
    '0, :type :invoke, :f :read',
    '0, :type :ok, :f :read, :value nil',
    '0, :type :invoke, :f :cas, :value [nil 2]',
    '0, :type :fail, :f :cas, :value [nil 2]',
  ),
};

const LOSES = 'four.cfg --set variants=half-is-a-quorum --do=0s\tpartition\t1,2';

/** For each command, its line with each kind of input. After a `|` comes a slower one, for options that do not show in the first. */
const lines: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  run: {
    configuration: 'zoo.cfg',
    story: 'half.yaml',
    capsule: 'ephemeral.zsim',
    recording: 'program.ndjson',
    program: 'slow.mjs',
  },
  diagnose: {
    story: 'sound.yaml',
    capsule: 'ephemeral.zsim',
    recording: 'program.ndjson',
    configuration: 'zoo.cfg | zoo.cfg --out o.yaml',
    log: 'zk1.log',
  },
  measure: {
    none: '--runs 1',
    story: 'sound.yaml --runs 1',
    capsule: 'ephemeral.zsim --runs 1',
    recording: 'program.ndjson --runs 1',
    configuration: 'zoo.cfg --runs 1',
  },
  view: {
    none: '',
    story: 'half.yaml',
    capsule: 'ephemeral.zsim',
    recording: 'program.ndjson',
    link: 'http://127.0.0.1:4173/#story=one-write',
    log: 'zk1.log',
    trace: 'pair.ndjson.gz',
  },
  serve: {
    none: '--port 0 --record r.ndjson',
    story: 'sound.yaml --port 0 --record r.ndjson',
    capsule: 'ephemeral.zsim --port 0 --record r.ndjson',
    recording: 'program.ndjson --port 0 --record r.ndjson',
    configuration: 'zoo.cfg --port 0 --record r.ndjson',
  },
  shell: { none: '--record r.ndjson status' },
  check: {
    homework: 'links.txt',
    story: 'half.yaml | half.yaml --built-in --summary s.md',
    capsule: 'ephemeral.zsim | ephemeral.zsim half.yaml --built-in --summary s.md',
    recording: 'program.ndjson | program.ndjson half.yaml --built-in --summary s.md',
    configuration: 'zoo.cfg | zoo.cfg half.yaml --built-in --summary s.md',
    program: 'slow.mjs | slow.mjs half.yaml --built-in --summary s.md',
    invariant: 'invariant.mjs | invariant.mjs half.yaml --built-in --summary s.md',
  },
  fuzz: {
    // A tab keeps the command in one word.
    command: '--exec=.\t./plain.sh --faults loseReply --under /a',
    none: '--profile elections --runs 2 | --profile elections --bug half-is-a-quorum --servers 4 --runs 1',
    story: 'sound.yaml --runs 2 | half.yaml --runs 1',
    capsule: 'ephemeral.zsim --runs 2',
    recording: 'program.ndjson',
    configuration: 'zoo.cfg --runs 2 | four.cfg --bug half-is-a-quorum --runs 1',
    program: 'slow.mjs --runs 2',
    invariant: 'invariant.mjs --runs 2 | holds.mjs --runs 2',
  },
  worker: { none: '' },
  report: { results: 'failed.ndjson' },
  explore: {
    story: 'sound.yaml --states 50 --save s.bin | sound.yaml --until 1s --within 1ms --detail | half.yaml',
    capsule:
      'ephemeral.zsim --states 50 | ephemeral.zsim --until 500ms --within 1ms --states 50 --save s.bin',
    recording: 'program.ndjson --states 50 --save s.bin | program.ndjson --within 1ms --detail',
  },
  replay: { capsule: 'ephemeral.zsim' },
  explain: {
    configuration: LOSES,
    story: 'half.yaml | ack-outlives-log',
    capsule: 'ephemeral.zsim',
    recording: 'program.ndjson',
  },
  shrink: {
    configuration: LOSES,
    story: 'half.yaml',
    capsule: 'ephemeral.zsim',
    recording: 'program.ndjson',
  },
  'check-history': { history: 'stale.ndjson | overlaps.ndjson', registers: 'registers.edn | overlaps.edn' },
  conform: {
    // Without `--real` the command is refused. test/full/apps/conform/real has their effects.
    story: 'half.yaml',
    capsule: 'ephemeral.zsim',
    recording: 'program.ndjson',
  },
  list: { none: '' },
  diff: {
    story: 'half.yaml sound.yaml',
    capsule: 'half.yaml ephemeral.zsim',
    recording: 'half.yaml program.ndjson',
    trace: 'half.yaml pair.ndjson.gz',
  },
};

const port = await freePort();

/** Values to try. By default, the example of the option. */
const values: Readonly<Record<string, readonly string[]>> = {
  servers: ['5'],
  until: ['2500ms', '2100ms', '1ms'],
  set: ['tickTime=700', 'seed=9', 'ensemble.servers=5'],
  within: ['10s', '2ms', '1us'],
  max: ['1ms'],
  maxRounds: ['0'],
  do: ['1s kill 1', '1ms kill 1'],
  release: ['3.8.0', '3.9.5'],
  bugs: ['as-released', 'fixed'],
  story: ['sound.yaml'],
  fuzz: ['2'],
  find: ['equal trees', 'split-brain'],
  runs: ['3', '1'],
  exec: ['exit 0'],
  client: ['2'],
  for: ['0.001s'],
  only: ['1'],
  shard: ['2/2', '1/2'],
  states: ['1'],
  workers: ['1', '2'],
  reads: ['stale', 'linearizable'],
  exclude: ['*'],
  // The file of the example exists, and only new files are compared.
  results: ['new.ndjson'],
  port: [String(port)],
  control: ['0'],
  // A system that lacks this address refuses it, which also shows that the option is read.
  host: ['127.0.0.2'],
  controlHost: ['127.0.0.2'],
  queue: [`redis://127.0.0.1:${port}`],
};

/** What cannot show with these inputs, and why. */
const unseen: Readonly<Record<string, string>> = {
  'measure capsule --seed': 'its latencies are constant',
  'explore recording --out': 'nothing breaks',
  'explain capsule --release': 'a variant breaks it in every release',
  'explain --bugs': 'these stories name their variants',
  'fuzz command --strict': 'no session expires: test/full/execVerdicts.test.ts has one',
  ...Object.fromEntries(
    ['view', 'diagnose', 'measure'].map((name) => [
      `${name} --strict`,
      'these inputs pass: test/full/cli/verdicts.test.ts has others',
    ]),
  ),
  ...Object.fromEntries(
    ['--no-built-in', '--detail', '--page'].map((name) => [`check homework ${name}`, 'no story is run']),
  ),
  'fuzz --accept': 'these inputs meet no known bug: test/full/search/claims.test.ts has one',
  ...Object.fromEntries(
    ['--faults', '--max-faults'].map((name) => [`shrink ${name}`, 'these stories need no other fault']),
  ),
  'view --open': 'it starts a browser',
  'shell --connect': 'it needs a server: test/apps/serve/shell/network.test.ts has one',
};

const program = await builtProgram();

/** @returns All that a command does, without what differs from run to run. */
async function effectsOf(argv: readonly string[]): Promise<{ readonly code: number; readonly all: string }> {
  const folder = folderWith(files);
  cpSync(join(repository, 'test/compat/golden/fc6fb4f3/files'), folder.path, { recursive: true });
  const names = () => readdirSync(folder.path, { recursive: true, encoding: 'utf8' }).sort();
  const before = new Set(names());
  const terminal = {
    directory: folder.path,
    env: { ZABLAB_PAGE: 'http://127.0.0.1:4173/' },
    interrupts: argv[0] === 'serve' || (argv[0] === 'view' && argv.includes('--port')),
  };
  const { code, out, err } = await answerOf(program, argv, terminal);
  const written = names().filter((name) => !before.has(name) && statSync(join(folder.path, name)).isFile());
  // A recording of `serve` follows the real clock after its story.
  const contents = written.map(
    (name) =>
      name + readFileSync(join(folder.path, name), 'utf8').replace(/"startedAt":"[^"]*"(.*)\n[^]*/, '$1'),
  );
  folder.remove();
  // A process that repeats a search has kept its subject, and then says later that the story fails as it is written.
  const notes = err.split(/(?<=\n)/).toSorted();
  const all = [code, out, notes.join(''), ...contents]
    .join('\n')
    // A search prints its progress every ten seconds, which it reaches on a busy machine.
    .replaceAll(/^[\d,]+(?: of [\d,]+)? runs? · .*\n/gm, '')
    .replaceAll(/ in [\d.]+\ss\s+\([^)]*\)|per CPU minute.*|(?:\sin|limit\sof)\s[\d.]+\ss\b/g, '')
    // Where a line is wrapped depends on the digits of those times.
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/"uptimeMs":\d+/g, '')
    .replaceAll(/(?<=127\.0\.0\.1:)\d+/g, (found) => ([4173, port].includes(Number(found)) ? found : ''));
  return { code, all };
}

describe.each(commands)('$name', ({ name, argument, options }) => {
  const inputs = lines[name] ?? {};

  it('has a line for each kind of file that it takes', () => {
    expect(Object.keys(inputs)).toEqual(expect.arrayContaining([...(argument?.takes ?? ['none'])]));
  });

  // Each line of these commands is a search, and all their kinds take ten minutes.
  const isShortened = !isFull && ['check', 'fuzz', 'shrink', 'explore'].includes(name);
  const kinds = Object.entries(inputs).filter(([kind]) => !isShortened || kind === 'story');

  it.each(kinds)('%s', async (kind, all) => {
    let ignored = Object.entries(options).filter(([key]) =>
      [name, `${name} ${kind}`].every((where) => !(`${where} ${optionName(key)}` in unseen)),
    );
    for (const line of all.split('|'))
      if (ignored.length > 0) ignored = await ignoredBy([name, ...line.split(' ').filter(Boolean)], ignored);
    expect(ignored.map(([key]) => optionName(key)).join(' ')).toBe('');
  });
});

/** @returns The options that neither change what a line does, nor are refused. */
async function ignoredBy(
  typed: readonly string[],
  options: [string, Options[string]][],
): Promise<typeof options> {
  const base = await effectsOf(typed);
  // Otherwise each option would seem to change something.
  expect(await effectsOf(typed)).toEqual(base);
  const ignored: typeof options = [];
  for (const [key, option] of options) {
    const flag = optionName(key);
    const at = typed.indexOf(flag);
    const others = at < 0 ? typed : typed.toSpliced(at, option.kind === 'flag' ? 1 : 2);
    const tries =
      option.kind === 'flag'
        ? [at < 0 ? [flag] : []]
        : (values[key] ?? [option.example]).map((value) => [flag, value]);
    let isUsed = false;
    for (const words of tries) {
      const { code, all } = await effectsOf(others.toSpliced(1, 0, ...words));
      expect(code, `${words.join(' ')}: ${all}`).not.toBe(70);
      isUsed = code === 2 || all !== base.all;
      if (isUsed) break;
    }
    if (!isUsed) ignored.push([key, option]);
  }
  return ignored;
}
