import { HELD } from '../../sim/index.ts';
import { indexInChain } from './chain.ts';
import { comparedLength, type Course, course } from './course.ts';
import { SERVING } from './sequences.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

/**
 * The longest sequence holds what others have delivered. A server whose own departs from it lacks what stands there at that point; so it must
 * not have anything that the longest one lacks.
 *
 * Source: Agreement of the Zab paper: if one server delivers a and another b, then one of the two delivers both.
 */
export const agreement = {
  name: 'agreement',
  mood: 'always',
  sentence: 'Of any two servers that serve, one has applied everything that the other has applied.',
  protects: 'safety',
  harm: 'disagree',
  damage: 'Server {server} has applied {entry}, which the longest applied history lacks',
  consequence: 'Servers disagree',
  check: statelessCheck<Course>({
    watches: SERVING,
    knows: course,
    observe(_ghost, seen, _states, known) {
      const { delivered, sequences } = known;
      if (delivered === null || delivered.agrees || delivered.isLate)
        return comparedLength(known, seen) > 0 ? HELD : null;
      const alone = delivered.records.find((record) => indexInChain(sequences.longest, record) < 0);
      if (alone === undefined) return HELD;
      return { rows: [seen.row], values: { server: delivered.server, zxid: alone.zxid } };
    },
  }),
} as const satisfies PropertyRecord;
