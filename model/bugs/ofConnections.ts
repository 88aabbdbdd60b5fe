/** The variants of the connections of learners and clients. */
import type { VariantRecord } from './record.ts';

export const ofConnections = {
  'acked-proposal-times-out': {
    title: 'a follower is dropped for a proposal that it has acknowledged',
    sentence:
      'A leader keeps timing a proposal that a follower has already acknowledged, and disconnects that follower syncLimit ticks later.',
    breaks: ['timeouts are kept'],
  },
  'ended-session-connected': {
    title: 'the client of an expired session stays connected',
    sentence: 'A server that applies the expiry of a session leaves the connection of its client open.',
    profile: 'sessions',
    breaks: ['client connections end for a reason'],
  },
} as const satisfies Record<string, VariantRecord>;
