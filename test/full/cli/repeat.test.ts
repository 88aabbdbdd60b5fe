/** With each option of each search, and each kind of subject, the printed `repeat` command gives the same run. */
import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { optionName } from '../../../cli/arguments/declaration.ts';
import { commands } from '../../../cli/commands/commandTable.ts';
import { folderWith } from '../../cli/terminal.ts';
import { client } from '../../search/execHost.ts';
import { given } from '../../support/given.ts';
import { isFull, oneIn } from '../../support/amount.ts';
import { zablab as command } from './withCode.ts';

const story = (ensemble: string): string =>
  `zablab: 3\nensemble: { ${ensemble} }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 2s, write: { path: /a, value: b } }\nuntil: 6s\n`;
const files = {
  'my story.yaml': story('servers: 2, variants: [ack-before-sync]'),
  // `check` searches only a story that passes as it is written.
  'no write.yaml': story('servers: 2, variants: [ack-before-sync]').replace(/.*write.*\n/, ''),
  'sound.yaml': story('servers: 3'),
  'alone.yaml': story('servers: 1'),
  'zoo.cfg': `tickTime=500\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${[1, 2].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}`,
  // Both fail only under faults. The message of the program tells its runs apart.
  'program.mjs': `export default async (client) => {
    const zk = await client.connect();
    for (let n = 0; n < 20; n++)
      await zk.create('/n' + n).then(() => zk.sleep(500), () => { throw new Error('at ' + client.now()); });
  };`,
  'claim.mjs': `import { always } from 'zablab/test'; export default { story: 'alone.yaml', claim: always(({ atMs, servers }) => atMs < 1000 || servers.every(({ mode }) => mode !== 'down')) };`,
};

const BUG = { bug: 'ack-before-sync', runs: '1' };
const CHECK = { fuzz: '20', workers: '1' };
type Typed = Readonly<Record<string, string | boolean | undefined>>;

const subjects: readonly (readonly [words: readonly string[], usual: Typed])[] = [
  [['fuzz'], BUG],
  [['fuzz'], { ...BUG, profile: 'clients' }],
  [['fuzz', 'my story.yaml'], { runs: '1' }],
  [['fuzz', 'one-write'], BUG],
  [['fuzz', 'zoo.cfg'], BUG],
  [['fuzz', 'program.mjs'], { runs: '6', workers: '1' }],
  [['fuzz', 'claim.mjs'], { runs: '8', workers: '1' }],
  [['fuzz'], { exec: client('plain'), faults: 'loseReply', under: '/a' }],
  [['check', 'no write.yaml'], { ...CHECK, fuzz: '2' }],
  [['check', 'program.mjs'], CHECK],
  [['check', 'claim.mjs'], CHECK],
  [['run', 'program.mjs'], { fuzz: '40' }],
];

/** What is typed to try an option; by default its example. */
const trials: Readonly<Record<string, Typed>> = {
  servers: { servers: '5' },
  seed: { seed: "it's 2" },
  bug: { bug: BUG.bug },
  profile: { profile: 'writes' },
  find: { find: 'lost-write', runs: '200' },
  until: { until: '50s' },
  story: { story: 'sound.yaml' },
  runs: { runs: '9' },
  for: { for: '8s', runs: undefined },
  only: { only: '3', runs: undefined },
  shard: { shard: '2/2' },
  fuzz: { fuzz: '21' },
  faults: { faults: 'kill,powerOff' },
  maxFaults: { maxFaults: '9' },
  client: { client: '1' },
  under: { under: '/' },
  do: { do: 'on create: loseReply', faults: undefined, under: undefined },
  // `exec` is a subject above. `queue` needs Redis, `builtIn` and `homework` are for other subjects, and the others hide failures.
  ...Object.fromEntries(
    ['exec', 'queue', 'builtIn', 'homework', 'tolerate', 'accept', 'exclude'].map((key) => [key, {}]),
  ),
};

interface Document {
  readonly digest?: string;
  readonly failures?: readonly Record<string, unknown>[];
  readonly checked: readonly {
    readonly failures: readonly { [field: string]: unknown; commands: { repeat: string } }[];
  }[];
}

function laboratory() {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  const zablab = async (argv: readonly string[], env = {}) => {
    const { code, out, err } = await command([...argv, '--json'], { directory: folder.path, env });
    const document = JSON.parse(out || '{"checked":[]}') as Document;
    return { code, err, document, failure: document.checked.at(-1)?.failures[0] };
  };
  return { zablab, path: folder.path };
}

