/**
 * Which rule answers which input: the table of contents of the protocol.
 *
 * One server is several threads. Each queue between two of them is a channel, and its hand-over an event of its own, so a crash, a role change
 * or another message can fall between any two:
 * - election: `receiver` (recvQueue of the connection manager, read by the election receiver), `main` (recvqueue of the election, read by
 *   its main loop), `sender` (sendqueue, read by the election sender), one `sendWorker` for each peer;
 * - leader: `prep` (requests), one `toLearner` for each learner's sending thread; each learner's reading thread has its socket;
 * - learner: `learner` (its main thread, continuing a moment later);
 * - every server: `sync` (the log writer), `commit` (the commit processor).
 */
import { type Actor, assert, assertNever, type Input, type InputOf, type Ticket } from '../sim/index.ts';
import { boot, openPorts, startStandalone } from './protocol/boot.ts';
import type { handleAsClient } from './client/client.ts';
import { copyClient, newClient } from './client/clientState.ts';
import { afterFiles } from './protocol/membership/afterFiles.ts';
import { isOfFiles, onFileDone } from './protocol/membership/files.ts';
import { findClient } from './server/sessions/clientList.ts';
import { dropClient, onClientAccepted } from './server/sessions/connection.ts';
import { onClientMessage } from './server/sessions/clientPort.ts';
import {
  configurationOf,
  type EnsembleConfig,
  ownConfigurationOf,
  type StartArgument,
} from './configuration/configuration.ts';
import { onConnected, onRefused } from './protocol/connections/dial.ts';
import {
  handleAccepted,
  isAccepted,
  onAccepted,
  onAcceptedClosed,
  onHandshakeTimeout,
  onUnread,
} from './protocol/connections/listener.ts';
import { addToRecvQueue, takeFromRecvQueue } from './protocol/connections/recvQueue.ts';
import { toSend } from './protocol/connections/sendQueue.ts';
import { isReading, onConnectionClosed, takeFromSendQueue } from './protocol/connections/workers.ts';
import { onFinalizeTimeout, takeDesignatedRole } from './protocol/election/decide.ts';
import { lookForLeader } from './protocol/election/lookForLeader.ts';
import { onPollTimeout, takeNotification } from './protocol/election/mainLoop.ts';
import { onReceived } from './protocol/election/workerReceiver.ts';
import { leaveRole, NEXT_ROLE } from './protocol/endRole.ts';
import { fold } from './server/fold.ts';
import { initialDiskOf } from './server/initialDisk.ts';
import { QUORUM_WAIT } from './protocol/leading/acknowledgements.ts';
import { onLeaderDisk, onQuorumTimeout } from './protocol/leading/lead.ts';
import { onHalfTick } from './protocol/leading/leaderLoop.ts';
import { findHandler, LEARNER_READ } from './server/roles/leaderState.ts';
import {
  onLearnerAccepted,
  onLearnerClosed,
  onLearnerPacket,
  onLearnerTimeout,
} from './protocol/leading/packetsFromLearner.ts';
import { sendPacket } from './protocol/leading/packetsToLearner.ts';
import { dial, onLeaderConnected, onLeaderRefused } from './protocol/learning/followLeader.ts';
import type { LearnerRole } from './server/roles/learnerRole.ts';
import { CONNECT_RETRY, LEADER_READ } from './server/roles/learnerState.ts';
import { onLeaderSilent } from './protocol/learning/loseLeader.ts';
import { onLeaderClosed, onLeaderPacket, onLearnerDisk } from './protocol/learning/packetsFromLeader.ts';
import type { ZabMessage } from './server/message.ts';
import { CLIENT_PORT, QUORUM_PORT } from './configuration/ports.ts';
import { onQueued, onSynced } from './protocol/processors/commitProcessor.ts';
import { catchUp, onCommitArrived } from './protocol/processors/lag.ts';
import { onAppendFailed } from './protocol/processors/logFile.ts';
import type { onOwnRequest, onSubmitted } from './protocol/processors/prepProcessor.ts';
import { onEndOfLog, onFlushed, onSnapshotWritten, onToLog } from './protocol/processors/syncProcessor.ts';
import { copyServer, newServer, type Server, type ZabProcess } from './server/server.ts';
import { onContainerCheck, onNextContainer } from './server/sessions/containers.ts';
import { onServerCommand } from './protocol/serverCommand.ts';
import { threads } from './protocol/threads.ts';
import { onExpiryTick } from './server/sessions/silentSessions.ts';
import { READ_ONLY, startReadOnly } from './server/sessions/readOnly.ts';
import { onLocalExpiryTick } from './server/sessions/localSessions.ts';
import { CONTAINERS, EXPIRY, LAG, LOCAL_EXPIRY, NEXT_CONTAINER } from './server/sessions/serviceState.ts';
import { resolveTarget } from './server/targets.ts';
import { isForServer, type ZabOutbox, type ZabVocabulary } from './server/vocabulary.ts';
import { exitFor } from './server/exit.ts';
import { lastingCommands } from './protocol/lastingCommands.ts';
import { BIND_RETRY, onBindRetry } from './protocol/connections/bind.ts';
import { asAssertion } from './ruleErrors.ts';

