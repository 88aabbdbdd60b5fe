import { type Disk, type DiskFault, HELD, type ProcessId, property } from '../../sim/index.ts';
import type { Snapshot, StoredRecord } from '../database/database.ts';
import type { ZabObservation } from '../observation.ts';
import { containsQuorum } from '../quorum.ts';
import { asServer, type ZabProcess } from '../server.ts';
import type { Zxid } from '../zxid.ts';

interface Ghost {
  /** Servers that count as having every proposal: they do not sync, or their disk has lost what they may have acknowledged. */
  exempt: readonly ProcessId[];
}

/** A learner of a later leader may have replaced its log with a snapshot since it acknowledged. */
function holds({ durable }: Disk<unknown>, zxid: Zxid): boolean {
  if (((durable.log.last() as StoredRecord | undefined)?.record.zxid ?? 0) >= zxid) return true;
  return Object.values(durable.files).some(
    (file) => ((file as Snapshot).tree.history.last()?.zxid ?? 0) >= zxid,
  );
}

/** Reads the disks, and not the acknowledgements that the leader has counted. Source: step l.3.2 of the Zab paper. */
export const committedOnDisks = property<Ghost, ZabProcess>({
  name: 'committed is on a quorum of disks',
  mood: 'always',
  watches: ['committed', 'recovered', 'diskFault'],
  countsCases: true,
  init: () => ({ exempt: [] }),
  copy: ({ exempt }) => ({ exempt }),
  observe(ghost, { kind, process, row, data }, states) {
    const config = asServer(states.stateOf(process))?.config;
    const { exempt } = ghost;
    if (kind !== 'committed') {
      const isExempt =
        kind === 'recovered'
          ? config?.forceSync === false
          : ['wipe', 'flip'].includes((data as DiskFault).kind);
      if (isExempt && !exempt.includes(process)) ghost.exempt = [...exempt, process];
      return null;
    }
    if (config === undefined) return null;
    const { zxid } = data as Extract<ZabObservation, { readonly kind: 'committed' }>;
    const { quorum } = config;
    const synced: ProcessId[] = [];
    for (const id of quorum.voters)
      if (states.ids.includes(id) && holds(states.diskOf(id), zxid)) synced.push(id);
    if (containsQuorum(quorum, synced)) return HELD;
    if (containsQuorum(quorum, [...new Set([...synced, ...exempt])])) return null;
    return { rows: [row], values: { server: process, zxid, voters: synced } };
  },
});
