/** Stories of older formats, in the current one. */
import type { Scenario } from './authored/scenario.ts';

/** @returns The same run in format 2. In format 1 a healed link delivered at once. */
export const migrated = (story: Scenario): Scenario =>
  story.zablab === 1 ? { ...story, zablab: 2, network: { partitions: 'stall', ...story.network } } : story;

/** @returns Whether only its old format makes the links of a story deliver at once. */
export const stallsByFormat = ({ zablab, network }: Scenario): boolean =>
  zablab === 1 && network?.partitions === undefined;
