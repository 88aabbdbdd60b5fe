/** The records of all variants, in the order in which they are shown. */
import { ofConnections } from './ofConnections.ts';
import { ofElection } from './ofElection.ts';
import { ofReconfiguration } from './ofReconfiguration.ts';
import { ofReplication } from './ofReplication.ts';
import { ofSessions } from './ofSessions.ts';
import { ofSnapshots } from './ofSnapshots.ts';
import type { BugRecord, VariantRecord } from './record.ts';

/** The type of each record as it is written. */
type WrittenVariants = typeof ofElection &
  typeof ofReplication &
  typeof ofSnapshots &
  typeof ofReconfiguration &
  typeof ofConnections &
  typeof ofSessions;

export type VariantName = keyof WrittenVariants;

export const variantRecords: Readonly<Record<VariantName, VariantRecord & BugRecord<VariantName>>> = {
  ...ofElection,
  ...ofReplication,
  ...ofSnapshots,
  ...ofReconfiguration,
  ...ofSessions,
  ...ofConnections,
};
