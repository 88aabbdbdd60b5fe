import { HELD, property } from '../../sim/index.ts';
import type { ZabProcess } from '../server/server.ts';
import { COMMITTING } from './committed.ts';
import { type Course, course } from './course.ts';

/** Source: `leaderLogCompleteness` of the specifications of ZooKeeper's recovery; the Leader Completeness of Raft. */
export const leaderCompleteness = property<null, ZabProcess, Course>({
  name: 'leader completeness',
  mood: 'always',
  countsCases: true,
  watches: COMMITTING,
  init: () => null,
  copy: () => null,
  knows: course,
  observe(_ghost, { kind }, _states, { lost, committedBefore }) {
    if (lost === null) return kind === 'leaderActive' && committedBefore > 0 ? HELD : null;
    const { leader, epoch, zxid, rows } = lost;
    return { rows, values: { leader, epoch, zxid } };
  },
});
