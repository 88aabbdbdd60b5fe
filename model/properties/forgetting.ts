/**
 * What a long run need not remember, if no fault will damage a disk.
 *
 * A transaction is settled once every server has applied it, and would have it again after a power failure. No server goes back beyond that, so
 * the checks forget what is settled. The servers forget what lies before the snapshots from which they would start.
 */
import { listsOf } from '../../sim/disk/entries.ts';
import type { Disk, ProcessId, Run, SharedLog } from '../../sim/index.ts';
import { byZxid, type Snapshot, type StoredRecord } from '../server/database/database.ts';
import { newestSnapshot } from './reference/standing.ts';
import { firstNeeded, forgetTree } from '../server/database/forget.ts';
import type { LogRecord } from '../server/database/record.ts';
import { emptyTree, extended, isSameHash, type Tree } from '../server/database/tree.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import type { ZabVocabulary } from '../server/vocabulary.ts';
import type { Zxid } from '../zxid.ts';
import { areComparable, type Chain, countUpTo, forgetRecords, linksUpTo } from './chain.ts';
import { course } from './course.ts';
import { checkedLength, restartEqualsMemory } from './restartEqualsMemory.ts';

/** So many settled transactions stay, and shorter histories are kept whole. */
const KEPT_MIN = 500;

const NO_SNAPSHOT: Snapshot = { type: 'snapshot', zxid: 0, tree: emptyTree() };

/** A server, its disk, and the oldest snapshot that it may still start from. */
interface Files {
  readonly server: Readonly<Server>;
  readonly disk: Disk<unknown>;
  readonly base: Pick<Snapshot, 'zxid'>;
}

/** The base is what the server would start from if all that is not settled were lost. */
interface Member extends Files {
  readonly base: Snapshot;
}

const lastOf = ({ history }: Tree): Zxid => history.last()?.zxid ?? 0;
const zxidOfStored = ({ record }: StoredRecord): Zxid => record.zxid;
const logOn = ({ durable }: Disk<unknown>) => durable.log as SharedLog<StoredRecord>;
export const snapshotsOn = ({ durable }: Disk<unknown>) =>
  listsOf(durable.files).values as readonly Snapshot[];

/** @returns A function that frees memory of one run, whenever it is called. It does nothing while a server is down, or after a violation. */
export function forgetting<Expectation>(
  ids: readonly ProcessId[],
): (run: Run<ZabProcess, ZabVocabulary, Expectation>) => void {
  const agreeing = new WeakSet<Snapshot>();
  const forgotten = { byChecks: 0, byServers: 0 };
  return (run) => {
    const { world } = run;
    world.forgetEarlierDisks();
    const longest = run.knownOf(course)?.sequences.longest;
    const servers = ids.flatMap((id) => asServer(world.stateOf(id)) ?? []);
    if (longest === undefined || servers.length < ids.length || run.breachCount > 0) return;
    const checks = run.ghostOf(restartEqualsMemory.name);
    const settled = Math.min(
      ...servers.map((server) =>
        lastCheckedOf(server, world.diskOf(server.id), checkedLength(checks, server.id)),
      ),
    );
    const before = longest.at(linksUpTo(longest, settled) - KEPT_MIN)?.record.zxid ?? 0;
    if (before <= forgotten.byChecks) return;
    const members = servers.map((server): Member => {
      const disk = world.diskOf(server.id);
      const old = snapshotsOn(disk).filter(({ zxid }) => zxid <= settled);
      const base = newestSnapshot(old.sort(byZxid)) ?? NO_SNAPSHOT;
      return { server, disk, base };
    });
    for (const member of members) {
      if (!hasAll(member, longest, settled) || !(agreeing.has(member.base) || baseAgrees(member))) return;
      agreeing.add(member.base);
    }
    forgotten.byChecks = before;
    run.forget(before);
    const oldest = Math.min(...members.map(({ base }) => lastOf(base.tree)));
    if (oldest <= forgotten.byServers) return;
    forgotten.byServers = oldest;
    for (const member of members) forgetBefore(member, oldest);
  };
}

/** @returns The last transaction that a server has applied and synced, and that the check of restarts has seen on its disk. */
function lastCheckedOf({ database }: Readonly<Server>, disk: Disk<unknown>, checked: number): Zxid {
  const log = logOn(disk);
  return Math.min(lastOf(database.tree), log.at(Math.min(checked, log.length) - 1)?.record.zxid ?? 0);
}

/** @returns Whether its memory agrees with the longest sequence, and its log has as much between its snapshot and a zxid. */
function hasAll({ server, disk, base }: Member, longest: Chain, zxid: Zxid): boolean {
  const { tree } = server.database;
  const log = logOn(disk);
  const logged = countUpTo(log, zxid, zxidOfStored) - countUpTo(log, base.zxid, zxidOfStored);
  return (
    tree.history.length <= longest.length &&
    areComparable(tree, longest) &&
    base.tree.history.length + logged === linksUpTo(longest, zxid)
  );
}

/** @returns Whether the history in its memory begins with that of its snapshot. */
function baseAgrees({ server, base }: Member): boolean {
  const { history, historyHash } = server.database.tree;
  if (base.tree.history.length < history.start) return false;
  let hash = base.tree.historyHash;
  for (let index = base.tree.history.length; index < history.length; index++)
    hash = extended(hash, history.at(index) as LogRecord);
  return isSameHash(hash, historyHash);
}

export function forgetBefore({ server: { log, database }, disk, base }: Files, zxid: Zxid): void {
  const first = firstNeeded(log, zxid);
  for (const one of [log, disk.contents.log, disk.durable.log]) one.forget(first - 1);
  database.committedLog.records.forget(database.committedLog.start);
  for (const snapshot of snapshotsOn(disk))
    if (snapshot.zxid < base.zxid) forgetTree(snapshot);
    else forgetRecords(snapshot.tree.history, zxid);
  forgetRecords(database.tree.history, zxid);
}
