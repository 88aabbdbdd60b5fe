/** The entry of a thread that plays default runs with a changed model, and reports each. */
import { parentPort, workerData } from 'node:worker_threads';
import { searches } from './exhibits.ts';

export interface RunReport {
  readonly run: number;
  readonly digest: string;
  /** The violated property, or the error. */
  readonly failure: string | null;
  /** The marked places that it has executed. */
  readonly reached: readonly string[];
}

const reached = new Set<string>();
Object.assign(globalThis, { reachedPlaces: reached });

const subject = searches.default({});
for (const run of workerData as readonly number[]) {
  const { digest, failure } = await subject.play(subject.draw(`1/${run}`));
  const report: RunReport = { run, digest, failure: failure?.property ?? null, reached: [...reached] };
  reached.clear();
  parentPort?.postMessage(report);
  if (failure !== null) break;
}
