import { HELD } from '../../sim/index.ts';
import { epochOf } from '../zxid.ts';
import { COMMITTING } from './committed.ts';
import { type Course, course } from './course.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

/** Source: `leaderLogCompleteness` of the specifications of ZooKeeper's recovery; the Leader Completeness of Raft. */
export const leaderCompleteness = {
  name: 'leader completeness',
  mood: 'always',
  sentence: 'An established leader has every transaction that leaders of older epochs committed.',
  protects: 'safety',
  harm: 'lost',
  damage: (p) =>
    p.has('newest')
      ? 'Server {leader} commits {entry}, which the leader of epoch {newest} lacks'
      : 'Server {leader} leads without {entry}, which was committed',
  consequence: 'A committed write is lost',
  about: ['loss'],
  check: statelessCheck<Course>({
    watches: COMMITTING,
    knows: course,
    observe(_ghost, { kind }, _states, { lost, committedBefore }) {
      if (lost === null) return kind === 'leaderEstablished' && committedBefore > 0 ? HELD : null;
      const { leader, epoch, zxid, rows } = lost;
      if (kind === 'committed')
        return { rows, values: { leader, epoch: epochOf(zxid), zxid, newest: epoch } };
      return { rows, values: { leader, epoch, zxid } };
    },
  }),
} as const satisfies PropertyRecord;
