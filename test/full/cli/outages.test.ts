/** What the commands say of runs that did not recover, of a harm that was not reached, and of two leaders. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const storyOf = (ensemble: string, steps: string, until = '5s'): string => `zablab: 3
ensemble: { ${ensemble} }
steps:
  - { at: 0s, start: all }
${steps.replaceAll(/^/gm, '  - ')}
until: ${until}
`;

const lockWith = (last: string): string =>
  storyOf(
    'servers: 3',
    `{ at: 1s, create: { path: /turn, ephemeral: true, by: ann, through: 3, timeout: 4s } }
{ at: 2s, isolate: ann, with: [3], for: 20s }
{ at: 2.1s, restart: [1, 2] }
${last}`,
    '20s',
  );

const folder = folderWith({
  'few.yaml': storyOf('servers: 3, tickTime: 200', '{ at: 2s, kill: [1, 2] }'),
  'empty.yaml': storyOf(
    'servers: 3, tickTime: 200, dbAutocreate: false, maxNotificationInterval: 2000',
    '{ at: 1s, kill: all }\n{ at: 2s, loseDisk: [1, 2] }\n{ at: 3s, start: all }',
  ),
  'alone.yaml': storyOf(
    'servers: 1, standalone: true',
    '{ at: 1s, write: { path: /x, value: "1" } }\n{ at: 2s, kill: 1 }\n{ at: 2.5s, loseDisk: 1 }\n{ at: 3s, start: 1 }',
  ),
  'early.yaml': lockWith('{ at: 9s, create: { path: /turn, ephemeral: true, by: bob, through: 1 } }'),
  'late.yaml': lockWith('{ at: 15s, create: { path: /turn, ephemeral: true, by: bob, through: 1 } }'),
  'gap.yaml': storyOf(
    'servers: 3',
    `${['a', 'b', 'c', 'd', 'e'].map((name, at) => `{ at: 1.${at}s, create: { path: /${name}, by: ${name} } }`).join('\n')}
{ at: 2s, write: { path: /x, value: "1" } }`,
  ),
});
afterAll(() => folder.remove());

async function type(...argv: readonly string[]) {
  const answer = await zablab(argv, { directory: folder.path });
  return { ...answer, said: answer.out.replaceAll(/\s+/g, ' ') };
}

const OUTAGE = ['--find', 'outage', '--workers', '1'];
/** For a story that has the outage in each run. After a single run, no other searches follow. */
const ONE_RUN = ['--only', '0'];

it('does not say "No outage" of runs that did not recover, and opens one', async () => {
  const { code, said } = await type('fuzz', 'few.yaml', ...OUTAGE, '--runs', '2', '--results', 'few.ndjson');
  const answer =
    '2 of 2 runs did not recover: · 2 runs: the story itself leaves no quorum, or cuts a server off zablab fuzz few.yaml --find outage --seed 1 --only 0';
  expect(code).toBe(3);
  expect(said).toContain(answer);
  expect(said).not.toContain('No outage');
  expect((await type('report', 'few.ndjson')).said).toContain(answer);
  const one = await type('fuzz', 'few.yaml', ...OUTAGE, '--only', '0');
  expect(one.said).toMatch(/The story of this run.* kill: \[ 1, 2 \].* http:\S+#file=/);
});

it('prints the summary before the report of an outage, whose story is short and in one language', async () => {
  const { code, out, said } = await type(
    'fuzz',
    'empty.yaml',
    ...OUTAGE,
    ...ONE_RUN,
    '--results',
    'empty.ndjson',
  );
  expect(code).toBe(1);
  expect(out.indexOf('\ndigest')).toBeLessThan(out.indexOf('\n✗ Outage: '));
  expect(Number(/until: ([\d.]+)s/.exec(out)?.[1])).toBeLessThan(20);
  expect(new Set(said.match(/watched for \d+ s/g)).size).toBe(1);
  const chinese = await type('report', 'empty.ndjson', '--lang', 'zh-CN');
  expect(chinese.said).toContain('集群有领导者');
  expect(chinese.said).not.toContain('“the ensemble');
});

it('`report` says that a harm was looked for and not found', async () => {
  const search = ['--profile', 'writes', '--runs', '2', '--workers', '1', '--results', 'none.ndjson'];
  await type('fuzz', '--find', 'different-data', ...search);
  const sentence = 'No servers that keep serving different data were found in 2 runs.';
  expect((await type('report', 'none.ndjson', '--out', 'none.html')).said).toContain(sentence);
  expect(readFileSync(join(folder.path, 'none.html'), 'utf8')).toContain(sentence);
});

it('`shrink` writes nothing if it does not reach the harm', async () => {
  const { code, err } = await type('shrink', 'empty.yaml', '--find', 'lost-write', '--out', 'short.yaml');
  expect([code, existsSync(join(folder.path, 'short.yaml'))]).toEqual([2, false]);
  expect(err).toContain('no lost write was reached');
});

it('says that a failure is of another bug than the one that was asked for', async () => {
  const ofBug = async (bug: string) =>
    (await type('fuzz', 'gap.yaml', '--bug', bug, '--runs', '1', '--workers', '1')).said;
  expect(await ofBug('ack-before-sync')).not.toContain('you asked for with --bug');
  const moved = folderWith({
    'moved.yaml': storyOf(
      'servers: 3, release: 3.4.5',
      '{ at: 1s, kill: [1, 3] }\n{ at: 2s, newAddress: 3 }\n{ at: 3s, start: 3 }',
    ),
  });
  const words = ['--bug', 'ZOOKEEPER-2355', '--release', '3.4.5', ...ONE_RUN];
  const { out } = await zablab(['fuzz', 'moved.yaml', ...OUTAGE, ...words], { directory: moved.path });
  moved.remove();
  expect(out.replaceAll(/\s+/g, ' ')).toContain('This is ZOOKEEPER-1506, and not ZOOKEEPER-2355');
});

it('`run` keeps two leaders apart from outages, and names two holders only while the first is unaware', async () => {
  const { out, said } = await type('run', 'early.yaml');
  expect(out).toMatch(/^two leaders +9\.\d+.s .* served as leader/m);
  expect(said).toMatch(/two holders bob got \/turn from server 1 at 9\.\d+ s\. ann had it since 1\.\d+ s/);
  expect(JSON.parse((await type('run', 'late.yaml', '--json')).out)).toMatchObject({ twoHolders: [] });
});

it('calls no create a session change, and no standalone server a leader', async () => {
  expect((await type('run', 'gap.yaml')).said).toContain(
    'proposes 1.12: /x = 1 (1.11 opened or closed a session)',
  );
  expect((await type('run', 'alone.yaml')).said).toContain('but standalone server 1 has no /x');
});