/** The rules that an election does not need. */
interface ForClients {
  readonly handleAsClient: typeof handleAsClient;
  readonly onSubmitted: typeof onSubmitted;
  readonly onOwnRequest: typeof onOwnRequest;
}

const missing = (): void => assert(false, 'a run with clients has their rules');
const noClients: ForClients = { handleAsClient: missing, onSubmitted: missing, onOwnRequest: missing };

/** @throws RangeError when the configuration names an unknown variant. */
export function zabWith(config: EnsembleConfig, clients = noClients): Actor<ZabProcess, ZabVocabulary> {
  const configuration = configurationOf(config);
  const members = new Map(config.servers.map((member) => [member.id, member]));
  const memberOf = ({ id }: Server) => {
    const member = members.get(id);
    assert(member !== undefined, 'every server is a server of the ensemble');
    return member;
  };
  const configure = (self: Server, input: InputOf<ZabVocabulary, 'boot'>): void => {
    noteInput(self, input);
    const own = (input.argument as StartArgument | null)?.zooCfg ?? memberOf(self).zooCfg;
    self.config = own === undefined ? configuration : ownConfigurationOf(config, own);
  };
  return {
    init: (id) =>
      members.has(id)
        ? newServer(id, configuration)
        : newClient(id, [...members.keys()], configuration.process.clientRules),
    initialDisk: (id) => initialDiskOf(members.get(id), config),
    copy: (process) => (process.kind === 'server' ? copyServer(process) : copyClient(process)),
    handle(self, input, out) {
      if (self.kind === 'client') return clients.handleAsClient(self, input, out);
      if (input.kind === 'boot') configure(self, input);
      try {
        if (input.kind === 'boot') boot(self, input, memberOf(self), out);
        else handle(self, input, out, clients);
      } catch (error) {
        throw asAssertion(error);
      }
    },
    fold,
    resolve: resolveTarget,
    threads,
    commands: lastingCommands,
  };
}

type LaterInput = Exclude<Input<ZabVocabulary>, { readonly kind: 'boot' }>;

/** What comes with every input. */
function noteInput(self: Server, input: Input<ZabVocabulary>): void {
  const { clockUs, elapsedUs, drawn, damage = null, ownAddress = 'good' } = input;
  self.clockUs = clockUs;
  self.elapsedUs = elapsedUs;
  self.damage = damage;
  self.ownAddress = ownAddress;
  if (drawn.length > 0) self.randomWord = drawn.at(-1) as number;
}

function handle(self: Server, input: LaterInput, out: ZabOutbox, clients: ForClients): void {
  noteInput(self, input);
  switch (input.kind) {
    case 'post':
      return onHandOver(self, input, out, clients);
    case 'message':
      return onMessage(self, input, out);
    case 'timer':
      return onTimer(self, input, out);
    case 'disk':
      return onDisk(self, input, out);
    case 'connected':
      return onOpened(self, input, out);
    case 'accepted':
      return onOpenedByPeer(self, input, out);
    case 'refused':
      return onNotOpened(self, input, out);
    case 'closed':
      return onClosed(self, input, out);
    case 'command':
      assert(isForServer(input.command), 'other commands are for clients');
      return onServerCommand(self, input.command, out);
    case 'datagram':
      return assert(false, 'ZooKeeper sends no datagrams');
    default:
      return assertNever(input);
  }
}

