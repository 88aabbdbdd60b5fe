/** Settings of V8. They hold for a whole process, so they are changed only in that of the command. */

const inlineLess = '--max-inlined-bytecode-size-cumulative=200';

/** Maglev, V8's cheaper compiler, bridges the wait. */
const optimiseLater = '--invocation-count-for-turbofan=300000';

/** V8 would conclude from some long-lived objects that later ones from the same line live long, too. */
const noPretenuring = '--no-allocation-site-pretenuring';

/** The heap would grow to four times what is in use. */
const smallHeap = '--heap-growing-percent=100';

/** So few young objects survive that further threads only add CPU time. */
const oneScavenger = '--no-parallel-scavenge';

/** A new thread would collect often while its young generation grows from 1 MB to this size. */
const grownYoungGeneration = '--min-semi-space-size=16';

/** Each full collection discards the compiled code that refers to an object of an earlier run. */
const lateFullCollection = '--initial-old-space-size=200';

/** Most loops have a turn for each server, so a copy of the first turn costs more to compile than it saves. */
const noLoopPeeling = '--no-maglev-loop-peeling';

/** Half of the CPU time of a few thousand short runs would go to the compiler. */
const shortRuns = [
  optimiseLater,
  inlineLess,
  noLoopPeeling,
  noPretenuring,
  smallHeap,
  oneScavenger,
  grownYoungGeneration,
  lateFullCollection,
] as const;

const settings = {
  shortRuns,
  /** The search for a table keeps hundreds of runs, and so does the search for its remedies in another thread. Both must fit into 600 MB. */
  keptRuns: [...shortRuns, '--heap-growing-percent=50', '--initial-old-space-size=120'],
  /** A short run and its replays are over before most compiled code would pay for itself. */
  shortRun: ['--invocation-count-for-maglev=4000', '--invocation-count-for-turbofan=60000', oneScavenger],
  longRun: [noPretenuring, smallHeap, oneScavenger, inlineLess],
  /** While the search goes deeper, all worlds are kept. */
  exploration: [noPretenuring],
} as const satisfies Record<string, readonly string[]>;

export type Work = keyof typeof settings;

let isOwnProcess = false;
const applied = new Set<Work>();

/** Says that the process runs the command and nothing else. */
export function claimProcess(): void {
  isOwnProcess = true;
}

/** Code that is loaded after this cannot use a cache that was made with other settings, so call it as late as possible. */
export async function tuneEngine(work: Work): Promise<void> {
  if (!isOwnProcess || applied.has(work)) return;
  applied.add(work);
  const { setFlagsFromString } = await import('node:v8');
  for (const flag of settings[work]) setFlagsFromString(flag);
}
