/** The line for each observation of the protocol, by phase. */
import type { ZabObservation } from '../../../model/index.ts';
import { assertNever, type ProcessId } from '../../../sim/index.ts';
import { narrateBroadcast } from './broadcastRow.ts';
import { narrateClient } from './clientRow.ts';
import { narrateConnection } from './connectionRow.ts';
import { narrateDiscovery } from './discoveryRow.ts';
import { narrateElection } from './electionRow.ts';
import { narrateEnd, narrateLife } from './lifeRow.ts';
import { narrateMembership } from './membershipRow.ts';
import type { Narration, Narrated } from './narration.ts';
import { narrateSession } from './sessionRow.ts';
import { narrateSynchronization } from './synchronizationRow.ts';

/** @param process - The process that made the observation. */
export function narrateObservation(
  narration: Narration,
  process: ProcessId,
  atUs: number,
  observation: ZabObservation,
): Narrated {
  switch (observation.kind) {
    case 'recovered':
    case 'bootRefused':
    case 'phaseChanged':
    case 'snapshotTaken':
      return narrateLife(narration, process, observation);
    case 'roundStart':
    case 'roundAdopted':
    case 'voteCompared':
    case 'voteChanged':
    case 'voteRecorded':
    case 'notificationIgnored':
    case 'quorumSeen':
    case 'leaderUnconfirmed':
    case 'finalizeWaitStart':
    case 'finalizeWaitRenewed':
    case 'finalizeWaitBroken':
    case 'finalizeWaitExpired':
    case 'backOff':
    case 'stateChanged':
      return narrateElection(narration, process, observation);
    case 'connectionEstablished':
    case 'connectionLost':
    case 'challengeLost':
    case 'challengeWon':
    case 'handshakeTimedOut':
    case 'messageOverwritten':
    case 'lastMessageResent':
      return narrateConnection(process, observation);
    case 'leaderStarts':
    case 'learnerConnects':
    case 'connectFailed':
    case 'learnerRegistered':
    case 'epochProposed':
    case 'epochAccepted':
    case 'epochRefused':
    case 'epochAcked':
    case 'learnerAhead':
    case 'epochEstablished':
      return narrateDiscovery(narration, process, observation);
    case 'syncDecided':
    case 'syncReceived':
    case 'truncated':
    case 'databaseReplaced':
    case 'newLeaderAccepted':
    case 'newLeaderAcked':
    case 'leaderActive':
    case 'learnerActive':
      return narrateSynchronization(narration, process, observation);
    case 'proposed':
    case 'appended':
    case 'logSynced':
    case 'acked':
    case 'ackCounted':
    case 'committed':
    case 'delivered':
    case 'fastForwarded':
    case 'badState':
      return narrateBroadcast(narration, process, observation);
    case 'configurationLoaded':
    case 'configurationSeen':
    case 'configurationActivated':
    case 'handedOver':
    case 'configurationWritten':
      return narrateMembership(narration, process, observation);
    case 'steppedDown':
    case 'leaderLost':
    case 'learnerDropped':
      return narrateEnd(narration, process, observation);
    case 'clientAsks':
    case 'clientAnswered':
    case 'clientFails':
      return narrateClient(narration, process, atUs, observation);
    case 'sessionChanged':
    case 'requestAnswered':
    case 'requestLost':
    case 'watchFired':
    case 'sessionExpired':
    case 'treeChanged':
    case 'clientAhead':
    case 'clientDisturbed':
    case 'limitExceeded':
    case 'readOnlyRefused':
    case 'relayed':
    case 'relayClosed':
      return narrateSession(narration, process, observation);
    default:
      return assertNever(observation);
  }
}