function onHandOver(
  self: Server,
  { channel, key, item }: InputOf<ZabVocabulary, 'post'>,
  out: ZabOutbox,
  clients: ForClients,
): void {
  switch (item.type) {
    case 'wake':
      if (channel === 'learner') return onItsTurn(self, out);
      return channel === 'listener' ? handleAccepted(self, out) : takeFromSendQueue(self, key, out);
    case 'packet':
      return sendPacket(self, key, item.packet, out);
    case 'toLog':
      return onToLog(self, item, out);
    case 'endOfLog':
      return onEndOfLog(self, out);
    case 'committed':
      return onCommitArrived(self, item.record, out);
    case 'queued':
      return onQueued(self, item.request, out);
    case 'synced':
      catchUp(self, out);
      return onSynced(self, item.request, out);
    case 'submitted':
      return clients.onSubmitted(self, item.request, item.connection, out);
    case 'ownRequest':
      return clients.onOwnRequest(self, item.session, item.request, out);
    case 'envelope':
      if (channel === 'main') return takeNotification(self, item.peer, item.notification, out);
      if (channel === 'sender') return toSend(self, item.peer, item.notification, out);
      return takeFromRecvQueue(self, item, out) ? onReceived(self, item, out) : undefined;
    default:
      return assertNever(item);
  }
}

function onTimer(self: Server, { timer, key }: InputOf<ZabVocabulary, 'timer'>, out: ZabOutbox): void {
  switch (timer) {
    case 'listening':
      self.isLoading = false;
      return openPorts(self, out);
    case BIND_RETRY:
      return onBindRetry(self, out);
    case 'startup':
      self.isLoading = false;
      return self.config.isStandalone ? startStandalone(self, out) : lookForLeader(self, out);
    case 'poll':
      return onPollTimeout(self, out);
    case 'finalize':
      return onFinalizeTimeout(self, out);
    case 'handshake':
      return onHandshakeTimeout(self, out);
    case CONNECT_RETRY:
      return dial(self, out);
    case LEADER_READ:
      return onLeaderSilent(self, out);
    case LEARNER_READ:
      return onLearnerTimeout(self, key, out);
    case QUORUM_WAIT:
      return onQuorumTimeout(self, out);
    case 'leaving':
      return leaveRole(self, out);
    case NEXT_ROLE:
      return takeDesignatedRole(self, out);
    case 'leaderLoop':
      return onHalfTick(self, out);
    case CONTAINERS:
      return onContainerCheck(self, out);
    case NEXT_CONTAINER:
      return onNextContainer(self, out);
    case LAG:
      return catchUp(self, out, self.elapsedUs);
    case EXPIRY:
      return onExpiryTick(self, out);
    case LOCAL_EXPIRY:
      return onLocalExpiryTick(self, out);
    case READ_ONLY:
      return startReadOnly(self);
    default:
      return assert(false, 'every timer has a rule');
  }
}

/**
 * The main thread, the log writer or the snapshot thread has waited for it, or no thread has. A sync that a thread waits for has failed, too, if one
 * of the writes before it has.
 */
function onDisk(
  self: Server,
  { ticket, failed, operation }: InputOf<ZabVocabulary, 'disk'>,
  out: ZabOutbox,
): void {
  const { role, syncProcessor } = self;
  if (syncProcessor.snapshotting === ticket) return onSnapshotDone(self, ticket, failed, out);
  if (isOfFiles(self, ticket)) {
    const waiter = onFileDone(self, ticket, failed, out);
    return waiter === null ? undefined : afterFiles(self, waiter, out);
  }
  // The real start waits for these, and ends with their exception. Source: `QuorumPeer.loadDataBase`.
  if (failed && ticket <= self.startTicket) return exitFor('startNotWritten', out);
  if (failed && operation === 'append') onAppendFailed(self);
  const isFlush = syncProcessor.flushing?.ticket === ticket;
  const isOfRole = 'ticket' in role && role.ticket === ticket;
  if (!isFlush && !isOfRole) {
    if (failed && operation === 'truncate') return exitFor('logNotTruncated', out); // What it must not have stays in its log: see ZOOKEEPER-3701.
    if (failed) self.diskHasFailed = true;
    return;
  }
  const hasFailed = failed || self.diskHasFailed;
  self.diskHasFailed = false;
  if (isFlush) return onFlushed(self, hasFailed, out);
  if (role.kind === 'leading') return onLeaderDisk(self, role, hasFailed, out);
  if (role.kind === 'following' || role.kind === 'observing') onLearnerDisk(self, role, hasFailed, out);
}

