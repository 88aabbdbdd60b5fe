import { type DiskFault, type Finding, HELD, type ProcessStates } from '../../sim/index.ts';
import type { StoredRecord } from '../server/database/database.ts';
import { newestSnapshot } from './reference/standing.ts';
import type { LogRecord } from '../server/database/record.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { counterOf, type Zxid } from '../zxid.ts';
import { type Chain, commonLength, indexInChain, isForgottenLink, isSameRecord, keptFrom } from './chain.ts';
import { COMMITTING } from './committed.ts';
import { isNext } from './contiguity.ts';
import { type Course, course } from './course.ts';
import { hidesRecords, isLastFileWhole, shortfallOf, shortfallOn } from './loadable.ts';
import { unlikeDisk } from './memoryAndDisk.ts';
import { wasBefore } from './proposals.ts';
import { treeOf } from './sequences.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { place } from './harm.ts';
import { check, type PropertyRecord } from './record.ts';
import { diskHindranceOf, isSetBack } from '../../sim/faults/fault.ts';

/** What is known of one disk. */
interface OnDisk {
  /** How many records of its log have been looked at. */
  readonly checked: number;
  /** The newest snapshot, and the last transaction in it: with these a boot begins. */
  readonly snapshot: Zxid;
  readonly last: LogRecord | undefined;
  /** What it has acknowledged last. */
  readonly acked: Zxid;
  readonly ackedRow: number;
}

interface Ghost {
  readonly disks: ByProcess<OnDisk>;
  /** The servers whose disks a fault has made unreliable. */
  faulty: readonly number[];
}

const UNKNOWN: OnDisk = { checked: 0, snapshot: -1, last: undefined, acked: 0, ackedRow: -1 };

/**
 * A boot begins with the newest snapshot and replays what the log has beyond it. Each record is looked at once, when it has become durable:
 * nothing lies between it and the one before, and if it is committed, then so is that one, as the one before. What was never
 * committed may follow, without a gap.
 *
 * Source: "restart preserves acknowledged state", the oracle that turns bugs which need a crash at the wrong moment into bugs that need none.
 */
export const restartEqualsMemory = {
  name: 'restart preserves acknowledged state',
  mood: 'always',
  sentence:
    'At any moment, a server could restore from its disk every transaction that it has acknowledged. The restored history has no gaps: it is a prefix of the committed transactions, possibly followed by uncommitted ones.',
  protects: 'kept',
  harm: 'lost',
  damage: (p) =>
    p.has('acked')
      ? `Server {server} ${p.has('lacks') ? 'would restart without {lacks:zxid}: its disk has a whole history only up to' : 'restarts at'} {found:zxid}, although it has acknowledged {acked:zxid}`
      : `From its disk, server {server} would load {entry} ${place(p, 'after')}, ${p.why === 'misplaced' ? `but it belongs ${place(p, 'expected')}` : 'where it does not belong'}`,
  consequence: 'A server loses a write that it has acknowledged',
  check: check<Ghost, Course>({
    watches: [
      ...COMMITTING,
      'ackSent',
      'logSynced',
      'snapshotTaken',
      'newLeaderAckSent',
      'learnerReady',
      'stateChanged',
      'truncated',
      'databaseReplaced',
      'diskLoaded',
      'diskFault',
      'powerOff',
      'input save',
      'input truncate',
      'input remove',
    ],
    init: () => ({ disks: [], faulty: [] }),
    copy: ({ disks, faulty }) => ({ disks: disks.slice(), faulty }),
    knows: course,
    observe(ghost, seen, states, known) {
      const { kind, process, row } = seen;
      switch (kind) {
        case 'ackSent':
          noteAck(ghost, process, row, seen.data as Extract<ZabObservation, { readonly kind: 'ackSent' }>);
          return isAckHidden(diskOf(ghost, process)) ? lookAtFiles(ghost, process, row, states) : null;
        // Only these take something from a disk, or hide a part of its log.
        case 'input save':
          return isLastFileWhole(states.diskOf(process).contents)
            ? null
            : lookAtFiles(ghost, process, row, states);
        case 'input truncate':
        case 'input remove':
          return lookAtFiles(ghost, process, row, states);
        case 'logSynced':
        case 'newLeaderAckSent':
          return unlikeDisk(seen, states) ?? lookAtLog(ghost, known, process, row, states);
        case 'learnerReady':
        case 'leaderEstablished':
        case 'stateChanged':
          return unlikeDisk(seen, states);
        case 'snapshotTaken': {
          const { snapshot, last } = snapshotOf(process, states);
          const { checked, acked, ackedRow } = diskOf(ghost, process);
          setFor(ghost.disks, process, { checked, snapshot, last, acked, ackedRow });
          return null;
        }
        case 'truncated':
        case 'databaseReplaced':
          noteCut(ghost, process, seen.data as Cut, states);
          return null;
        case 'diskFault':
          noteDamage(ghost, process, seen.data as DiskFault);
          return null;
        case 'powerOff':
          return lookAtPowerFailure(ghost, process, row, states);
        case 'diskLoaded':
          return lookAtRestart(ghost, known, process, row, states);
        default:
          return null;
      }
    },
  }),
} as const satisfies PropertyRecord;

