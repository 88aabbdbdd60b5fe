/** The clock of this machine, for a host that serves people and other processes. */
import type { Clock } from '../../../clients/host/host.ts';

export const realClock: Clock = {
  dateMs: () => Date.now(),
  // Not `performance`, which takes time to load.
  elapsedUs: () => {
    const [seconds, nanoseconds] = process.hrtime();
    return seconds * 1_000_000 + nanoseconds / 1_000;
  },
  after: (ms, run) => {
    if (ms === 0) {
      const immediate = setImmediate(run);
      return () => clearImmediate(immediate);
    }
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
};
