import { HELD, type ProcessStates } from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { counterOf, epochOf } from '../zxid.ts';
import { linksUpTo } from './chain.ts';
import { type Course, course } from './course.ts';
import { wasBefore } from './proposals.ts';
import { type Delivered, SERVING } from './sequences.ts';
import { place } from './harm.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';

/**
 * Leaders count densely and from 1, so a gap in what is delivered is a transaction that was skipped. Where a story's own disks have gaps, that
 * is the story's affair.
 *
 * Source: the delivered counters of an epoch are dense; of ZooKeeper's bugs 962, 1319, 2099, 2355 and 3642 leave a gap.
 */
export const contiguity = {
  name: 'contiguity',
  mood: 'always',
  sentence:
    'A server applies transactions without gaps: each is the next of its epoch, or the first of a newer one.',
  protects: 'history',
  harm: 'disagree',
  damage: (p) =>
    p.has('claimed')
      ? 'Server {server} is at {lastProcessedZxid:zxid}, but has only {has} of the {claimed} transactions up to that zxid'
      : `Server {server} applies {entry} out of sequence, ${place(p, 'after')}`,
  check: statelessCheck<Course>({
    watches: [...SERVING, 'diskLoaded'],
    knows: course,
    observe(_ghost, seen, states, known) {
      const { delivered } = known;
      if (delivered === null) return null;
      const values = gap(known, delivered) ?? (delivered.begins ? hole(known, delivered, states) : null);
      if (values !== null) return { rows: [seen.row], values };
      return delivered.at + delivered.records.length > 0 ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;

type Values = Readonly<Record<string, unknown>>;

function gap({ proposals }: Readonly<Course>, { server, before, records }: Delivered): Values | null {
  let last = before;
  for (const record of records) {
    if (!isNext(last, record) && !wasBefore(proposals, record))
      return { server, zxid: record.zxid, after: last?.zxid };
    last = record;
  }
  return null;
}

/** @returns Whether nothing can lie between two transactions. */
export function isNext(last: LogRecord | undefined, { zxid }: LogRecord): boolean {
  if (last !== undefined && zxid === last.zxid + 1) return true;
  return counterOf(zxid) === 1 && (last === undefined || epochOf(zxid) > epochOf(last.zxid));
}

/** Its last processed zxid stands for all that has been delivered up to it. */
function hole(
  { sequences }: Readonly<Course>,
  { server }: Delivered,
  states: ProcessStates<ZabProcess>,
): Values | null {
  const database = asServer(states.stateOf(server))?.database;
  if (database === undefined) return null;
  const { tree, lastProcessedZxid } = database;
  const claimed = linksUpTo(sequences.longest, lastProcessedZxid);
  if (tree.history.length >= claimed || claimed <= sequences.longest.start) return null;
  return { server, lastProcessedZxid, claimed, has: tree.history.length };
}
