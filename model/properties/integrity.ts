import { HELD } from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import { epochOf } from '../zxid.ts';
import { indexOfRecord } from './chain.ts';
import { type Course, course } from './course.ts';
import { isProposalForgotten, PROPOSING, type Proposals, proposerOf, wasBefore } from './proposals.ts';
import { SERVING, treeOf } from './sequences.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

/** Source: Integrity of the Zab paper. A zxid names the epoch of its leader; what was on a disk before the run was proposed before it. */
export const integrity = {
  name: 'integrity',
  mood: 'always',
  sentence:
    'A server applies a transaction at most once. The transaction must have been proposed by the leader of its epoch, or have been on a disk before the run.',
  protects: 'safety',
  harm: 'disagree',
  damage: (p) =>
    p.why === 'again'
      ? 'Server {server} applies {entry} twice'
      : 'Server {server} applies {entry}, which no leader of that epoch proposed',
  check: statelessCheck<Course>({
    watches: [...SERVING, ...PROPOSING],
    knows: course,
    observe(_ghost, seen, states, { delivered, proposals }) {
      if (delivered === null) return null;
      const { server, records, isLate } = delivered;
      const history = treeOf(server, states)?.history;
      const isAgain = (record: LogRecord): boolean =>
        isLate && history !== undefined && indexOfRecord(history, record) >= 0;
      for (const record of records) {
        const why = isAgain(record) ? 'again' : wrongOrigin(proposals, record);
        if (why !== null) return { rows: [seen.row], values: { server, zxid: record.zxid, why } };
      }
      return records.length > 0 ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;

function wrongOrigin(proposals: Proposals, record: LogRecord): 'never proposed' | 'of another epoch' | null {
  const proposer = proposerOf(proposals, record);
  if (proposer !== null) return proposer.primary.epoch === epochOf(record.zxid) ? null : 'of another epoch';
  return wasBefore(proposals, record) || isProposalForgotten(proposals, record) ? null : 'never proposed';
}
