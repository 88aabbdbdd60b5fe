import { HELD } from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import { indexInChain, isSameRecord } from './chain.ts';
import { comparedLength, type Course, course } from './course.ts';
import { SERVING } from './sequences.ts';
import { place } from './harm.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

/**
 * Two servers that deliver b have delivered the same just before it. What is delivered too late has overtaken nothing but is overtaken: a server that
 * has it in its place has it before what the server has delivered last.
 *
 * Source: Total order of the Zab paper: if one server delivers a before b, then every server that delivers b delivers a, and before b.
 */
export const totalOrder = {
  name: 'total order',
  mood: 'always',
  sentence: 'All servers apply transactions in the same order.',
  protects: 'safety',
  harm: 'disagree',
  damage: (p) =>
    `Server {server} applies {entry} ${place(p, 'after')}, but the longest applied history has it ${place(p, 'expected')}`,
  check: statelessCheck<Course>({
    watches: SERVING,
    knows: course,
    observe(_ghost, seen, _states, known) {
      const { delivered } = known;
      // One transaction has no order.
      const held = comparedLength(known, seen) > 1 ? HELD : null;
      if (delivered === null) return held;
      const { longest } = known.sequences;
      const { server, records, isLate } = delivered;
      let { before } = delivered;
      for (const record of records) {
        const index = indexInChain(longest, record);
        const expected = longest.at(index - 1)?.record;
        if (index >= 0 && (isLate || !isSame(before, expected))) {
          const rows = [longest.at(index)?.row ?? seen.row, seen.row];
          return {
            rows,
            values: { server, zxid: record.zxid, after: before?.zxid, expected: expected?.zxid },
          };
        }
        before = record;
      }
      return held;
    },
  }),
} as const satisfies PropertyRecord;

const isSame = (a: LogRecord | undefined, b: LogRecord | undefined): boolean =>
  a === b || (a !== undefined && b !== undefined && isSameRecord(a, b));
