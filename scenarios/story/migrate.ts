/** Stories of older formats, in the current one. */
import type { Scenario } from './authored/scenario.ts';

/**
 * @returns The story in format 3, with the two defaults of format 1 written out. It has the same run, unless its faults overlap or a
 * request finds no server.
 */
export function migrated<Story extends Scenario>(story: Story): Story {
  if (story.zablab !== 1) return { ...story, zablab: 3 };
  const ensemble = { ...story.ensemble, clientExpiry: story.ensemble.clientExpiry ?? false };
  return { ...story, zablab: 3, ensemble, network: { partitions: 'stall', ...story.network } };
}

/** @returns Whether only its old format makes the links of a story deliver at once. */
export const stallsByFormat = ({ zablab, network }: Scenario): boolean =>
  zablab === 1 && network?.partitions === undefined;
