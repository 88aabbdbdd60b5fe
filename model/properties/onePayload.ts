/** A zxid stands for one transaction, wherever and whenever. Only a standalone server reuses the zxid of one that it lost in a crash. */
import { HELD, SharedLog } from '../../sim/index.ts';
import type { LogRecord } from '../server/database/record.ts';
import type { ZabObservation } from '../server/observation.ts';
import { isStandalone } from '../server/server.ts';
import { epochOf, type Zxid } from '../zxid.ts';
import { countUpTo, forgetUpTo, isSameRecord } from './chain.ts';
import { twoPayloads } from './harm.ts';
import { treeOf } from './sequences.ts';
import { check, type PropertyRecord } from './record.ts';

interface Entry {
  readonly record: LogRecord;
  readonly row: number;
}

/** What is known of the zxids of one epoch, rising. A list, the newest first. */
interface Payloads {
  readonly epoch: number;
  readonly entries: SharedLog<Entry>;
  readonly older: Payloads | undefined;
}

interface Ghost {
  newest: Payloads | undefined;
}

const zxidOfEntry = ({ record }: Entry): Zxid => record.zxid;

function forget({ newest }: Ghost, zxid: Zxid): void {
  for (let one = newest; one !== undefined; one = one.older) forgetUpTo(one.entries, zxid, zxidOfEntry);
}

/**
 * Source: the ghost map from zxid to payload: "one leader per epoch" seen from its effect, and sharper. ZOOKEEPER-335 and 1277 break it.
 */
export const onePayloadAZxid = {
  name: 'one transaction per zxid',
  mood: 'always',
  sentence:
    'No two different transactions are proposed with the same zxid, and each zxid is higher than those that its leader has applied.',
  protects: 'zxid',
  harm: 'disagree',
  damage: (p) =>
    p.why === 'low'
      ? 'Leader {server} proposes the zxid {zxid}, although it has applied {last:zxid}'
      : twoPayloads,
  check: check<Ghost>({
    watches: ['proposed'],
    init: () => ({ newest: undefined }),
    copy: ({ newest }) => ({ newest }),
    forget,
    observe(ghost, { process, row, data }, states) {
      if (isStandalone(states.stateOf(process))) return null;
      const { record } = data as Extract<ZabObservation, { readonly kind: 'proposed' }>;
      const last = treeOf(process, states)?.history.last()?.zxid ?? 0;
      const low =
        record.zxid <= last
          ? { rows: [row], values: { server: process, zxid: record.zxid, last, what: 'low' } }
          : HELD;
      return judged(ghost, process, { record, row }) ?? low;
    },
  }),
} as const satisfies PropertyRecord;

/** Source: log matching, of Raft; for logs that are written from the same proposals it is the same claim, made where it does harm. */
export const logMatching = {
  name: 'log matching',
  mood: 'always',
  sentence: 'If two logs both have a zxid, they have the same transaction there.',
  protects: 'zxid',
  harm: 'disagree',
  damage: twoPayloads,
  check: check<Ghost>({
    watches: ['appended'],
    init: () => ({ newest: undefined }),
    copy: ({ newest }) => ({ newest }),
    forget,
    observe(ghost, { process, row, data }, states) {
      if (isStandalone(states.stateOf(process))) return null;
      const { record } = data as Extract<ZabObservation, { readonly kind: 'appended' }>;
      return judged(ghost, process, { record, row });
    },
  }),
} as const satisfies PropertyRecord;

/** @returns Null if it is the first transaction with its zxid. */
function judged(ghost: Ghost, server: number, entry: Entry) {
  const other = note(ghost, entry);
  if (other === null) return null;
  if (isSameRecord(other.record, entry.record)) return HELD;
  const { zxid } = entry.record;
  return {
    rows: [other.row, entry.row],
    values: { server, zxid, txns: [other.record.txn, entry.record.txn] },
  };
}

/** @returns The earlier entry with the same zxid, or null. */
function note(ghost: Ghost, entry: Entry): Entry | null {
  const { record } = entry;
  const epoch = epochOf(record.zxid);
  const payloads = payloadsOf(ghost.newest, epoch);
  const entries = payloads?.entries ?? SharedLog.empty<Entry>();
  const count = countUpTo(entries, record.zxid, zxidOfEntry);
  const known = entries.at(count - 1);
  if (known?.record.zxid === record.zxid) return known;
  if (count < entries.length) return null; // One that is logged late by a server that had it from a snapshot.
  ghost.newest = withEntries(ghost.newest, epoch, entries.append(entry));
  return null;
}

function payloadsOf(newest: Payloads | undefined, epoch: number): Payloads | undefined {
  let payloads = newest;
  while (payloads !== undefined && payloads.epoch > epoch) payloads = payloads.older;
  return payloads?.epoch === epoch ? payloads : undefined;
}

/** Epochs fall along the list. */
function withEntries(newest: Payloads | undefined, epoch: number, entries: SharedLog<Entry>): Payloads {
  if (newest === undefined || newest.epoch < epoch) return { epoch, entries, older: newest };
  if (newest.epoch === epoch) return { epoch, entries, older: newest.older };
  return { epoch: newest.epoch, entries: newest.entries, older: withEntries(newest.older, epoch, entries) };
}
