/** The answer of `fuzz --profile split-brain`, and the runs that it offers to open. */
import { readdirSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const SEARCH = ['fuzz', '--profile', 'split-brain', '--workers', '1'];
/** About one run in twelve has a stale read. */
const RUNS = ['--runs', '50'];

interface Answer {
  readonly runsWithout: number;
  readonly clients: { readonly staleAfterSync: { readonly command: string } };
}

function inFolder() {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  const type = (...argv: readonly string[]) => zablab(argv, { directory: folder.path });
  return { type, files: () => readdirSync(folder.path) };
}

const answerIn = <Found = Answer>({ out }: { readonly out: string }): Found =>
  (JSON.parse(out) as { readonly splitBrain: Found }).splitBrain;

it('begins with the answer, leaves no file, and its command shows the stale read', async () => {
  const { type, files } = inFolder();
  const searched = await type(...SEARCH, ...RUNS, '--json');
  expect(searched.err).toMatch(/^profile .*\n(?:\d+ of 50 runs .*\n)*\nNo split brain in 50 runs/);
  const { command } = answerIn(searched).clients.staleAfterSync;
  expect(searched.err).toContain(command);
  expect(files()).toEqual([]);

  const opened = (await type(...command.split(' ').slice(1), '--out', 'kept')).out;
  const [stale = '?'] =
    /old-reader asked server \d at \S+ s, after sync, and got \/overlap = "old"/.exec(
      opened.replaceAll(/\s+/g, ' '),
    ) ?? [];
  const [, saved = ''] = /zablab run (\S+)/.exec(opened) ?? [];
  expect((await type('run', saved, '--until', '70s')).out.replaceAll(/\s+/g, ' ')).toContain(stale);
});

it('counts the same in a report of shards, also if runs were done twice', async () => {
  const { type } = inFolder();
  const whole = answerIn(await type(...SEARCH, '--runs', '4', '--json', '--results', 'all.ndjson'));
  for (const part of ['1', '2'])
    await type(...SEARCH, '--runs', '4', '--shard', `${part}/2`, '--results', part);
  for (const files of [
    ['2', '1'],
    ['1', 'all.ndjson'],
  ])
    expect(answerIn<readonly Answer[]>(await type('report', ...files, '--json'))).toMatchObject([whole]);
  expect(whole.runsWithout).toBe(4);
});

it('reports the failure of a variation, and plays the rest of it for a split brain', async () => {
  const setting = 'variants=ZOOKEEPER-1412';
  const subject = await subjectOf({ profile: 'split-brain', settings: [setting] });
  let run = 0;
  while (run < 200 && (await subject.play(subject.draw(`1/${run}`))).failure === null) run++;
  const { code, out } = await inFolder().type(...SEARCH, '--set', setting, '--only', String(run));
  expect(code).toBe(1);
  expect(out).toMatch(/answers are current[^]*\/overlap[^]*No split brain in 1 run: /);
});

it('keeps the tickTime of each figure in its results', async () => {
  const { type } = inFolder();
  const search = [...SEARCH, '--runs', '6', '--set', 'tickTime=700', '--results', 'all.ndjson'];
  const searched = await type(...search, '--json', '--detail');
  expect(searched.err.replaceAll(/\s+/g, ' ')).toMatch(
    /at most \S+ s \(tickTime 700 ms\).* the slowest in \S+ s with tickTime 700 ms/,
  );
  const splitBrain = { overlaps: { leading: { tickTime: 700 } } };
  expect(JSON.parse(searched.out)).toMatchObject({ verdicts: { slowestTickTime: 700 }, splitBrain });
  const reported = await type('report', 'all.ndjson', '--json');
  expect(JSON.parse(reported.out)).toMatchObject({ slowestTickTime: 700, splitBrain: [splitBrain] });
});
