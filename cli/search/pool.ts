/** The threads of a campaign, from a library (docs/decisions/0008). */
import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import type { Shrunk } from '../../scenarios/index.ts';
import type { Subject } from '../../scenarios/search/subject.ts';
import { runChunk, shrinkFailure } from './fuzzChunk.ts';
import type { ChunkResult, ChunkTask, ShrinkTask } from './fuzzTask.ts';

export interface WorkerPool {
  /** Number of threads. */
  readonly workers: number;
  runChunk(task: ChunkTask): Promise<ChunkResult>;
  shrink(task: ShrinkTask): Promise<Shrunk | null>;
  /** Ends all threads at once; their unfinished tasks are lost. */
  stop(): Promise<void>;
}

export const defaultWorkers = (): number => availableParallelism();

/** For a subject that cannot be sent to a thread, such as a function of a test. Tasks take turns: programs share the globals. */
export function poolOfThisThread(subject: Subject): WorkerPool {
  let turn: Promise<unknown> = Promise.resolve();
  const inTurn = <Result>(work: () => Promise<Result>): Promise<Result> => {
    const done = turn.then(() => setImmediate()).then(work);
    turn = done.catch(() => {});
    return done;
  };
  return {
    workers: 1,
    runChunk: (task) => inTurn(() => runChunk(task, subject)),
    shrink: (task) => inTurn(() => shrinkFailure(task, subject)),
    stop: async () => void (await turn),
  };
}

export function startPool(workers: number): WorkerPool {
  // The package is an ES module, which the bundled command can load only this way.
  const pool = import('tinypool').then(
    ({ Tinypool }) =>
      new Tinypool({
        filename: workerFile(),
        // With a name, the file is loaded before the first task.
        name: 'runChunk',
        // Not the arguments of this process: a test runner has its own.
        execArgv: [],
        minThreads: workers,
        maxThreads: workers,
        idleTimeout: Number.POSITIVE_INFINITY,
        isolateWorkers: false,
      }),
  );
  return {
    workers,
    runChunk: async (task) => (await pool).run(task, { name: 'runChunk' }) as Promise<ChunkResult>,
    shrink: async (task) => (await pool).run(task, { name: 'shrink' }) as Promise<Shrunk | null>,
    stop: async () => (await pool).destroy(),
  };
}

/**
 * The file that threads load: `poolWorker.js` next to this file, or its source in tests and `npm run dev`. A
 * thread
 * of Node 20 cannot read TypeScript, even if its parent can, so it registers `tsx` first.
 */
function workerFile(): string {
  const built = new URL('./poolWorker.js', import.meta.url).href;
  if (!import.meta.url.endsWith('.ts')) return built;
  const tsx = import.meta.resolve('tsx/esm/api');
  const source = built.replace(/js$/, 'ts');
  const lines = [
    `import { register } from ${JSON.stringify(tsx)};`,
    'register();',
    `export const { runChunk, shrink } = await import(${JSON.stringify(source)});`,
  ];
  return `data:text/javascript,${encodeURIComponent(lines.join('\n'))}`;
}
