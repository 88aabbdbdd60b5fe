/** Searches for one bug, or for a split brain, from one seed, in a process of the pool. */
import { resolveScenario } from '../../api/runs.ts';
import { seedOfCase } from '../../search/fuzz/fuzzCase.ts';
import { scaled } from '../scale.ts';
import { type Exhibit, defaultSearch, exhibits, searchForBug } from './exhibits.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { SHRINK_ATTEMPTS_MAX } from '../../search/subject.ts';

export interface Task {
  readonly bug: string;
  readonly seed: number;
  /** Number of the first run, and of the first that is not done. */
  readonly from: number;
  readonly runsMax: number;
  readonly cpuMsMax?: number;
}

export interface Trial extends Task {
  readonly runs: number;
  readonly cpuMs: number;
  /** Null: the bug was not found. */
  readonly property: string | null;
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

const WARM_UP_RUNS = scaled(400);
let isWarm = false;

/** The first runs of a process are slow: the engine compiles what they use. */
async function warmUp(): Promise<void> {
  const subject = defaultSearch({ bugs: 'fixed' });
  for (let run = 0; run < WARM_UP_RUNS && !isWarm; run++)
    await subject.play(subject.draw(seedOfCase('warm-up', run)));
  isWarm = true;
}

export async function trial(task: Task): Promise<Trial> {
  const exhibit = exhibits.find(({ name }) => name === task.bug) as Exhibit;
  const subject = searchForBug(exhibit);
  await warmUp();
  let spentMs = 0;
  let runs = task.from;
  while (runs < task.runsMax && spentMs < (task.cpuMsMax ?? Number.POSITIVE_INFINITY)) {
    const beganMs = cpuMs();
    const drawn = subject.draw(seedOfCase(String(task.seed), runs++));
    const { failure, isLast } = await subject.play(drawn);
    spentMs += cpuMs() - beganMs;
    // The search ends only at a failure that its bug is behind.
    if (failure !== null && isLast === true)
      return { ...task, runs, cpuMs: Math.round(spentMs), property: failure.property };
  }
  return { ...task, runs, cpuMs: Math.round(spentMs), property: null };
}

export interface SplitTask {
  /** Null: all bugs that ZooKeeper still has. */
  readonly bug: string | null;
  readonly seed: number;
  readonly cpuMsMax: number;
}

export interface SplitTrial extends SplitTask {
  /** With the shrinking. */
  readonly cpuMs: number;
  /** Of the shrunk story; none if there is none. */
  readonly harms: readonly string[];
  readonly steps: number;
}

/** As `zablab fuzz --find split-brain`. */
export async function splitTrial(task: SplitTask): Promise<SplitTrial> {
  const exhibit = exhibits.find(({ name }) => name === task.bug);
  const find = 'split-brain';
  const subject = exhibit === undefined ? defaultSearch({ find }) : searchForBug(exhibit, { find });
  await warmUp();
  const beganMs = cpuMs();
  const spent = () => ({ ...task, cpuMs: Math.round(cpuMs() - beganMs) });
  for (let run = 0; spent().cpuMs < task.cpuMsMax; run++) {
    const drawn = subject.draw(seedOfCase(String(task.seed), run));
    const { failure, failed = drawn, harm } = await subject.play(drawn);
    if (failure === null || harm === undefined) continue;
    const shrunk = await subject.shrink(failed, failure.property, {
      find,
      attemptsMax: scaled(SHRINK_ATTEMPTS_MAX),
    });
    const done = spent();
    const harms = shrunk === null ? [] : harmsOf(resolveScenario(shrunk.story)).map(({ name }) => name);
    return { ...done, harms, steps: shrunk?.steps ?? 0 };
  }
  return { ...spent(), harms: [], steps: 0 };
}
