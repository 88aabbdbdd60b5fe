/** One build has all mutations of a sample, so that a thread keeps its compiled code from one mutation to the next. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import ts from 'typescript';
import type { RunReport, RunsTask } from './mutantRuns.ts';
import type { Mutation } from './mutations.ts';

const RUN_MS_MAX = 30_000;

export class MutantThread {
  private readonly folder: string;
  private worker: Worker | null = null;

  constructor(folder: string) {
    this.folder = folder;
  }

  /**
   * @param atLoad - A mutation that acts while the model is loaded, which needs a new thread.
   * @returns A report for each run up to the first failure. A run that never ends, or takes all memory, is one, too.
   */
  async play(task: RunsTask, atLoad = -1): Promise<readonly RunReport[]> {
    if (atLoad >= 0) await this.end();
    this.worker ??= new Worker(`${this.folder}/bench/score/mutantRuns.js`, {
      workerData: atLoad,
      resourceLimits: { maxOldGenerationSizeMb: 1_024, maxYoungGenerationSizeMb: 96 },
    });
    const { worker } = this;
    const reports: RunReport[] = [];
    const failure = await new Promise<string | null>((resolve) => {
      const timer = setTimeout(() => resolve('never ends'), RUN_MS_MAX);
      const end = (why: string | null): void => {
        clearTimeout(timer);
        resolve(why);
      };
      worker.removeAllListeners('message').removeAllListeners('error');
      worker.on('error', (error: Error) => end(`internal error: ${error.message}`));
      worker.on('message', (report: RunReport | null) => {
        if (report === null) return end(null);
        reports.push(report);
        timer.refresh();
      });
      worker.postMessage(task);
    });
    if (failure !== null || atLoad >= 0) await this.end();
    return failure === null ? reports : [...reports, { run: -1, digest: '', failure, reached: [] }];
  }

  async end(): Promise<void> {
    await this.worker?.terminate();
    this.worker = null;
  }
}

/** Copies the build, and compiles the sources again in which each mutation asks whether it is switched on. */
export function writeMutants(mutations: readonly Mutation[], folder: string): void {
  for (const part of ['sim', 'model', 'scenarios', 'clients', 'search', 'apps', 'api', 'bench'])
    cpSync(`dist/${part}`, `${folder}/${part}`, {
      recursive: true,
      filter: (path) => !/\.(?:ts|map)$/.test(path),
    });
  const compilerOptions = {
    target: ts.ScriptTarget.ES2025,
    verbatimModuleSyntax: true,
    rewriteRelativeImportExtensions: true,
  };
  const numbered = mutations.map((mutation, number) => ({ ...mutation, number }));
  for (const file of new Set(mutations.map(({ path }) => path))) {
    const source = readFileSync(file, 'utf8');
    const own = numbered
      .filter(({ path }) => path === file)
      .toSorted(
        (a, b) =>
          a.start - b.start ||
          b.end - a.end ||
          Number(a.kind === 'neighbour') - Number(b.kind === 'neighbour'),
      );
    const { outputText } = ts.transpileModule(withSwitches(source, 0, source.length, own), {
      compilerOptions,
    });
    writeFileSync(`${folder}/${file.replace(/ts$/, 'js')}`, outputText);
  }
}

/** @param mutations - Those between the two offsets, each before those that it contains. */
function withSwitches(
  source: string,
  from: number,
  to: number,
  [first, ...rest]: readonly (Mutation & { readonly number: number })[],
): string {
  if (first === undefined) return source.slice(from, to);
  const { start, end, number, kind, before, after } = first;
  const inner = withSwitches(
    source,
    start,
    end,
    rest.filter((one) => one.start < end),
  );
  const later = withSwitches(
    source,
    end,
    to,
    rest.filter((one) => one.start >= end),
  );
  const [field, other] = [before, after].map((text) => /\w+$/.exec(text)?.[0]);
  const original = source.slice(start, end);
  // An expression that is given the outbox has effects, and must not be evaluated for a comparison.
  const differs = /\bout\s*[,)]/.test(original) ? 'true' : `(${original}) !== (${after})`;
  const replaced = `((currentMutation === -1 ? noteIf(${number}, () => ${differs}) : currentMutation === ${number}) ? (${after}) : (${inner}))`;
  const switched = {
    boundary: replaced,
    operand: replaced,
    dropped: `{ if (!isMutated(${number})) ${inner} }`,
    negated: `(isMutated(${number}) === !(${inner}))`,
    neighbour: `mutatedField(${number}, ${inner.replace(/\??\.\w+$/, '')}, '${field}', '${other}')`,
  };
  return source.slice(from, start) + switched[kind] + later;
}
