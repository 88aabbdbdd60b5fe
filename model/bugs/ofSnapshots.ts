/** The variants of snapshots. */
import type { VariantRecord } from './record.ts';

export const ofSnapshots = {
  'trunc-after-snap': {
    title: 'a TRUNC after a SNAP ends the process',
    sentence:
      'A learner that got an uncommitted transaction in a snapshot has no log to cut it from. It exits at the TRUNC of the next leader, after each start (all releases so far).',
    isOpen: true,
  },
} as const satisfies Record<string, VariantRecord>;
