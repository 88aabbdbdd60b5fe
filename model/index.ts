export { type Bug, bugNamed, bugNames, bugRecords } from './bugs/lookup.ts';
export {
  type BugMode,
  bugModes,
  configurationOf,
  type ListedMember,
  type OwnZooCfg,
  type Configuration,
  type EnsembleConfig,
  type EnsembleServer,
  type ServiceOptions,
  type InitialDisk,
  type StartArgument,
  isConsistentDisk,
  type LearnerType,
  quorumSystemOf,
} from './configuration.ts';
export { FINALIZE_WAIT_MS } from './election/decide.ts';
export { backersOf, electedLeader, serverMode, type VoteHeld, voteHeld } from './leader.ts';
export type {
  Envelope,
  Handshake,
  Notification,
  Wake,
  ZabItem,
  ZabMessage,
  ZabStored,
} from './message.ts';
export type {
  ConnectionLostReason,
  ConnectionObservation,
  ElectionObservation,
  IgnoredReason,
  StateChanged,
  VoteCompared,
  VoteSet,
} from './electionObservation.ts';
export type {
  BootRefusal,
  StepDownReason,
  BroadcastObservation,
  ClientObservation,
  DiscoveryObservation,
  EndObservation,
  LifeObservation,
  Phase,
  SynchronizationObservation,
  SyncMode,
  SyncRule,
  ZabObservation,
} from './observation.ts';
export {
  containsQuorum,
  countTowardsQuorum,
  isVoter,
  neededForQuorum,
  totalOfQuorum,
  type QuorumGroup,
  type QuorumMember,
  type QuorumSystem,
  weightOf,
} from './quorum.ts';
export {
  type AcceptedConnection,
  asServer,
  copyServer,
  type CurrentVote,
  type Election,
  isParticipant,
  lastLoggedZxid,
  type LinkTo,
  type RecordedVote,
  type Role,
  type Server,
  serverState,
  votedZxid,
  type ZabProcess,
} from './server.ts';
export type { ZabOutbox, ZabVocabulary } from './vocabulary.ts';
export type {
  ClientCommand,
  CloseCommand,
  ReadCommand,
  SyncCommand,
  WriteCommand,
} from './client/command.ts';
export type { Client } from './client/clientState.ts';
export { isQuorumOf } from './leading/acknowledgements.ts';
export { isServing, servesClients } from './processors/serving.ts';
export type { Database, Snapshot, StoredRecord } from './database/database.ts';
export { forgetOld } from './database/forget.ts';
export { type LogRecord, recordOf, type Txn } from './database/record.ts';
export { readTree, type Tree } from './database/tree.ts';
export { priorRecord } from './initialDisk.ts';
export { hasHistory, type LeaderRole, type LeaderStep, type LearnerHandler } from './leading/leaderRole.ts';
export type { LearnerRole, LearnerStage } from './learning/learnerRole.ts';
export {
  type NamedRelease,
  nearestRelease,
  type NearestRelease,
  releaseMeant,
  releaseNamed,
} from './nearestRelease.ts';
export { type FlagName, flagNames, type Flags, flagsOf } from './flags.ts';
export { DEFAULT_RELEASE, isRelease, type Release, type ReleaseRules, releases } from './release.ts';
export { fixedIn, fixesAfter, rulesOfFixes } from './bugs/fixes.ts';
export { properties } from './properties/all.ts';
export { propertyCatalogue, type PropertyName, type PropertyText } from './properties/catalogue.ts';
export { propertyTitle } from './properties/titles.ts';
export { recoveryBoundMs } from './properties/quietTail.ts';
export { resolveTarget, targetNames } from './targets.ts';
export { type Variant, variants } from './bugs/texts.ts';
export { openBugs, type VariantName, variantNames, type Variants } from './variants.ts';
export {
  type Comparison,
  compareVotes,
  type DecidingRung,
  isSameVote,
  type ServerState,
  type Vote,
} from './vote.ts';
export { zab } from './zab.ts';
export {
  counterOf,
  epochOf,
  isZxid,
  makeZxid,
  UNTRUSTED_ZXID,
  type Zxid,
  zxidAsHex,
  zxidAsPair,
} from './zxid.ts';
export { znodesOf } from './database/tree.ts';
export type { Acl, Bytes, Stat } from './tree/znode.ts';
export { permissions } from './requests/accessControl.ts';
export {
  isWrite as isWriteRequest,
  type PartRequest,
  type Request as ServiceRequest,
  type SentRequest,
} from './requests/request.ts';
export { znodesAt } from './membership/configZnode.ts';
export { portsOf, withMembership } from './membership/deprecated.ts';
export { CONFIG_PATH, isMember, lineOf, type Membership, membershipText } from './membership/membership.ts';
export type { MembershipObservation } from './membership/observation.ts';
export { hasBothQuorums, pendingOf } from './membership/reconfigState.ts';
export { type ErrorCode, errorCodes } from './requests/errorCode.ts';
export { pathMistake, sequentialPathMistake } from './requests/path.ts';
export type { PartResult, Reply, ReplyBody } from './requests/reply.ts';
export type { SessionObservation } from './sessions/observation.ts';
export type { TransactionBody as ServiceChange } from './tree/transaction.ts';
export type { WatchEvent } from './watches/watches.ts';
export type { RelayCommand, RelayObservation } from './client/relayMessages.ts';
export type { SessionMessage } from './sessions/messages.ts';
export { passwordOf } from './sessions/sessionId.ts';
export { FrameSplitter } from './wire/frames.ts';
export {
  type ConnectRequest,
  connectRequestFrame,
  connectResponseFrame,
  NEW_SESSION,
  readConnectRequest,
  readConnectResponse,
  refusedSession,
} from './wire/handshake.ts';
export { JuteReader, MalformedFrame } from './wire/juteReader.ts';
export { typeOfOpcode, xids } from './wire/opcode.ts';
export { eventFrame, readReply, replyFrame } from './wire/replyFrame.ts';
export { readRequest, requestFrame } from './wire/requestFrame.ts';
