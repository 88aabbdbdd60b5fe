/** Plays the runs of plain `zablab fuzz` with each mutation of the model, until one fails. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import ts from 'typescript';
import type { RunReport } from './mutantRuns.ts';
import { type Mutation, sampleMutations } from './mutations.ts';
import { RUNS, table } from './tables.ts';

const SAMPLE = { seed: '1', count: 200 } as const;
const RUN_MS_MAX = 30_000;

/** By the id of a mutation that no run finds. Written by a language model after reading the code. */
type Labels = Readonly<Record<string, readonly [verdict: 'gap' | 'harmless', reason: string]>>;

interface Edit {
  readonly path: string;
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** @param only - Ids; none: the whole sample. */
export async function scoreMutations(only: readonly string[]): Promise<string> {
  const mutations = sampleMutations(SAMPLE.seed, SAMPLE.count).filter(
    ({ id }) => only.length === 0 || only.includes(id),
  );
  if (mutations.length < only.length)
    throw new Error(`not all of these are in the sample: ${only.join(', ')}`);
  const labels = JSON.parse(readFileSync('bench/score/survivors.json', 'utf8')) as Labels;
  // A run that does not execute the place of a mutation is the same with it, and need not be played.
  const sound = await play(
    mutations.flatMap(marksOf),
    Array.from({ length: RUNS }, (_, run) => run),
  );
  const alarm = sound.find(({ failure }) => failure !== null);
  if (alarm !== undefined) throw new Error(`without a mutation, run ${alarm.run} fails: ${alarm.failure}`);
  const waiting = [...mutations];
  const survivors: { readonly mutation: Mutation; readonly seen: string }[] = [];
  const work = async (): Promise<void> => {
    for (let mutation = waiting.shift(); mutation !== undefined; mutation = waiting.shift()) {
      const { id, path, start, end, after } = mutation;
      const runs = sound.filter(({ reached }) => reached.includes(id)).map(({ run }) => run);
      const reports = runs.length === 0 ? [] : await play([{ path, start, end, text: after }], runs);
      const failure = reports.at(-1)?.failure ?? null;
      const changed = reports.filter(({ run, digest }) => digest !== sound[run]?.digest).length;
      const seen = `${changed} of ${runs.length}`;
      console.error(
        `${id} ${path}:${mutation.line} ${mutation.kind}: ${failure ?? `survives, changes ${seen}`}`,
      );
      if (failure === null) survivors.push({ mutation, seen });
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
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
  return [
    `Of ${mutations.length} mutations, ${found} are found and ${harmless} are harmless (model-labelled). That is ${Math.round((100 * found) / harmful)} % of the ${harmful} harmful ones.`,
    table(
      ['survivor', 'place', 'mutation', 'runs changed, of those that reach it', 'reason (model-labelled)'],
      rows.toSorted((a, b) => (a.join() < b.join() ? -1 : 1)),
    ),
  ].join('\n\n');
}

function marksOf({ id, path, kind, start, end }: Mutation): readonly Edit[] {
  const mark = `globalThis.reachedPlaces?.add('${id}')`;
  const [before, after] = kind === 'dropped' ? [`{ ${mark}; `, ' }'] : [`(${mark}, `, ')'];
  return [
    { path, start, end: start, text: before },
    { path, start: end, end, text: after },
  ];
}

/** @returns A report for each run up to the first failure. An error of the model or a run that never ends is one, too. */
async function play(edits: readonly Edit[], runs: readonly number[]): Promise<readonly RunReport[]> {
  const folder = mkdtempSync(resolve('dist/mutant-'));
  writeEdited(edits, folder);
  const reports: RunReport[] = [];
  const fail = (failure: string): number => reports.push({ run: -1, digest: '', failure, reached: [] });
  const worker = new Worker(`${folder}/bench/score/mutantRuns.js`, {
    workerData: runs,
    resourceLimits: { maxOldGenerationSizeMb: 1_024, maxYoungGenerationSizeMb: 96 },
  });
  const timer = setTimeout(() => {
    fail('never ends');
    void worker.terminate();
  }, RUN_MS_MAX);
  worker.on('message', (report: RunReport) => {
    reports.push(report);
    timer.refresh();
  });
  worker.on('error', (error: Error) => fail(`internal error: ${error.message}`));
  await new Promise((ended) => worker.on('exit', ended));
  clearTimeout(timer);
  rmSync(folder, { recursive: true });
  return reports;
}

/** Compiles the edited sources into a copy of the build. */
function writeEdited(edits: readonly Edit[], folder: string): void {
  for (const part of ['sim', 'model', 'scenarios', 'bench'])
    cpSync(`dist/${part}`, `${folder}/${part}`, {
      recursive: true,
      filter: (path) => !/\.(?:ts|map)$/.test(path),
    });
  for (const file of new Set(edits.map(({ path }) => path))) {
    const source = edits
      .filter(({ path }) => path === file)
      .toSorted((a, b) => b.start - a.start)
      .reduce(
        (whole, { start, end, text }) => whole.slice(0, start) + text + whole.slice(end),
        readFileSync(file, 'utf8'),
      );
    const compilerOptions = {
      target: ts.ScriptTarget.ES2023,
      verbatimModuleSyntax: true,
      rewriteRelativeImportExtensions: true,
    };
    writeFileSync(
      `${folder}/${file.replace(/ts$/, 'js')}`,
      ts.transpileModule(source, { compilerOptions }).outputText,
    );
  }
}
