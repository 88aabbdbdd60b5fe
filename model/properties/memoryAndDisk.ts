/** A failed disk operation must not leave a server with something in memory that a restart would not find. */
import type { Finding, ProcessStates, SeenObservation } from '../../sim/index.ts';
import { hasDiskFailed, isFailureUnreported } from '../../sim/replay/lastCall.ts';
import { isAnyInjected } from '../bugs/variants.ts';
import { FIRST_VERSION } from '../configuration/configuration.ts';
import { configFilesOn, keepsFiles } from '../protocol/membership/files.ts';
import { isEarlier } from '../releaseOrder.ts';
import { snapshotFile, type StoredRecord } from '../server/database/database.ts';
import { newestSnapshot } from './reference/standing.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { isSameRecord } from './chain.ts';
import { isBrokenByBug } from './guards/brokenByBugs.ts';
import type { Checked } from './guards/guard.ts';

type Contents = ReturnType<ProcessStates<ZabProcess>['diskOf']>['contents'];

/**
 * Called where a server relies on its disk: as it acknowledges, begins to serve, or votes. ZooKeeper has such bugs, and the run of a bug
 * goes on to its harm, so only the newest releases with their fixes are judged.
 */
export function unlikeDisk(
  { process, row }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  if (!hasDiskFailed(states, process)) return null;
  const server = asServer(states.stateOf(process));
  if (server === null || server.damage !== null || isAnyInjected(server.config)) return null;
  if (isEarlier(server.release.name, '3.9.5') || isBrokenByBug(server.config, 'stored')) return null;
  const { contents } = states.diskOf(process);
  const checks = [hasEpochs, hasLog, hasSnapshot, hasConfiguration, hasTree];
  const part = ['epoch', 'log', 'snapshot', 'configuration', 'tree'][
    checks.findIndex((has) => !has(contents, server))
  ];
  // Asked last, because it reads all pending events.
  if (part === undefined || isFailureUnreported(states, process)) return null;
  return { rows: [row], values: { server: process, guard: 'stored', part } };
}

/** The disk is ahead while an epoch is being written. */
const hasEpochs = ({ cells }: Contents, server: Checked): boolean =>
  (['acceptedEpoch', 'currentEpoch'] as const).every(
    (name) => server[name] <= Number(cells[name] ?? Infinity),
  );

function hasLog({ log }: Contents, server: Checked): boolean {
  const [stored, known] = [log.last() as StoredRecord | undefined, server.log.last()];
  if (stored === undefined || known === undefined) return stored === known;
  return log.length === server.log.length && isSameRecord(stored.record, known.record);
}

function hasSnapshot({ files }: Contents, { snapshots }: Checked): boolean {
  const newest = newestSnapshot(snapshots);
  return newest === null || files[snapshotFile(newest.zxid)] !== undefined;
}

/** A story can begin with the first version, and without its file. */
function hasConfiguration(contents: Contents, server: Checked): boolean {
  const { storedVersion, writes, underWay } = server.reconfig;
  const isWriting = writes.length + underWay.length > 0;
  return (
    isWriting ||
    !keepsFiles(server) ||
    storedVersion <= (configFilesOn(contents).dynamic?.membership.version ?? FIRST_VERSION)
  );
}

/** In a role, a server applies transactions before it has logged them. Its vote must speak only for what it has. */
function hasTree(_contents: Contents, { role, log, snapshots, database, syncProcessor }: Checked): boolean {
  const isLogging = syncProcessor.waitingCount + syncProcessor.batch.length > 0;
  if (role.kind !== 'looking' || isLogging) return true;
  const stored = Math.max(log.last()?.record.zxid ?? 0, newestSnapshot(snapshots)?.zxid ?? 0);
  return (database.tree.history.last()?.zxid ?? 0) <= stored;
}
