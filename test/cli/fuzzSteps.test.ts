/** `fuzz --do`: the steps are part of the story of each run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { answerOf, builtProgram, folderWith } from './host.ts';

const folder = folderWith({
  'own.yaml': 'zablab: 3\nensemble: { servers: 3, tickTime: 200 }\nsteps: [{ at: 0s, start: all }]\n',
  'sites.yaml':
    'zablab: 3\nensemble: { servers: 3, tickTime: 200 }\nsites: { east: [1, 2], west: [3] }\nsteps: [{ at: 0s, start: all }]\n',
  'zoo.cfg': `tickTime=200\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}`,
  'program.mjs': 'export default async (client) => { await client.connect(); };',
  'up.mjs': `import { always } from 'zablab/test';
    export default { story: 'own.yaml', faults: false, claim: always(({ atMs, servers }) => atMs < 500 || servers.every(({ mode }) => mode !== 'down')) };`,
});
afterAll(() => folder.remove());

const program = await builtProgram();

/** Splits the line as a shell does. */
function typed(line: string) {
  const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  return answerOf(program, words, { directory: folder.path, columns: 400 });
}

const ONE_RUN = '--runs 1 --workers 1';

it.each(['own.yaml', 'zoo.cfg', '--servers 5', '--set tickTime=200', 'own.yaml --find lost-write'])(
  'fuzz %s has no verdict if a step of --do has no effect',
  async (input) => {
    const { code, out } = await typed(`fuzz ${input} --do "1ms kill leader" ${ONE_RUN}`);
    expect(out).toContain('the step { at: 1ms, kill: leader } found nothing to act on');
    expect(code).toBe(3);
  },
);

it.each(['--servers 5 --do "1s restart 5"', 'sites.yaml --do "1s restart west"'])(
  'fuzz %s passes, and names its step',
  async (line) => {
    const { code, out } = await typed(`fuzz ${line} ${ONE_RUN}`);
    expect([code, out]).toEqual([0, expect.stringContaining('· 1s restart ')]);
  },
);

it('a failure keeps the steps in its capsule, its results and its commands', async () => {
  const steps = '--do "1s write leader /a=1" --do "2s powerOff all for 1s"';
  const search = `fuzz own.yaml --set forceSync=no ${steps}`;
  const { code, out } = await typed(`${search} --runs 2 --shard 2/2 --workers 1 --results lost.ndjson`);
  expect(code).toBe(1);
  expect(out).toContain('✗ answered writes survive');
  const [, capsule = ''] = /zablab explain (\S+)/.exec(out) ?? [];
  expect(readFileSync(join(folder.path, capsule), 'utf8')).toMatch(/"powerOff": ?"all"/);
  const repeat = JSON.stringify(`zablab ${search} --seed 1 --only 1`);
  expect((await typed('report lost.ndjson --json')).out).toContain(repeat);
});

it('a search resumes only after results with the same steps', async () => {
  const withStep = async (step: string) =>
    (await typed(`fuzz own.yaml --do "${step}" ${ONE_RUN} --results steps.ndjson`)).out;
  await withStep('1s restart 1');
  expect(await withStep('1s restart 2')).not.toContain('already');
  expect(await withStep('1s restart 1')).toContain('has the results of 1 run already');
});

it('the story of an invariant gets the steps', async () => {
  expect((await typed(`fuzz up.mjs ${ONE_RUN}`)).code).toBe(0);
  const { code, out } = await typed(`fuzz up.mjs --do "1s kill 1 for 1s" ${ONE_RUN}`);
  expect([code, out]).toEqual([1, expect.stringContaining('fuzz up.mjs --do "1s kill 1 for 1s" --seed 1')]);
});

it.each(['1s kil 1', '1s kill 4', 'kill 1'])('refuses --do "%s" as run does', async (step) => {
  const { err } = await typed(`run --do "${step}"`);
  expect(await typed(`fuzz --do "${step}"`)).toEqual({
    code: 2,
    out: '',
    err: err.replace(/zablab run(?= --do)/, 'zablab fuzz'),
  });
});

it.each([
  ['program.mjs', 'program.mjs and --do'],
  ['--profile elections', '--do and --profile'],
  ['--until 1m', '--do and --until'],
  ['--exec true --runs 2', '--exec --do and --runs'],
])('fuzz %s refuses --do', async (line, options) => {
  expect(await typed(`fuzz ${line} --do "1s kill 1"`)).toEqual({
    code: 2,
    out: '',
    err: `zablab: ${options} cannot be combined\n`,
  });
});
