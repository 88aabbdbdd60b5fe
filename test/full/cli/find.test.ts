/** `fuzz --find`, and guided runs on several threads, in shards and in a file of results. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

interface Document {
  readonly found: boolean;
  readonly runs: number;
  readonly events: number;
  readonly digest: string;
  readonly guided: { readonly runs: number; readonly branches: number };
  readonly failures: readonly [{ readonly run: number; readonly story: object }];
}

function inFolder(files = {}) {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  const type = (...argv: readonly string[]) => zablab(argv, { directory: folder.path });
  const json = async (...argv: readonly string[]) =>
    JSON.parse((await type(...argv, '--json')).out) as Document;
  return { type, json, path: folder.path };
}

/** A longer list of servers is rolled out by restarts. */
const TWO_LISTS = `zablab: 3
ensemble:
  servers: [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, { id: 3, members: [1, 2, 3] }, 4, 5]
  tickTime: 200
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 1s, start: [4, 5] }
  - { at: 2s, restart: 1, members: [1, 2, 3, 4, 5] }
`;

it('finds two leaders and a lost write in a procedure, ends there, and its story has both', async () => {
  const { type, json, path } = inFolder({ 'grow.yaml': TWO_LISTS });
  const { found, runs, failures } = await json(
    'fuzz',
    'grow.yaml',
    '--find',
    'split-brain',
    '--results',
    'all.ndjson',
    '--workers',
    '2',
  );
  expect({ found, runs, reports: failures.length }).toEqual({
    found: true,
    runs: failures[0].run + 1,
    reports: 1,
  });
  expect((await type('report', 'all.ndjson')).code).toBe(0);
  writeFileSync(join(path, 'found.json'), JSON.stringify({ ...failures[0].story, breaks: undefined }));
  const { code, out } = await type('run', 'found.json');
  expect(code).toBe(1);
  expect(out).toMatch(/✗ Split brain: [^]*✗ Lost write: /);
});

it('says that it has found none, and fails for the violations that it has met', async () => {
  const { type } = inFolder();
  const search = ['fuzz', '--find', 'outage', '--profile', 'writes', '--runs', '3', '--workers', '1'];
  const sound = await type(...search);
  expect(sound.code).toBe(0);
  expect(sound.out).toContain('No outage that outlasts its faults was found in 3 runs.');
  const violated = await type(...search, '--bug', 'ack-before-sync');
  expect(violated.code).toBe(1);
  expect(violated.out).toMatch(
    /No\s+harm\s+that\s+is\s+sought\s+followed[^]*--only \d\n✗ proposals are synced before their ACK/,
  );
});

it('guided runs are the same on two threads, in shards that divide their span, and in a file of results', async () => {
  const { json } = inFolder({
    'plain.yaml': 'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }]\n',
  });
  // With few kinds of faults, the levels begin before run 30.
  const search = ['fuzz', 'plain.yaml', '--faults', 'restart,kill', '--runs', '60'];
  const whole = await json(...search, '--workers', '2');
  expect(whole.guided.runs).toBeGreaterThan(20);
  const partOf = (shard: string) =>
    json(...search, '--shard', shard, '--workers', '1', '--results', 'parts.ndjson');
  const [one, other] = [await partOf('1/2'), await partOf('2/2')];
  expect(one.events + other.events).toBe(whole.events);
  expect(one.guided.branches + other.guided.branches).toBe(whole.guided.branches);
  const resumed = await json(...search, '--workers', '1', '--results', 'parts.ndjson');
  expect(resumed).toMatchObject({ digest: whole.digest, guided: whole.guided, reusedRuns: 60 });
});
