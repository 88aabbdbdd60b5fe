/** The entry of a thread that plays default runs in a build that has all mutations, with one of them switched on. */
import { parentPort, workerData } from 'node:worker_threads';

export interface RunsTask {
  /** Its place in the sample; -1: none. */
  readonly mutation: number;
  readonly runs: readonly number[];
}

export interface RunReport {
  /** -1: the loading of the model. */
  readonly run: number;
  readonly digest: string;
  /** The violated property, or the error. */
  readonly failure: string | null;
  /** The mutations that would have made a difference to a statement or a value. */
  readonly reached: readonly number[];
}

const reached = new Set<number>();
/** No mutation is on, and none is noted as reached. */
const COMPARING = -2;
const shared = Object.assign(globalThis, { currentMutation: workerData as number });

Object.assign(globalThis, {
  noteIf(mutation: number, differs: () => boolean): void {
    if (reached.has(mutation)) return;
    shared.currentMutation = COMPARING;
    try {
      if (differs()) reached.add(mutation);
    } catch {
      reached.add(mutation);
    }
    shared.currentMutation = -1;
  },
  isMutated(mutation: number): boolean {
    if (shared.currentMutation === -1) reached.add(mutation);
    return mutation === shared.currentMutation;
  },
  mutatedField(
    mutation: number,
    object: Record<string, unknown> | undefined,
    field: string,
    other: string,
  ): unknown {
    const value = object?.[field];
    if (shared.currentMutation === -1 && value !== object?.[other]) reached.add(mutation);
    return mutation === shared.currentMutation ? object?.[other] : value;
  },
});

function report(run: number, digest: string, failure: string | null): void {
  parentPort?.postMessage({ run, digest, failure, reached: [...reached] } satisfies RunReport);
  reached.clear();
}

const { defaultSearch } = await import('./exhibits.ts');
report(-1, '', null);

async function play({ mutation, runs }: RunsTask): Promise<void> {
  shared.currentMutation = mutation;
  const subject = defaultSearch({});
  for (const run of runs) {
    try {
      const { digest, failure } = await subject.play(subject.draw(`1/${run}`));
      report(run, digest, failure?.property ?? null);
      if (failure !== null) break;
    } catch (error) {
      report(run, '', `internal error: ${error instanceof Error ? error.message : String(error)}`);
      break;
    }
  }
  parentPort?.postMessage(null);
}

parentPort?.on('message', (task: RunsTask) => void play(task));
