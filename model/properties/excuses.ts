/** Nothing is owed by a server that exits, stops voting or gives up a connection or its role. So each of these needs its cause. */
import type { DiskFault, Finding, ProcessId, ProcessStates, SeenObservation } from '../../sim/index.ts';
import { effectsIn, hasDiskFailed, lastCall } from '../../sim/replay/lastCall.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { ZabObservation } from '../server/observation.ts';
import type { ZabVocabulary } from '../server/vocabulary.ts';
import { explainsRefusal } from './bootRefusals.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { isBrokenByBug } from './guards/brokenByBugs.ts';
import type { Of } from './guards/guard.ts';
import { isAnyInjected } from '../bugs/variants.ts';
import { diskHindranceOf } from '../../sim/faults/fault.ts';
import type {
  LeaderLostReason,
  LearnerDroppedReason,
  StepDownReason,
} from '../server/broadcastObservation.ts';

export const OF_EXCUSES = [
  'diskFault',
  'diskLoaded',
  'syncReceived',
  'learnerReady',
  'leaderEstablished',
  'startRefused',
  'exit',
  'logUnreadable',
  'steppedDown',
  'leaderLost',
  'learnerDropped',
] as const;

export interface Causes {
  /** The servers whose disks have lost data, or that have an injected bug. */
  excusable: readonly ProcessId[];
  /** The release has a bug that leaves a disk with which a server does not start. */
  mayStayDown: boolean;
  /** Of each server that has started: whether it has begun a synchronisation, and has not served since. */
  readonly synchronizing: ByProcess<boolean>;
}

export function unfoundedExcuse(
  causes: Causes,
  { kind, process, row, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  if (causes.excusable.includes(process)) return null;
  const server = asServer(states.stateOf(process));
  if (kind === 'diskFault' && !hasLostData(data as DiskFault)) return null;
  if (kind === 'diskFault' || (kind === 'diskLoaded' && server !== null && isAnyInjected(server.config))) {
    causes.excusable = [...causes.excusable, process].sort((a, b) => a - b);
    return null;
  }
  if (kind === 'diskLoaded' && server !== null && isBrokenByBug(server.config, 'staysDown'))
    causes.mayStayDown = true;
  if (kind === 'startRefused')
    return causes.mayStayDown || mayRefuse(causes, process, data as Of<typeof kind>, states)
      ? null
      : { rows: [row], values: { server: process, guard: 'staysDown' } };
  if (kind === 'syncReceived' || kind === 'learnerReady' || kind === 'leaderEstablished')
    setFor(causes.synchronizing, process, kind === 'syncReceived');
  else if (kind === 'diskLoaded')
    setFor(causes.synchronizing, process, causes.synchronizing[process] === true);
  if (kind === 'syncReceived' || kind === 'leaderEstablished') return null;
  const isUnfounded =
    kind === 'diskLoaded' || kind === 'learnerReady'
      ? server?.isUntrusted === true && (kind === 'learnerReady' || server.log.length > 0)
      : states.servers.includes(process) && !isFounded(kind, data, process, states);
  if (!isUnfounded) return null;
  const peer = kind === 'learnerDropped' ? (data as Of<typeof kind>).learner : undefined;
  const what = { steppedDown: 'givesUp', learnerDropped: 'drops', leaderLost: 'excuse' }[kind];
  return { rows: [row], values: { server: process, guard: 'excuse', what: what ?? kind, peer } };
}

/** A disk that ignores syncs loses nothing until the power fails, which has a row `revert`. */
const hasLostData = (fault: DiskFault): boolean => diskHindranceOf(fault) === 'data' && fault.kind !== 'lie';

function mayRefuse(
  { synchronizing }: Causes,
  id: ProcessId,
  { reason }: Of<'startRefused'>,
  states: ProcessStates<ZabProcess>,
): boolean {
  const input = lastCall<ZabVocabulary>(states)?.input;
  if (input?.kind !== 'boot') return true;
  // The story can give a server any disk and any settings for its first start.
  const isFirst = synchronizing[id] === undefined;
  const hasArguments = isFirst || (input.argument ?? null) !== null;
  return explainsRefusal[reason]({
    id,
    disk: input.disk,
    hasArguments,
    wasSynchronizing: synchronizing[id] ?? true,
  });
}

type Reason = LeaderLostReason | LearnerDroppedReason | StepDownReason;

/** What the event must have: a faulty disk, an input that is not a packet, the end of the role, or an observation that another check judges. */
const EVIDENCE: Readonly<Record<Reason, 'disk' | 'silence' | 'roleEnded' | ZabObservation['kind'] | null>> = {
  internalError: 'disk',
  cannotCut: 'disk',
  logCorrupt: 'disk',
  closed: 'silence',
  reset: 'silence',
  timeout: 'silence',
  readTimeout: 'silence',
  proposalTimeout: 'silence',
  rendezvousTimeout: 'silence',
  cannotConnect: 'silence',
  wrongAddress: 'silence',
  noEpochQuorum: 'silence',
  noEpochAckQuorum: 'silence',
  noNewLeaderQuorum: 'silence',
  notSufficientFollowers: 'silence',
  voterLooking: 'silence',
  zxidRolledOver: 'silence',
  epochTooLow: 'epochRefused',
  ahead: 'learnerAhead',
  badState: 'protocolViolation',
  unexpectedPacket: 'protocolViolation',
  nothingToCut: 'syncReceived',
  needsSnapshot: 'syncReceived',
  reconfigured: 'configurationActivated',
  leaderEnds: 'roleEnded',
  configurationAhead: null, // See `judgeDrop`.
};

function isFounded(kind: string, data: unknown, id: ProcessId, states: ProcessStates<ZabProcess>): boolean {
  const call = lastCall(states);
  const needed =
    kind === 'exit' || kind === 'logUnreadable'
      ? 'disk'
      : EVIDENCE[(data as { readonly reason: Reason }).reason];
  if (call === undefined || needed === null) return true;
  if ((data as { readonly reason?: string }).reason === 'portNotBound') return call.input.kind === 'timer';
  if (needed === 'silence') return call.input.kind !== 'message';
  if (needed === 'roleEnded') {
    const role = asServer(states.stateOf(id))?.role;
    return role?.kind !== 'leading' || role.step === 'closing';
  }
  if (needed !== 'disk') return effectsIn(call.outbox, 'observe', needed).length > 0;
  if ((call.input.damage ?? null) !== null || hasDiskFailed(states, id)) return true;
  return effectsIn(call.outbox, 'observe').some(({ payload }) => {
    const said = payload as ZabObservation;
    return said.kind === 'startRefused' || said.kind === 'protocolViolation' || said.kind === 'limitExceeded';
  });
}
