/** The story of an ensemble that only serves: messages and disks are as fast as a test wants them. */
import type { NamedRelease } from '../../model/nearestRelease.ts';
import { RECORDED_VERSION } from '../../scenarios/story/inputs/liveInput.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { withAccessOfFile } from '../../scenarios/story/inputs/clientAccess.ts';

/** A server needs its log from its last snapshots on, so frequent snapshots keep its memory small. */
const SNAP_COUNT = 10_000;

export interface EnsembleOptions {
  /** How many; 3 by default. */
  readonly servers?: number;
  readonly release?: NamedRelease;
  readonly seed?: string;
}

export const servingStory = ({ servers = 3, release, seed = '1' }: EnsembleOptions): Scenario => ({
  zablab: 3,
  name: 'serve',
  ensemble: {
    servers,
    snapCount: SNAP_COUNT,
    ...(servers === 1 ? { standalone: true } : {}),
    ...(release === undefined ? {} : { release }),
  },
  seed,
  steps: [{ at: '0s', start: 'all' }],
  until: '1000h',
  ...fastSurroundings,
});

/** What replaces the network and the disks of a story while it serves. */
export const fastSurroundings = {
  network: { latency: '10us', partitions: 'stall' },
  disk: { append: '1us', sync: '5us' },
} as const;

/**
 * @param uptimeMs - Session ids contain it. With the same ids, a client of an earlier ensemble would take over the session of a new one.
 * @returns The story as a host runs and records it.
 */
export const hostedStory = (story: Scenario, uptimeMs: number): Scenario => ({
  ...story,
  ensemble: { ...withAccessOfFile(story.ensemble), ...(uptimeMs !== 0 && { uptimeMs }) },
  recording: RECORDED_VERSION,
});
