/**
 * The machine on which the recordings were made, as random delays: two busy cores, loopback, one JVM for each
 * server, a log that is not forced to disk.
 *
 * A capture does not say how long messages, threads and disks took, so each seed draws them. The ranges are those between the log lines of
 * the captured 3.8.0 servers, by role and phase. They have no exponential tails, because every seed must have settled when the recorder
 * looked. The time that a JVM needs is added where a main thread waits for its disk: from outside, it makes no difference which thread was slow.
 */
import type { Latency, WorldOptions } from '../../sim/index.ts';

/** Milliseconds: most from the first range, and this many in a million from the second. */
const mostly = (
  [fastMin, fastMax]: readonly [number, number],
  slowPpm: number,
  [slowMin, slowMax]: readonly [number, number],
): Latency => ({
  kind: 'bimodal',
  fast: [fastMin * 1_000, fastMax * 1_000],
  slow: [slowMin * 1_000, slowMax * 1_000],
  slowPpm,
});

const within = (min: number, max: number): Latency => ({
  kind: 'uniform',
  minUs: min * 1_000,
  maxUs: max * 1_000,
});

export const machineProfile: Required<Pick<WorldOptions, 'network' | 'disk' | 'handOver'>> = {
  network: { latency: { kind: 'bimodal', fast: [50, 300], slow: [300, 3_000], slowPpm: 100_000 } },
  disk: {
    append: { kind: 'constant', us: 1 },
    write: { kind: 'constant', us: 1_000 },
    save: { kind: 'constant', us: 1_000 },
    sync: { kind: 'bimodal', fast: [1, 20], slow: [20, 500], slowPpm: 300_000 },
  },
  handOver: { kind: 'bimodal', fast: [1, 50], slow: [50, 1_000], slowPpm: 50_000 },
};

/** How long snapshots and epoch files take a server in each phase. */
type Part = Readonly<
  Record<'discovery' | 'synchronization', { readonly save: Latency; readonly write: Latency }>
>;

/**
 * `leading`; `elected`: follows a leader that it helped to elect, and is refused until that leader is ready;
 * `joined`: follows a leader that existed before.
 */
export type Parts = Readonly<Record<'leading' | 'elected' | 'joined', Part>>;

/** The first time, when classes are loaded. */
export const fresh: Parts = {
  leading: {
    discovery: { save: mostly([5, 60], 100_000, [60, 150]), write: within(2, 30) },
    synchronization: { save: within(5, 30), write: within(2, 30) },
  },
  elected: {
    discovery: { save: within(5, 30), write: mostly([2, 40], 300_000, [40, 250]) },
    synchronization: { save: within(5, 30), write: mostly([60, 250], 200_000, [250, 450]) },
  },
  joined: {
    discovery: { save: within(5, 30), write: within(2, 60) },
    synchronization: { save: within(5, 30), write: mostly([30, 250], 100_000, [250, 400]) },
  },
};

/** Later times. */
export const used: Parts = {
  leading: {
    discovery: { save: mostly([15, 60], 100_000, [60, 120]), write: within(2, 20) },
    synchronization: { save: within(5, 20), write: within(2, 20) },
  },
  elected: {
    discovery: { save: within(5, 20), write: mostly([2, 30], 350_000, [30, 250]) },
    synchronization: { save: within(5, 20), write: mostly([20, 90], 200_000, [90, 200]) },
  },
  joined: {
    discovery: { save: within(5, 20), write: within(2, 20) },
    synchronization: { save: within(5, 20), write: mostly([5, 60], 100_000, [60, 150]) },
  },
};

/**
 * How long a server stalls when its first election begins; how often and how long after that, and the time
 * between stalls; and how long when it first leads or follows.
 */
export const FIRST_STALL = mostly([2, 40], 120_000, [40, 120]);
export const LATER_STALLS = 4;
export const LATER_STALL = mostly([0, 15], 150_000, [15, 70]);
export const BETWEEN_STALLS = within(5, 60);
export const PART_STALL = mostly([5, 60], 250_000, [60, 150]);

/** The part of the start-up time, in thousandths, after which its ports are open. */
export const LISTENING = { usual: [100, 220], other: [20, 400], otherPercent: 20 } as const;

/** The percentage of sessions that are opened within this short time before the stop. */
export const LATE_PERCENT = 25;
export const LATE_US = 4_000;

/**
 * A JVM that started within a second is as fast as these numbers say. Each additional second makes it slower
 * by a fifth.
 */
export const PACE_PERMILLE = 800;
export const PACE_PERMILLE_PER_SECOND = 200;