const wordsOf = (typed: Typed): string[] =>
  Object.entries(typed).flatMap(([key, value]) =>
    value === undefined ? [] : [optionName(key), ...(value === true ? [] : [String(value)])],
  );
const pick = (from: Record<string, unknown> = {}, keys: string) => keys.split(' ').map((key) => from[key]);
/** The link has the whole capsule, with the ensemble and its settings. */
const capsuleIn = (link: unknown): unknown => String(link).split('#')[1];

describe.each(oneIn(2, subjects))('%j %j', (words, usual) => {
  const { options = {} } = commands.find(({ name }) => name === words[0]) ?? {};
  // All pairs take a quarter of an hour.
  const triesAll = isFull || (words.length === 1 && usual === BUG);
  const tried = oneIn(
    3,
    Object.entries(options).filter(([key]) => triesAll || key === 'set'),
  );

  it.each(tried)('%s', async (key, option) => {
    const { zablab } = laboratory();
    const typed: Record<string, Typed[string]> = {
      ...usual,
      ...(trials[key] ?? { [key]: option.kind === 'flag' || option.example }),
    };
    if (key === 'shard' && 'runs' in usual) typed['runs'] = String(2 * Number(usual['runs']));
    // Two servers seldom lose a write with the usual bug. With this one, each partition splits them.
    if (key === 'find' && ['my story.yaml', 'zoo.cfg'].includes(words[1] ?? ''))
      Object.assign(typed, { find: 'split-brain', bug: 'half-is-a-quorum' });
    if (key === 'faults' && 'exec' in usual) typed['faults'] = 'loseReply,loseRequest';
    if (key === 'only' && 'runs' in usual) {
      // A run that fails, and is not the first.
      const later = { ...usual, runs: String(2 * Number(usual['runs'])), shard: '2/2' };
      typed['only'] = JSON.stringify((await zablab([...words, ...wordsOf(later)])).failure?.['run']);
    }
    const found = await zablab([...words, ...wordsOf(typed)]);
    const isLimited =
      (option.inputs ?? option.needs) !== undefined ||
      `${words[1]} ${key}` === 'zoo.cfg servers' ||
      key === 'history';
    expect(isLimited ? [1, 2] : [1], found.err).toContain(found.code);
    if (found.code === 2) return;
    const line = found.failure?.commands.repeat ?? '';
    const repeat = execFileSync('sh', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' })
      .split('\0')
      .slice(1, -1);
    // No worker is needed, whatever the variable says.
    const again = await zablab(repeat, { ZABLAB_QUEUE: 'no queue' });
    // A slow machine can reach the time limit of shrinking, and the story then depends on its speed.
    const isShrunk = [found, again].every(
      ({ document }) => !JSON.stringify(document).includes('"isOutOfTime":true'),
    );
    const runOf = ({ code, document, failure }: typeof found) => [
      code,
      pick(failure, 'kind name seed'),
      repeat[0] === 'fuzz' && pick(failure, 'run'),
      repeat[0] === 'fuzz' && isShrunk && [capsuleIn(failure?.['link']), pick(failure, 'steps')],
      words[0] === 'fuzz' &&
        isShrunk &&
        !('exec' in usual) &&
        pick(
          given(document.failures?.find(({ run }) => run === failure?.['run'])),
          'event atMs swarm steps story',
        ),
      words[0] === 'run' && document.digest,
    ];
    expect(runOf(again), line).toEqual(runOf(found));
    // For a command, `--do` names the very faults that the search has chosen.
    const isReplaced = 'exec' in usual && ['faults', 'maxFaults'].includes(key);
    expect(repeat).toEqual(
      expect.arrayContaining(option.determines === 'run' && !isReplaced ? [optionName(key)] : []),
    );
  });
});

it.each([
  ['fuzz program.mjs --runs 6 --workers 1', []],
  ['check program.mjs --no-built-in --fuzz 9', []],
  ['run program.mjs --fuzz 9', ['program-N.ndjson', 'program-N.yaml']],
])('%s saves a capsule that fails again', async (line, besides) => {
  const { zablab, path } = laboratory();
  await zablab(line.split(' '));
  const written = readdirSync(path).filter((name) => name.startsWith('program-'));
  expect(written.map((name) => name.replace(/\d+/, 'N'))).toEqual(besides);
  const capsules = readdirSync(join(path, 'zablab-failures')).filter((name) => name.endsWith('.zsim'));
  expect(capsules).toEqual([expect.stringMatching(/^program-1-\d+-/)]);
  expect((await zablab(['check', `zablab-failures/${capsules[0]}`, '--no-built-in'])).code).toBe(0);
});
