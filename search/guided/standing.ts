/** How a server stands, in the few terms that abstract states are made of. */
import {
  containsQuorum,
  isVoter,
  pendingOf,
  type Server,
  type ZabStored,
  type Zxid,
} from '../../model/index.ts';
import type { QuorumSystem } from '../../model/configuration/quorum.ts';
import { configFilesOn } from '../../model/protocol/membership/files.ts';
import type { DiskContents, ProcessId } from '../../sim/index.ts';
import { serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';

export const MODE = { down: 0, looking: 1, elected: 2, leading: 3, joining: 4, serving: 5 } as const;

/** Of a server that is down, what its disk has. */
export interface Standing {
  readonly id: ProcessId;
  readonly mode: number;
  readonly isObserving: boolean;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  /** The last transaction that it has, and the last that it has applied. */
  readonly logged: Zxid;
  readonly applied: Zxid;
  /** The last that it has proposed; 0 unless it leads. */
  readonly proposed: Zxid;
  /** Of its active configuration. */
  readonly version: number;
  /** Null: it is down, and has no file of a configuration. */
  readonly active: QuorumSystem | null;
  readonly pending: QuorumSystem | null;
  /** Whether a restart would find an older configuration. */
  readonly isAheadOfFiles: boolean;
  /** Whether a restart would find a pending configuration. */
  readonly isPendingStored: boolean;
}

const NO_FILES = { dynamic: null, next: null };

/** @returns The last transaction in the log of a server or a disk; 0 if there is none. */
export function lastOn(holder: Pick<DiskContents<unknown>, 'log'> | null): Zxid {
  const last = (holder as Pick<DiskContents<ZabStored>, 'log'> | null)?.log.last();
  return typeof last === 'object' && last.type === 'stored' ? last.record.zxid : 0;
}

export function standingOf(states: ZabStates, id: ProcessId): Standing {
  const server = serverAt(states, id);
  // The disk of a process of this protocol holds what this protocol stores.
  const disk =
    server === null || server.config.reconfigEnabled
      ? (states.diskOf(id).contents as DiskContents<ZabStored>)
      : null;
  const { dynamic, next } = disk === null ? NO_FILES : configFilesOn(disk);
  const logged = lastOn(server ?? disk);
  const applied = server?.database.lastProcessedZxid ?? 0;
  const version = (server?.config ?? dynamic)?.membership.version ?? 0;
  const stored = next !== null && next.membership.version > version ? next.membership : null;
  return {
    id,
    mode: server === null ? MODE.down : modeOf(server),
    isObserving: server?.role.kind === 'observing',
    acceptedEpoch: server?.acceptedEpoch ?? Number(disk?.cells['acceptedEpoch'] ?? 0),
    currentEpoch: server?.currentEpoch ?? Number(disk?.cells['currentEpoch'] ?? 0),
    logged: Math.max(logged, applied),
    applied,
    proposed: server?.role.kind === 'leading' ? server.role.proposals.lastProposed : 0,
    version,
    active: server?.config.quorum ?? dynamic?.membership.quorum ?? null,
    pending: (server === null ? stored : pendingOf(server))?.quorum ?? null,
    isAheadOfFiles: dynamic !== null && dynamic.membership.version < version,
    isPendingStored: server === null ? stored !== null : next !== null,
  };
}

function modeOf({ role }: Readonly<Server>): number {
  switch (role.kind) {
    case 'looking':
      return MODE.looking;
    case 'standalone':
      return MODE.leading;
    case 'leading':
      return role.step === 'broadcast' ? MODE.leading : MODE.elected;
    case 'following':
    case 'observing':
      return role.stage.kind === 'broadcasting' ? MODE.serving : MODE.joining;
  }
}

export const votes = ({ id }: Standing, quorum: QuorumSystem | null): boolean =>
  quorum !== null && isVoter(quorum, id);

/** Whether these servers are a quorum of its active configuration, and of its pending one. */
export const hasQuorums = ({ active, pending }: Standing, servers: readonly ProcessId[]): boolean =>
  active !== null &&
  containsQuorum(active, servers) &&
  (pending === null || containsQuorum(pending, servers));
