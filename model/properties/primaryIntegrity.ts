import { HELD, type ProcessStates, type SharedLog } from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { ZabProcess } from '../server/server.ts';
import { epochOf, makeZxid } from '../zxid.ts';
import {
  beginsWith,
  type Chain,
  firstLacked,
  forgetRecords,
  indexOfRecord,
  isSameRecord,
  linksUpTo,
} from './chain.ts';
import { type Course, course } from './course.ts';
import { SERVING, treeOf } from './sequences.ts';
import { check, type PropertyRecord } from './record.ts';

/** A leader, from its first proposal on. A list, the newest first. */
interface Broadcasting {
  readonly leader: number;
  readonly epoch: number;
  /** Of this and all older ones. */
  readonly epochMax: number;
  readonly row: number;
  /** What it had delivered when it proposed for the first time. */
  readonly history: SharedLog<LogRecord>;
  readonly older: Broadcasting | undefined;
}

interface Ghost {
  newest: Broadcasting | undefined;
}

/** Source: Primary integrity of the Zab paper. */
export const primaryIntegrity = {
  name: 'primary integrity',
  mood: 'always',
  sentence:
    'If any server ever applies a transaction, every leader of a later epoch has applied it before making its first proposal.',
  protects: 'safety',
  harm: 'lost',
  damage: 'Server {leader} leads without {entry}, which a server has applied',
  check: check<Ghost, Course>({
    watches: [...SERVING, 'proposed'],
    init: () => ({ newest: undefined }),
    copy: ({ newest }) => ({ newest }),
    forget({ newest }, zxid) {
      for (let one = newest; one !== undefined; one = one.older) forgetRecords(one.history, zxid);
    },
    knows: course,
    observe(ghost, seen, states, { delivered, sequences }) {
      if (seen.kind === 'proposed') return begins(ghost, sequences.longest, seen, states);
      if (delivered === null) return null;
      let index = delivered.at;
      for (const record of delivered.records) {
        const lacking = whoLacks(ghost.newest, record, index++);
        if (lacking === null) continue;
        const { leader, epoch, row } = lacking;
        return {
          rows: [row, seen.row],
          values: { server: delivered.server, zxid: record.zxid, leader, epoch },
        };
      }
      const [first] = delivered.records;
      return first !== undefined && epochOf(first.zxid) < (ghost.newest?.epoch ?? 0) ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;

/** The first proposal of a leader: it must have all that has been delivered of older epochs. */
function begins(
  ghost: Ghost,
  longest: Chain,
  { process, row, data }: { readonly process: number; readonly row: number; readonly data: unknown },
  states: ProcessStates<ZabProcess>,
) {
  const { epoch } = data as Extract<ZabObservation, { readonly kind: 'proposed' }>;
  for (let one = ghost.newest; one !== undefined && one.epochMax >= epoch; one = one.older)
    if (one.leader === process && one.epoch === epoch) return null;
  const tree = treeOf(process, states);
  if (tree === null) return null;
  const epochMax = Math.max(epoch, ghost.newest?.epochMax ?? epoch);
  ghost.newest = { leader: process, epoch, epochMax, row, history: tree.history, older: ghost.newest };
  const owed = linksUpTo(longest, makeZxid(epoch, 0));
  if (beginsWith(tree, longest, owed)) return owed > 0 ? HELD : null;
  const lacking = firstLacked(tree, longest, owed);
  return (
    lacking && { rows: [lacking.row, row], values: { leader: process, epoch, zxid: lacking.record.zxid } }
  );
}

function whoLacks(newest: Broadcasting | undefined, record: LogRecord, index: number): Broadcasting | null {
  const epoch = epochOf(record.zxid);
  for (let one = newest; one !== undefined && one.epoch > epoch; one = one.older) {
    const known = one.history.at(index);
    if (known !== undefined && isSameRecord(known, record)) continue;
    if (indexOfRecord(one.history, record) < 0) return one;
  }
  return null;
}
