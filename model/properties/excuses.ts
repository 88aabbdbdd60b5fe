/** Nothing is owed by a server that exits, stops voting or gives up its role for an error. So each of these needs a cause outside the server. */
import type { DiskContents, Finding, ProcessId, ProcessStates, SeenObservation } from '../../sim/index.ts';
import { effectsIn, lastCall } from '../../sim/replay/lastCall.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { BootRefusal } from '../server/recoveryObservation.ts';
import type { Snapshot, StoredRecord } from '../server/database/database.ts';
import { epochOf } from '../zxid.ts';
import { isAnyOn } from '../bugs/variants.ts';

export const OF_EXCUSES = [
  'diskFault',
  'recovered',
  'learnerActive',
  'exit',
  'logUnreadable',
  'steppedDown',
  'leaderLost',
] as const;

export interface Causes {
  /** The servers that have had a disk fault, or have an injected bug. */
  excusable: readonly ProcessId[];
}

export function unfoundedExcuse(
  causes: Causes,
  { kind, process, row, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  if (causes.excusable.includes(process)) return null;
  const server = asServer(states.stateOf(process));
  if (kind === 'diskFault' || (kind === 'recovered' && server !== null && isAnyOn(server.config))) {
    causes.excusable = [...causes.excusable, process].sort((a, b) => a - b);
    return null;
  }
  const isUnfounded =
    kind === 'recovered' || kind === 'learnerActive'
      ? server?.isUntrusted === true && (kind === 'learnerActive' || server.log.length > 0)
      : isError(kind, data) && states.servers.includes(process) && !hasOtherCause(process, states);
  return isUnfounded ? { rows: [row], values: { server: process, guard: 'excuse' } } : null;
}

const isError = (kind: string, data: unknown): boolean =>
  kind === 'steppedDown' || kind === 'leaderLost'
    ? (data as { readonly reason: string }).reason === 'internalError'
    : kind === 'exit' || kind === 'logUnreadable';

function hasOtherCause(id: ProcessId, states: ProcessStates<ZabProcess>): boolean {
  const call = lastCall(states);
  if (call === undefined || (call.input.damage ?? null) !== null) return true;
  return effectsIn(call.outbox, 'observe').some(({ payload }) => {
    const said = payload as ZabObservation;
    if (said.kind === 'bootRefused') return isOnDisk(said.reason, states.diskOf(id).contents);
    return said.kind === 'badState' || said.kind === 'limitExceeded';
  });
}

/** @returns Whether a disk without damage shows the reason for which its server does not start. */
function isOnDisk(reason: BootRefusal, { log, files, cells }: DiskContents<unknown>): boolean {
  const snapshots = Object.values(files) as readonly Snapshot[];
  if (reason === 'logWithoutSnapshot') return snapshots.length === 0 && log.length > 0;
  if (reason !== 'epochsInconsistent') return reason !== 'logCorrupt' && reason !== 'noValidSnapshot';
  const logged = (log.last() as StoredRecord | undefined)?.record.zxid ?? 0;
  const ofData = epochOf(snapshots.reduce((last, { zxid }) => Math.max(last, zxid), logged));
  const { currentEpoch = ofData, acceptedEpoch = ofData } = cells as Partial<Record<string, number>>;
  return ofData > currentEpoch || currentEpoch > acceptedEpoch;
}