type Cut = Extract<ZabObservation, { readonly kind: 'truncated' | 'databaseReplaced' }>;

function noteAck(
  ghost: Ghost,
  server: number,
  ackedRow: number,
  { zxid: acked }: { readonly zxid: Zxid },
): void {
  const disk = diskOf(ghost, server);
  if (acked <= disk.acked) return;
  const { checked, snapshot, last } = disk;
  setFor(ghost.disks, server, { checked, snapshot, last, acked, ackedRow });
}

const diskOf = (ghost: Ghost, server: number): OnDisk => ghost.disks[server] ?? UNKNOWN;

/** @returns How many records of a server's log the check has looked at. */
export const checkedLength = (ghost: unknown, server: number): number =>
  diskOf(ghost as Ghost, server).checked;

/** A disk that has lost what was synced owes nothing now; other properties show whether that does harm. */
function noteDamage(ghost: Ghost, server: number, fault: DiskFault): void {
  if (fault.kind !== 'slow' && !ghost.faulty.includes(server))
    ghost.faulty = [...ghost.faulty, server].sort((a, b) => a - b);
  if (isSetBack(fault)) setFor(ghost.disks, server, undefined);
  else if (diskHindranceOf(fault) === 'data')
    setFor(ghost.disks, server, { ...diskOf(ghost, server), acked: 0 });
}

/** @returns What a boot would begin with. */
function snapshotOf(server: number, states: ProcessStates<ZabProcess>): Pick<OnDisk, 'snapshot' | 'last'> {
  const newest = newestSnapshot(asServer(states.stateOf(server))?.snapshots ?? []);
  return { snapshot: newest?.zxid ?? 0, last: newest?.tree.history.last() };
}

/**
 * Its leader makes it forget what lies beyond. Where that is the beginning of an epoch (1.0), no transaction goes by that zxid: the last before it
 * is what is left.
 */
function noteCut(ghost: Ghost, server: number, { kind, zxid }: Cut, states: ProcessStates<ZabProcess>): void {
  const { checked, acked, ackedRow } = diskOf(ghost, server);
  const log = asServer(states.stateOf(server))?.log;
  const { snapshot, last } = snapshotOf(server, states);
  const end = log?.last()?.record.zxid ?? 0;
  // The log may still end with a proposal that the snapshot of a later leader has replaced.
  const logged = end > snapshot ? end : (last?.zxid ?? 0);
  const left = kind === 'truncated' ? logged : (treeOf(server, states)?.history.last()?.zxid ?? 0);
  setFor(ghost.disks, server, {
    checked: Math.min(checked, log?.length ?? checked),
    snapshot,
    last,
    acked: Math.min(acked, zxid, left),
    ackedRow,
  });
}

const isAckHidden = ({ snapshot, last }: OnDisk): boolean =>
  snapshot > 0 && hidesRecords(snapshot, last?.zxid ?? 0);

function lookAtFiles(
  ghost: Ghost,
  server: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const { acked, ackedRow } = diskOf(ghost, server);
  const shortfall = acked === 0 ? null : shortfallOf(server, acked, states);
  return shortfall && { rows: [ackedRow, row], values: { server, acked, ...shortfall, what: 'unloadable' } };
}

