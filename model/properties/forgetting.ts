/**
 * What a long run need not remember, if no fault will damage a disk (docs/decisions/0053).
 *
 * What all servers have synced and applied is never cut, so no start goes back beyond a snapshot that is older than that. Before the oldest of these
 * snapshots, all servers have the same history, and neither they nor the checks read it again.
 */
import { listsOf } from '../../sim/disk/entries.ts';
import type { Disk, ProcessId, Run, SharedLog } from '../../sim/index.ts';
import { newestSnapshot, type Snapshot, type StoredRecord } from '../server/database/database.ts';
import { firstNeeded, forgetTree } from '../server/database/forget.ts';
import type { Tree } from '../server/database/tree.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { ZabVocabulary } from '../server/vocabulary.ts';
import type { Zxid } from '../zxid.ts';
import { areComparable, type Chain, forgetRecords } from './chain.ts';
import { course } from './course.ts';
import { checkedLength, restartEqualsMemory } from './restartEqualsMemory.ts';

/** Shorter histories are kept whole. */
const KEPT_MIN = 1_000;

const lastOf = ({ history }: Tree): Zxid => history.last()?.zxid ?? 0;
const lastChecked = ({ durable: { log } }: Disk<unknown>, checked: number): Zxid =>
  (log.at(Math.min(checked, log.length) - 1) as StoredRecord | undefined)?.record.zxid ?? 0;
const snapshotsOn = ({ durable }: Disk<unknown>) => listsOf(durable.files).values as readonly Snapshot[];
const isPartOf = (tree: Tree, chain: Chain): boolean =>
  tree.history.length <= chain.length && areComparable(tree, chain);

/** @returns A function that frees memory of one run, whenever it is called. It does nothing while a server is down, or after a violation. */
export function forgetting<Expectation>(
  ids: readonly ProcessId[],
): (run: Run<ZabProcess, ZabVocabulary, Expectation>) => void {
  let forgotten: Zxid = 0;
  return (run) => {
    const { world } = run;
    const longest = run.knownOf(course)?.sequences.longest;
    if (longest === undefined || longest.length < KEPT_MIN || run.breachCount > 0) return;
    const servers = ids.flatMap((id) => asServer(world.stateOf(id)) ?? []);
    if (servers.length < ids.length || !servers.every(({ database }) => isPartOf(database.tree, longest)))
      return;
    const disks = ids.map((id) => world.diskOf(id));
    const settled = Math.min(
      ...servers.map(({ database }) => lastOf(database.tree)),
      ...ids.map((id) =>
        lastChecked(world.diskOf(id), checkedLength(run.ghostOf(restartEqualsMemory.name), id)),
      ),
    );
    const bases = disks.flatMap(
      (disk) => newestSnapshot(snapshotsOn(disk).filter(({ zxid }) => zxid <= settled)) ?? [],
    );
    const before = Math.min(...bases.map(({ tree }) => lastOf(tree)));
    if (
      bases.length < ids.length ||
      before <= forgotten ||
      !bases.every(({ tree }) => isPartOf(tree, longest))
    )
      return;
    forgotten = before;
    for (const [index, { log, database }] of servers.entries()) {
      const [disk, base] = [disks[index] as Disk<unknown>, bases[index] as Snapshot];
      const first = firstNeeded(log, before);
      for (const one of [log, disk.contents.log, disk.durable.log] as SharedLog<unknown>[])
        one.forget(first - 1);
      database.committedLog.records.forget(database.committedLog.start);
      for (const snapshot of snapshotsOn(disk))
        if (snapshot.zxid < base.zxid) forgetTree(snapshot);
        else forgetRecords(snapshot.tree.history, before);
      forgetRecords(database.tree.history, before);
    }
    run.forget(before);
  };
}
