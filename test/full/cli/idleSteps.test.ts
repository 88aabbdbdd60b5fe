/** A search first says which steps have no effect even without added faults. */
import { afterAll, expect, it } from 'vitest';
import { folderWith } from '../../cli/terminal.ts';
import { zablab as command } from './withCode.ts';

const story = (format: number, ...steps: readonly string[]): string =>
  `zablab: ${format}\nensemble: { servers: 3, spare: [4] }\nsteps: [{ at: 0s, start: all }, ${steps.join(', ')}]\nuntil: 30s\n`;
const replace = (more = '') => [
  '{ at: 5s, kill: 1 }',
  '{ at: 10s, start: 4 }',
  `{ at: 20s, reconfig: { add: [4], remove: [1]${more} } }`,
];

const folder = folderWith({
  'old.yaml': story(2, ...replace()),
  'new.yaml': story(3, ...replace()),
  'named.yaml': story(3, ...replace(', through: 1')),
  'waits.yaml': story(3, '{ after: 2nd leaderEstablished, write: { path: /a, value: 1 } }'),
  'vain.yaml': story(3, '{ after: 99th leaderEstablished, write: { path: /a, value: 1 } }'),
  'claim.mjs': `import { always } from 'zablab/test'; export default { story: 'old.yaml', claim: always(({ servers }) => servers.every(({ epoch }) => epoch < 99)) };`,
  'program.mjs': `export default async function (client) { await (await client.connect()).exists('/').catch(() => {}); await client.sleep(30000); }`,
});
afterAll(() => folder.remove());

const zablab = (line: string) => command(line.split(' '), { directory: folder.path });
const idleIn = (json: string): readonly string[] =>
  (JSON.parse(json) as { checked: { idleSteps: { sentence: string }[] }[] }).checked.flatMap(
    ({ idleSteps }) => idleSteps.map(({ sentence }) => sentence),
  );

it.each([
  'fuzz old.yaml --runs 3 --workers 1',
  'fuzz old.yaml --runs 3 --workers 1 --find outage',
  'fuzz claim.mjs --runs 3 --workers 1',
  'check claim.mjs --fuzz 3 --workers 1 --no-built-in',
  'run program.mjs --story old.yaml --fuzz 2',
])('%s names the step, the reason and the cure', async (line) => {
  // With --json, the text goes to standard error.
  const { out, err } = await zablab(`${line} --json`);
  expect(err).toContain('even without added faults');
  expect(err.split('even without')[0]).not.toMatch(/was found|passed|runs +\d/);
  expect(err).not.toContain('optional');
  expect(idleIn(out)).toEqual([expect.stringMatching(/reconfig.*at that time: 1/)]);
});

it('check gives such a story no verdict, and does not search it', async () => {
  const { code, out } = await zablab('check old.yaml --fuzz 3 --workers 1');
  expect(code).toBe(3);
  expect(out).toMatch(/even without added faults.*reconfig.*at that time: 1[^]*not searched/);
});

it.each(['named', 'vain'])('does not advise `optional` for %s.yaml', async (name) => {
  const { out, code } = await zablab(`fuzz ${name}.yaml --runs 3 --workers 1 --json`);
  expect([code, idleIn(out)]).toEqual([3, [expect.not.stringMatching(/optional/)]]);
});

it.each(['new', 'waits'])('passes %s.yaml without a note', async (name) => {
  const { out, code } = await zablab(`fuzz ${name}.yaml --runs 20 --bugs fixed --workers 1 --json`);
  expect([code, idleIn(out)]).toEqual([0, []]);
});
