/** In which order a server delivers what leaders proposed. */
import { HELD } from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import { epochOf } from '../zxid.ts';
import { indexOfRecord, isSameRecord } from './chain.ts';
import { type Course, course } from './course.ts';
import { PROPOSING, proposerOf } from './proposals.ts';
import { type Delivered, SERVING, treeOf } from './sequences.ts';
import { place } from './harm.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

/**
 * For all pairs of proposals of one leader. (The formula of the TLA+ specifications says "there are two such that", which is always true: the
 * two may be the same.)
 *
 * Source: Local primary order of the Zab paper.
 */
export const localPrimaryOrder = {
  name: 'local primary order',
  mood: 'always',
  sentence: 'A server applies the proposals of a leader in the order in which they were made, without gaps.',
  protects: 'safety',
  harm: 'disagree',
  damage: (p) => `Server {server} applies {entry} out of order, ${place(p, 'last')}`,
  check: statelessCheck<Course>({
    watches: [...SERVING, ...PROPOSING],
    knows: course,
    observe(_ghost, seen, states, { delivered, proposals }) {
      if (delivered === null) return null;
      const { server, records } = delivered;
      const history = treeOf(server, states)?.history;
      let last = delivered.before;
      let hasPair = false;
      for (const record of records) {
        const { primary, index } = proposerOf(proposals, record) ?? { primary: null, index: 0 };
        const expected = primary?.proposed.at(index - 1);
        const has = (one: LogRecord): boolean => history !== undefined && indexOfRecord(history, one) >= 0;
        const isMissing = expected !== undefined && !(last && isSameRecord(last, expected)) && !has(expected);
        const isOvertaken = delivered.isLate && last !== undefined && isLater(primary?.proposed, last, index);
        if (isMissing || isOvertaken) {
          const values = { server, zxid: record.zxid, before: expected?.zxid, last: last?.zxid };
          return { rows: [seen.row], values };
        }
        hasPair ||= expected !== undefined;
        last = record;
      }
      return hasPair ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;

/** @returns Whether a record is a proposal of the same leader, after the one at `index`. */
const isLater = (
  proposed: Parameters<typeof indexOfRecord>[0] | undefined,
  record: LogRecord,
  index: number,
): boolean => proposed !== undefined && indexOfRecord(proposed, record) > index;

/** Source: Global primary order of the Zab paper. */
export const globalPrimaryOrder = {
  name: 'global primary order',
  mood: 'always',
  sentence: 'A server applies the proposals of an older epoch before those of a newer one.',
  protects: 'safety',
  harm: 'disagree',
  damage: 'Server {server} applies {entry} after {after:zxid}, which has a newer epoch',
  check: statelessCheck<Course>({
    watches: SERVING,
    knows: course,
    observe(_ghost, seen, _states, { delivered }) {
      if (delivered === null) return null;
      const late = fromOlderEpoch(delivered);
      if (late === null) return spansEpochs(delivered) ? HELD : null;
      return { rows: [seen.row], values: late };
    },
  }),
} as const satisfies PropertyRecord;

function spansEpochs({ before, records }: Delivered): boolean {
  const first = before ?? records[0];
  const last = records.at(-1);
  return first !== undefined && last !== undefined && epochOf(first.zxid) !== epochOf(last.zxid);
}

function fromOlderEpoch({ server, before, records }: Delivered): Readonly<Record<string, unknown>> | null {
  let last = before;
  for (const record of records) {
    if (last !== undefined && epochOf(record.zxid) < epochOf(last.zxid))
      return { server, zxid: record.zxid, after: last.zxid };
    last = record;
  }
  return null;
}
