/** The mixture of faults from which a campaign draws its stories. */

export const profileNames = [
  'split-brain',
  'elections',
  'recovery',
  'disk',
  'network',
  'sessions',
  'everything',
] as const;

/**
 * What a campaign tests:
 * - `split-brain`: partitions and isolated leaders, with writes on all sides
 * - `elections`: starts, clocks, held messages, few writes
 * - `recovery`: crashes around disk writes, histories that differ
 * - `disk`: failing disks and power failures
 * - `network`: forgotten connections, lost packets, new addresses
 * - `sessions`: clients with znodes, watches and sessions that move and expire, under all these faults
 * - `everything`: any mixture of faults that ZooKeeper must survive
 */
export type ProfileName = (typeof profileNames)[number];
