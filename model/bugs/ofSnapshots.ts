/** The variants of snapshots. */
import type { VariantRecord } from './record.ts';

export const ofSnapshots = {
  'trunc-after-snap': {
    title: 'a TRUNC after a SNAP ends the process',
    sentence:
      'A follower that got an uncommitted transaction in a snapshot has no log to cut it from, so it exits each time the next leader tells it to truncate.',
    isOpen: true,
    breaks: ['no protocol violation', 'a leader is established'],
  },
} as const satisfies Record<string, VariantRecord>;
