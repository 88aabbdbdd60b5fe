/** Plays the runs of plain `zablab fuzz` with each mutation of the model, until one fails. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { spanFrom } from '../../search/guided/spans.ts';
import type { RunReport } from './mutantRuns.ts';
import { MutantThread, writeMutants } from './mutantThread.ts';
import { isOfGuard, type Mutation, shuffledMutations } from './mutations.ts';
import { type Score, table } from './tables.ts';

export interface Sample {
  readonly seed: string;
  /** `guards`: all changes of a boundary or an operand in election, leading, learning and synchronisation. */
  readonly count: number | 'guards';
  /** How many runs of the search each mutation gets. */
  readonly runs: number;
  readonly workers: number;
}

/** By the id of a mutation that no run finds. Written by a language model after reading the code. */
type Labels = Readonly<Record<string, readonly [verdict: 'gap' | 'harmless', reason: string]>>;

interface Survivor {
  readonly mutation: Mutation;
  readonly seen: string;
}

/** @param only - Ids, of any sample; none: the whole sample. */
export async function scoreMutations(sample: Sample, only: readonly string[]): Promise<Score> {
  const all = shuffledMutations(sample.seed);
  const whole = sample.count === 'guards' ? all.filter(isOfGuard) : all.slice(0, sample.count);
  const mutations = only.length === 0 ? whole : all.filter(({ id }) => only.includes(id));
  const unknown = only.filter((id) => !mutations.some((one) => one.id === id));
  if (unknown.length > 0) throw new Error(`no such mutation: ${unknown.join(', ')}`);
  const folder = mkdtempSync(resolve('dist/mutant-'));
  const threads = Array.from({ length: sample.workers }, () => new MutantThread(folder));
  try {
    writeMutants(mutations, folder);
    return scoreOf(mutations, await survivorsOf(mutations, threads, sample.runs));
  } finally {
    await Promise.all(threads.map((thread) => thread.end()));
    rmSync(folder, { recursive: true });
  }
}

async function survivorsOf(
  mutations: readonly Mutation[],
  threads: readonly MutantThread[],
  count: number,
): Promise<readonly Survivor[]> {
  const all = Array.from({ length: count }, (_, run) => run);
  const parts = threads.map((thread, index) =>
    thread.play({
      mutation: -1,
      runs: all.filter((run) => Math.floor((run * threads.length) / count) === index),
    }),
  );
  const sound = new Map((await Promise.all(parts)).flat().map((report) => [report.run, report]));
  const alarm = [...sound.values()].find(({ failure }) => failure !== null);
  if (alarm !== undefined) throw new Error(`without a mutation, run ${alarm.run} fails: ${alarm.failure}`);
  const isSound = ({ run, digest }: RunReport): boolean => digest === sound.get(run)?.digest;
  const waiting = [...mutations.entries()];
  const survivors: Survivor[] = [];
  const work = async (thread: MutantThread): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [number, mutation] = next;
      const reaches = (run: number): boolean => sound.get(run)?.reached.includes(number) === true;
      // Any other run is the same with the mutation, and need not be played. A guided run depends on those before it.
      const follows = (run: number): boolean => all.slice(spanFrom(run, undefined).from, run).some(reaches);
      const runs = reaches(-1) ? all : all.filter((run) => reaches(run) || follows(run));
      const reports = await thread.play({ mutation: number, runs }, reaches(-1) ? number : -1);
      const { failure = null, run = -1 } = reports.at(-1) ?? {};
      // A mutation can damage what all runs of a thread share.
      if (run >= 0 && !(await thread.play({ mutation: -1, runs: runs.slice(0, 1) })).every(isSound))
        await thread.end();
      const seen = `${reports.filter((report) => !isSound(report)).length} of ${runs.length}`;
      const result = failure === null ? `survives, changes ${seen}` : `${failure} (run ${run})`;
      console.error(`${mutation.id} ${mutation.path}:${mutation.line} ${mutation.kind}: ${result}`);
      if (failure === null) survivors.push({ mutation, seen });
    }
  };
  await Promise.all(threads.map(work));
  return survivors;
}

function scoreOf(mutations: readonly Mutation[], survivors: readonly Survivor[]): Score {
  const labels = JSON.parse(readFileSync('bench/score/survivors.json', 'utf8')) as Labels;
  const found = mutations.length - survivors.length;
  const harmless = survivors.filter(({ mutation }) => labels[mutation.id]?.[0] === 'harmless').length;
  const harmful = mutations.length - harmless;
  const rows = survivors.map(({ mutation: { id, path, line, kind, before }, seen }) => {
    const [verdict, reason] = labels[id] ?? ['gap', `no label for ${id}`];
    const code = before.replaceAll(/\s+/g, ' ').replaceAll('|', '\\|').replaceAll('`', "'");
    return [
      verdict,
      `${path.slice('model/'.length)}:${line}`,
      `${kind}: \`${code.slice(0, 60).replace(/\\$/, '')}\``,
      seen,
      reason,
    ];
  });
  return {
    totals: `Of ${mutations.length} mutations, ${found} are found and ${harmless} are harmless (model-labelled). That is ${Math.round((100 * found) / harmful)} % of the ${harmful} harmful ones.`,
    details: table(
      ['survivor', 'place', 'mutation', 'runs changed, of those that reach it', 'reason (model-labelled)'],
      rows.toSorted((a, b) => (a.join() < b.join() ? -1 : 1)),
    ),
  };
}
