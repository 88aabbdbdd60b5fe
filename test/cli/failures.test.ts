/** What each command does with a failure, from a stored story or capsule. `test/full/cli` has the options and the searches. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { capsuleOf, readStory, resolveScenario, runScenario, writeCapsule } from '../../api/index.ts';
import { given } from '../support/given.ts';
import { folderWith, zablab } from './terminal.ts';
import { freePort } from '../support/freePort.ts';

const HALVES = `zablab: 3
ensemble: { servers: 4, tickTime: 200, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, partition: [[1, 2], [3, 4]] }
  - { at: 0s, start: all }
  - { at: 1s, clock: 1, rate: 1.1 }
until: 2s
`;
const UPGRADE = `zablab: 3
ensemble: { servers: 3, tickTime: 200, release: 3.4.14 }
steps: [{ at: 0s, start: all }, { at: 1s, write: { path: /a, value: x } }, { at: 2s, restart: all, release: 3.6.4 }]
`;
const FULL_DISK = `zablab: 3
ensemble: { servers: 3, tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 2s, fillDisk: 3, for: 100ms }
  - { at: 2s, write: { through: 1, path: /a, value: x }, optional: true }
  - { at: 7s, write: { through: 2, path: /b, value: x, client: 2 } }
until: 8s
`;
const property = 'quorum behind a decision';

const folder = folderWith({
  'stored.zsim': writeCapsule(given(capsuleOf(readStory(HALVES).scenario, { property }))),
  'halves.yaml': HALVES,
  'full.yaml': FULL_DISK,
  'down.yaml': `zablab: 3
ensemble: { servers: 3, tickTime: 200 }
steps: [{ at: 0s, start: all }, { at: 1s, kill: 1 }, { at: 1s, write: { path: /a, value: v, through: 3 } }]
expect: [{ mode: { 1: follower } }]
until: 2s
`,
  'upgrade.yaml': UPGRADE,
});
afterAll(() => folder.remove());

async function typed(line: string) {
  const answer = await zablab(line.split(' '), { directory: folder.path });
  return { ...answer, out: answer.out.replaceAll(/\s+/g, ' ') };
}

it('check names the step that a failure needs', async () => {
  const { code, out } = await typed('check down.yaml --no-built-in');
  expect([code, out]).toEqual([1, expect.stringContaining('without the step { at: 1s, kill: 1 }')]);
});

it('check --accept passes a story that fails by the named bug', async () => {
  expect(runScenario(resolveScenario(readStory(UPGRADE).scenario)).verdict).toBe('failed');
  const { code, out } = await typed(
    'check upgrade.yaml --no-built-in --fuzz 1 --faults reset --workers 1 --accept all,startsWithSnapshot',
  );
  expect(code, out).toBe(0);
});

it('the --accept that hides the failure of a story as it is written keeps "all"', async () => {
  const { code, out } = await typed('fuzz full.yaml --find split-brain --runs 1 --workers 1 --accept all');
  expect([code, out]).toEqual([1, expect.stringContaining('use --accept all,deleted-log-stays-open')]);
});

it('replay violates the property of a capsule again', async () => {
  const { code, out } = await typed('replay stored.zsim');
  expect([code, out]).toEqual([0, expect.stringContaining(`"${property}" is violated`)]);
});

it('explain names the property, the bug and a fault of a capsule', async () => {
  const { code, out } = await typed('explain stored.zsim');
  expect(code).toBe(0);
  for (const part of [`"${property}"`, 'half-is-a-quorum (injected)', 'partitioned: 1 and 2 | 3 and 4'])
    expect(out).toContain(part);
});

it('shrink writes a smaller story that violates the same property', async () => {
  expect((await typed('shrink halves.yaml --out short.yaml')).code).toBe(0);
  const { scenario } = readStory(readFileSync(join(folder.path, 'short.yaml'), 'utf8'));
  expect(scenario.ensemble.servers).toBe(2);
  expect(scenario.steps.filter((step) => 'clock' in step)).toEqual([]);
  expect(scenario.breaks).toContain(property);
  expect(runScenario(resolveScenario(scenario)).verdict).toBe('passed');
});

it('fuzz --find answers questions about the harm, and report shows the search', async () => {
  const { out } = await typed('fuzz halves.yaml --find split-brain --workers 1 --results all.ndjson --json');
  const { found, checked } = JSON.parse(out) as { found: boolean; checked: { failures: object[] }[] };
  expect([found, checked[0]?.failures[0]]).toMatchObject([
    true,
    { report: { answers: { faults: { count: 0 }, healing: { heals: false } } } },
  ]);
  expect((await typed('report all.ndjson --out all.html')).code).toBe(0);
  const page = readFileSync(join(folder.path, 'all.html'), 'utf8');
  expect(page).toContain('halves.yaml');
  expect(page).toContain('about 1 in 1 further runs');
});

it('explore passes a write in every order, and fails it with a bug', async () => {
  const line = 'explore election --servers 2 --bound writes=1';
  expect(await typed(line)).toMatchObject({ code: 0, out: expect.stringContaining('complete') as unknown });
  const { code, out } = await typed(`${line} --set variants=ack-before-sync`);
  expect([code, out]).toEqual([
    1,
    expect.stringContaining('"proposals are synced before their ACK" is violated'),
  ]);
});

it('worker needs a queue, and says so if no Redis is there', async () => {
  const { code, err } = await typed('worker');
  expect([code, err]).toEqual([2, expect.stringContaining('--queue')]);
  const absent = await typed(`worker --queue redis://127.0.0.1:${await freePort()}`);
  expect([absent.code, absent.err]).toEqual([2, expect.stringContaining('no Redis server answers')]);
});

it('conform --real names what it lacks', async () => {
  const { code, err } = await typed('conform one-write --real absent.jar');
  expect([code, err]).toEqual([2, expect.stringMatching(/absent\.jar|Linux/)]);
});
