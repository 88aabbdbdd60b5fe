/** The story of an ensemble that only serves: messages and disks are as fast as a test wants them. */
import type { Release } from '../../model/index.ts';
import { readTimeFrom } from '../story/syntax/time.ts';
import type { Scenario } from '../story/authored/scenario.ts';

/** What is older than the last snapshots is forgotten: a server that is used for days keeps about 10 MB of transactions. */
const SNAP_COUNT = 10_000;

export interface EnsembleOptions {
  /** How many; 3 by default. */
  readonly servers?: number;
  readonly release?: Release;
  readonly seed?: string;
}

export const servingStory = ({ servers = 3, release, seed = '1' }: EnsembleOptions): Scenario => ({
  zablab: 1,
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
  network: { latency: '10us' },
  disk: { append: '1us', sync: '5us' },
} as const;

/**
 * A session id contains the millisecond in which its server started. After each reset the story begins a millisecond later, up to a second:
 * otherwise a client from before would take over the session of a new one.
 */
export function afterResets(story: Scenario, resets: number): Scenario {
  const laterUs = (resets % 1_000) * 1_000;
  if (laterUs === 0) return story;
  const steps = story.steps.map((step) => {
    const us = 'at' in step ? readTimeFrom(step.at, 0) : null;
    return typeof us === 'number' ? { ...step, at: `${us + laterUs}us` } : step;
  });
  return { ...story, steps };
}