/** The main thread may have waited for the lock of the snapshot. */
function onSnapshotDone(self: Server, ticket: Ticket, failed: boolean, out: ZabOutbox): void {
  onSnapshotWritten(self, failed, out);
  if (failed) return;
  const { role, ending } = self;
  if (ending?.awaitsSnapshot === true) leaveRole(self, out);
  else if ((role.kind === 'following' || role.kind === 'observing') && role.ticket === ticket)
    onLearnerDisk(self, role, false, out);
}

function onItsTurn(self: Server, out: ZabOutbox): void {
  const role = learnerRoleOf(self);
  if (role !== null && role.ticket === -1) onLearnerDisk(self, role, false, out);
}

const learnerRoleOf = ({ role }: Server): LearnerRole | null =>
  role.kind === 'following' || role.kind === 'observing' ? role : null;

function onMessage(
  self: Server,
  { connection, peer, message }: InputOf<ZabVocabulary, 'message'>,
  out: ZabOutbox,
): void {
  const { role } = self;
  if ((role.kind === 'following' || role.kind === 'observing') && role.connection === connection)
    return onLeaderPacket(self, role, message, out);
  const handler = findHandler(self, connection);
  if (handler !== undefined) return onLearnerPacket(self, handler, message, out);
  const client = findClient(self, connection);
  if (client !== undefined && isFromClient(message)) return onClientMessage(self, client, message, out);
  if (isReading(self, connection, peer) && message.type === 'notification')
    return addToRecvQueue(self, peer, message, out);
  assert(isAccepted(self, connection), 'what arrives on an open connection has a reader, or will have');
  onUnread(self, connection, message, out);
}

const isFromClient = (
  message: ZabMessage,
): message is Extract<ZabMessage, { readonly type: (typeof fromClients)[number] }> =>
  fromClients.some((type) => type === message.type);

const fromClients = ['ask', 'clientRequest', 'connectRequest', 'openSession'] as const;

function onOpened(
  self: Server,
  { connection, peer, port }: InputOf<ZabVocabulary, 'connected'>,
  out: ZabOutbox,
): void {
  if (port === QUORUM_PORT) return onLeaderConnected(self, connection, out);
  onConnected(self, connection, peer, out);
}

function onOpenedByPeer(
  self: Server,
  { connection, peer, port }: InputOf<ZabVocabulary, 'accepted'>,
  out: ZabOutbox,
): void {
  switch (port) {
    case QUORUM_PORT:
      return onLearnerAccepted(self, connection, peer, out);
    case CLIENT_PORT:
      return onClientAccepted(self, connection, peer, out);
    default:
      return onAccepted(self, connection, peer, out);
  }
}

function onNotOpened(
  self: Server,
  { connection, peer }: InputOf<ZabVocabulary, 'refused'>,
  out: ZabOutbox,
): void {
  const role = learnerRoleOf(self);
  if (role?.stage.kind === 'connecting' && role.stage.dialing === connection)
    return onLeaderRefused(self, role.stage, out);
  onRefused(self, connection, peer, out);
}

function onClosed(
  self: Server,
  { connection, peer, reason }: InputOf<ZabVocabulary, 'closed'>,
  out: ZabOutbox,
): void {
  const role = learnerRoleOf(self);
  if (role !== null && role.connection === connection) return onLeaderClosed(self, role, reason, out);
  const handler = findHandler(self, connection);
  if (handler !== undefined) return onLearnerClosed(self, handler, reason, out);
  const client = findClient(self, connection);
  if (client !== undefined) return dropClient(self, client, out);
  if (isAccepted(self, connection)) return onAcceptedClosed(self, connection, out);
  onConnectionClosed(self, connection, peer, reason, out);
}
