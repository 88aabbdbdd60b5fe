import { HELD } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import { sideBySide } from './sideBySide.ts';
import { check, type PropertyRecord } from './record.ts';

/** Who leads an epoch. A list, the newest first. */
interface Leadership {
  readonly epoch: number;
  readonly leader: number;
  /** Row of the trace in which it was established. */
  readonly row: number;
  /** Of this epoch and those before. */
  readonly highest: number;
  readonly before: Leadership | undefined;
}

interface Ghost {
  newest: Leadership | undefined;
}

/**
 * Two may lead at once, in different epochs: one does not know yet that it has been replaced. And FastLeaderElection may well elect two in one
 * round.
 *
 * Source: Leadership 1 and 2 of the Zab TLA+ specifications.
 */
export const leadershipUniqueness = {
  name: 'leadership uniqueness',
  mood: 'always',
  sentence:
    'In each epoch, at most one server gets the promise of a quorum to follow it. Without reconfigEnabled, servers with different lists of voters do not take writes side by side.',
  protects: 'once',
  harm: 'election',
  damage: (p) =>
    `Servers {leaders} ${p.has('epoch') ? 'both take epoch {epoch} as their own' : 'can take writes side by side'}`,
  consequence: 'Two servers get the same epoch or take writes side by side',
  check: check<Ghost>({
    watches: ['epochEstablished', 'leaderEstablished', 'phaseChanged'],
    init: () => ({ newest: undefined }),
    copy: ({ newest }) => ({ newest }),
    observe(ghost, seen, states) {
      const { kind, process: leader, row, data } = seen;
      const leaders = kind === 'epochEstablished' ? null : sideBySide(seen, states);
      const apart = leaders && { rows: [row], values: { leaders, what: 'sideBySide' } };
      if (kind === 'phaseChanged') return apart;
      const held = apart ?? (kind === 'leaderEstablished' ? HELD : null);
      const { epoch } = data as Extract<
        ZabObservation,
        { readonly kind: 'epochEstablished' | 'leaderEstablished' }
      >;
      const highest = ghost.newest?.highest ?? -1;
      let known = epoch > highest ? undefined : ghost.newest;
      while (known !== undefined && known.epoch !== epoch) known = known.before;
      if (known === undefined) {
        ghost.newest = { epoch, leader, row, highest: Math.max(highest, epoch), before: ghost.newest };
        return held;
      }
      if (known.leader === leader) return held;
      return { rows: [known.row, row], values: { epoch, leaders: [known.leader, leader] } };
    },
  }),
} as const satisfies PropertyRecord;
