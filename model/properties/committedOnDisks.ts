import { type Disk, type DiskFault, HELD, type ProcessId, type ProcessStates } from '../../sim/index.ts';
import type { Snapshot, StoredRecord } from '../server/database/database.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { Zxid } from '../zxid.ts';
import { check, type PropertyRecord } from './record.ts';
import { diskHindranceOf } from '../../sim/faults/fault.ts';
import { broadcastGuards } from './guards/broadcast.ts';
import { hasEnoughFollowers, mayCommit } from './reference/quorums.ts';

interface Ghost {
  /** Servers that count as having every proposal: they do not sync, or their disk has lost what they may have acknowledged. */
  exempt: readonly ProcessId[];
}

const isInLog = ({ durable }: Disk<unknown>, zxid: Zxid): boolean =>
  ((durable.log.last() as StoredRecord | undefined)?.record.zxid ?? 0) >= zxid;

/** A learner of a later leader may have replaced its log with a snapshot since it acknowledged. */
export const isInSnapshot = ({ durable }: Disk<unknown>, zxid: Zxid): boolean =>
  Object.values(durable.files).some((file) => ((file as Snapshot).tree.history.last()?.zxid ?? 0) >= zxid);

export const isOnDisk = (disk: Disk<unknown>, zxid: Zxid): boolean =>
  isInLog(disk, zxid) || isInSnapshot(disk, zxid);

function areInLogs(servers: readonly ProcessId[], zxid: Zxid, states: ProcessStates<ZabProcess>): boolean {
  for (let index = 0; index < servers.length; index++)
    if (!isInLog(states.diskOf(servers[index] as ProcessId), zxid)) return false;
  return true;
}

/** Reads the disks, and does not trust the acknowledgements that the leader has counted. Source: step l.3.2 of the Zab paper. */
export const committedOnDisks = {
  name: 'committed is on a quorum of disks',
  mood: 'always',
  sentence:
    'When a leader commits a proposal, the disks of a quorum have it, synced. It commits in order, as soon as a quorum has acknowledged.',
  protects: 'quorum',
  harm: 'lost',
  damage: 'Server {server} commits {entry}, which too few disks have (servers that have it: {voters})',
  guards: broadcastGuards,
  check: check<Ghost>({
    watches: ['committed', 'diskLoaded', 'diskFault'],
    init: () => ({ exempt: [] }),
    copy: ({ exempt }) => ({ exempt }),
    observe(ghost, { kind, process, row, data }, states) {
      const server = asServer(states.stateOf(process));
      const { exempt } = ghost;
      if (kind !== 'committed') {
        const isExempt =
          kind === 'diskLoaded'
            ? server?.config.forceSync === false
            : diskHindranceOf(data as DiskFault) === 'data';
        if (isExempt && !exempt.includes(process)) ghost.exempt = [...exempt, process];
        return null;
      }
      if (server === null) return null;
      const { zxid, voters } = data as Extract<ZabObservation, { readonly kind: 'committed' }>;
      // Nearly always the logs of those that the leader has counted are enough.
      if (areInLogs(voters, zxid, states) && mayCommit(server, zxid, voters)) return HELD;
      const synced = states.servers.filter((id) => isOnDisk(states.diskOf(id), zxid));
      if (mayCommit(server, zxid, synced)) return HELD;
      const counted = voters.filter((id) => synced.includes(id) || exempt.includes(id));
      if (mayCommit(server, zxid, [...synced, ...exempt]) || hasEnoughFollowers(server, counted)) return null;
      return { rows: [row], values: { server: process, zxid, voters: synced } };
    },
  }),
} as const satisfies PropertyRecord;