/** The assumption of the safety argument. A story may break it on purpose, with a fault of the disk; nothing else may. */
function lookAtPowerFailure(
  ghost: Ghost,
  server: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const { checked, acked, ackedRow } = diskOf(ghost, server);
  const { contents } = states.diskOf(server);
  if (contents.log.length >= checked || acked === 0 || ghost.faulty.includes(server)) return null;
  const shortfall = shortfallOn(contents, acked);
  return shortfall && { rows: [ackedRow, row], values: { server, acked, ...shortfall, what: 'diskLost' } };
}

function lookAtLog(
  ghost: Ghost,
  known: Readonly<Course>,
  server: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const disk = diskOf(ghost, server);
  const { log } = states.diskOf(server).durable;
  for (let index = Math.min(disk.checked, log.length); index < log.length; index++) {
    const { record } = log.at(index) as StoredRecord;
    const before = (log.at(index - 1) as StoredRecord | undefined)?.record;
    if (record.zxid <= disk.snapshot) continue; // A boot does not read it.
    const last = before !== undefined && before.zxid > disk.snapshot ? before : disk.last;
    const values = wrong(known, record, last);
    if (values !== null) return { rows: [row], values: { server, ...values } };
  }
  const { snapshot, last, acked, ackedRow } = disk;
  if (disk.checked !== log.length)
    setFor(ghost.disks, server, { checked: log.length, snapshot, last, acked, ackedRow });
  return disk.checked < log.length ? HELD : null;
}

/** @param last - What a restart would have before it. */
function wrong(
  { committed: { committed }, proposals }: Readonly<Course>,
  record: LogRecord,
  last: LogRecord | undefined,
) {
  if (last !== undefined && record.zxid <= last.zxid) return null; // Logged again, as some releases do.
  if (isForgottenLink(committed, record.zxid)) return null;
  const index = indexInChain(committed, record);
  const expected = committed.at((index < 0 ? committed.length : index) - 1)?.record;
  const isSame = last === expected || (last && expected && isSameRecord(last, expected));
  // The counter of a standalone server overflows, so that 1.1 follows 1.0 without beginning an epoch.
  const isAhead = last?.zxid !== record.zxid - 1 && isBeyond(record, expected);
  const isRight = index >= 0 ? isSame : mayFollow(committed, record, last) && (isSame || !isAhead);
  if (isRight || wasBefore(proposals, record)) return null;
  const isMisplaced = !isSame && (index >= 0 || isAhead);
  const values = { zxid: record.zxid, after: last?.zxid, expected: expected?.zxid };
  return isMisplaced ? { ...values, what: 'misplaced' } : values;
}

/** Of what is not committed yet: a leader proposes densely, and begins where what is committed ends. */
function mayFollow(committed: Chain, record: LogRecord, last: LogRecord | undefined): boolean {
  if (!isNext(last, record)) return false;
  if (last === undefined || record.zxid === last.zxid + 1) return true;
  return indexInChain(committed, last) >= 0 || isForgottenLink(committed, last.zxid);
}

/** Then nothing committed may be missing between it and what comes before. */
const isBeyond = (record: LogRecord, expected: LogRecord | undefined): boolean =>
  counterOf(record.zxid) === 1 && expected !== undefined && record.zxid > expected.zxid;

function lookAtRestart(
  ghost: Ghost,
  course: Readonly<Course>,
  server: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const tree = treeOf(server, states);
  if (tree === null) return null;
  const { history } = tree;
  const known = ghost.disks[server];
  const { acked, ackedRow } = diskOf(ghost, server);
  const checked = states.diskOf(server).durable.log.length;
  const { snapshot, last } = snapshotOf(server, states);
  setFor(ghost.disks, server, { checked, snapshot, last, acked, ackedRow });
  const found = history.last()?.zxid ?? 0;
  if (found < acked) return { rows: [ackedRow, row], values: { server, acked, found, what: 'unloadable' } };
  if (known === undefined) return null; // What was there before the run is the story's affair.
  const { committed } = course.committed;
  const first = Math.max(commonLength(tree, committed), keptFrom(tree, committed));
  for (let index = first; index < history.length; index++) {
    const values = wrong(course, history.at(index) as LogRecord, history.at(index - 1));
    if (values !== null) return { rows: [row], values: { server, ...values } };
  }
  return history.length > 0 ? HELD : null;
}
