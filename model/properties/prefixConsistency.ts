import { HELD } from '../../sim/index.ts';
import { firstDifference } from './chain.ts';
import { comparedLength, type Course, course } from './course.ts';
import { SERVING, treeOf } from './sequences.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

/** Of all the properties the one that says most: agreement and total order follow from it. */
export const prefixConsistency = {
  name: 'prefix consistency',
  mood: 'always',
  sentence: 'Of any two servers that serve, one has applied a prefix of what the other has applied.',
  protects: 'safety',
  harm: 'disagree',
  damage: (p) =>
    `The history of server {server} differs from the longest applied history${p.has('found') && p.has('expected') ? ': it has {found:zxid} in place of {expected:zxid}' : ''}`,
  consequence: 'Servers disagree',
  check: statelessCheck<Course>({
    watches: SERVING,
    knows: course,
    observe(_ghost, seen, states, known) {
      const { delivered } = known;
      if (delivered === null || delivered.agrees || delivered.isLate)
        return comparedLength(known, seen) > 0 ? HELD : null;
      const { longest } = known.sequences;
      const { server, at, begins, records } = delivered;
      const tree = treeOf(server, states);
      const index = begins && tree !== null ? firstDifference(tree, longest) : at;
      const expected = longest.at(index);
      const found = records[index - at];
      return {
        rows: expected === undefined ? [seen.row] : [expected.row, seen.row],
        values: { server, index, expected: expected?.record.zxid, found: found?.zxid },
      };
    },
  }),
} as const satisfies PropertyRecord;
