/** The steps of the safety argument, and what an argument states of a run: English. */
import { epochOf, type LogRecord, type QuorumSystem, type Vote, zxidAsPair } from '../../model/index.ts';
import { isQuorum } from '../../model/properties/reference/quorums.ts';
import type { SafetyStep } from '../../model/safetySteps.ts';
import type { Beaten } from '../../scenarios/run/narration/elections.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { tell } from '../../scenarios/run/narration/tell.ts';
import { count, grouped, list, moment } from '../../scenarios/text/format.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { names, txnText } from '../../scenarios/text/narration/phrases.ts';
import { pathText } from '../damage/harmWords.ts';
import type { Origin } from './origin.ts';
import type { Row, Voters } from './past.ts';
import { type Commit, type Decision, isReconfig, type Term } from './terms.ts';

/** `docs/guides/zab.md` has the same sentences. */
export const rules: Readonly<Record<SafetyStep, string>> = {
  commit: 'A server must apply and answer only committed transactions',
  quorum: 'A leader must decide with a quorum of its voters',
  overlap: 'Any two quorums must share a server',
  once: 'A server must promise each epoch only once',
  promise: 'A server that has promised an epoch must refuse older leaders',
  synced: 'A server must have on disk what it acknowledges',
  kept: 'A server must keep a committed transaction',
  reported: 'A server must tell its leader its true epoch and last zxid',
  newest: 'A new leader must have the newest history of its quorum',
  history: 'A server must have all the history that its epoch and zxid imply',
  synchronisation: "Synchronisation must give a learner exactly its leader's history",
  replay: 'The same transactions must give the same data',
  disk: 'ZAB assumes that a disk keeps what it has synced',
  zxid: 'ZAB assumes that each transaction gets a new, higher zxid',
};

/** Rules that are no step of the safety argument. */
export const otherRules = {
  emptyMustNotVote: 'With db.autocreate=false, a server with an empty database must not vote',
  mustNotStart: 'A server must refuse to start from files that show a loss',
  votesFlow: 'A server must send its votes without delay',
  staysUp: 'The servers of a quorum must keep running',
  getsLeader: 'A quorum of running servers must get a leader that takes writes',
};

export type Rule = SafetyStep | keyof typeof otherRules;

const signsOfLoss = {
  noSnapshot: 'a log and no snapshot',
  damagedSnapshots: 'only damaged snapshots',
  damagedLog: 'a damaged record in its log',
  oldEpoch: 'a currentEpoch below the epoch of its log',
};

export type SignOfLoss = keyof typeof signsOfLoss;

type At = { readonly t: number };
type Of = { readonly server: number };
type About = Of & { readonly record: LogRecord };
type From = { readonly origin: Origin };
type Standing = Of & { readonly epoch: number; readonly zxid: number };
type Promised = { readonly leader: number; readonly epoch: number; readonly row: At };
type Synced = { readonly sync: Row<'syncDecided'>; readonly record: LogRecord };
export type Acked = Of & {
  readonly leader: number;
  readonly ack: Row<'ackSent' | 'ackCounted' | 'newLeaderAckSent'> | undefined;
  readonly row: At;
};

export const at = ({ t }: At): string => moment(t);
export const id = ({ zxid }: { readonly zxid: number }): string => zxidAsPair(zxid);
export const votersText = ({ voters }: QuorumSystem): string =>
  `{${voters.toSorted((a, b) => a - b).join(', ')}}`;

export const isRetimed = ({ record: { txn }, other }: Record<'record' | 'other', LogRecord>): boolean =>
  'timeMs' in txn && 'timeMs' in other.txn && txn.timeMs !== other.txn.timeMs;

/** For example, one server of three is a quorum if it has most of the weight. */
export const isByWeight = ({ voters: { active }, counted }: Decision): boolean =>
  isQuorum(active, counted) && !isQuorum({ kind: 'majority', voters: active.voters }, counted);

/** The deed is about this very transaction, so "got 1.3 when it logged 1.3" would say it twice. */
export const isOwnDeed = ({ deed, isBefore }: Origin, zxid: number): boolean =>
  !isBefore &&
  ((deed.kind === 'applied' && deed.zxid === zxid) || (deed.kind === 'appended' && deed.zxid >= zxid));

const byWeight = (decision: Decision): string => (isByWeight(decision) ? ' (a quorum by weight)' : '');
const whole = (record: LogRecord): string =>
  `${id(record)} (${isReconfig(record) ? 'a reconfig' : txnText(record.txn)})`;
const standing = (one: Omit<Standing, 'server'>): string => `(epoch ${one.epoch}, zxid ${id(one)})`;
const candidate = ({ leader, peerEpoch: epoch, zxid }: Vote): string =>
  `${leader} ${standing({ epoch, zxid })}`;
const packet = ({ data }: Synced['sync']): string =>
  ({ DIFF: 'a DIFF', TRUNC: `a TRUNC to ${id(data)}`, SNAP: 'a snapshot' })[data.mode];

const diskFaults: Readonly<Record<string, string>> = {
  wipe: 'its disk was wiped',
  lose: 'its disk lost files',
  restore: 'its disk was restored from a backup',
  revert: 'a power failure showed that its disk had only pretended to sync',
};

function deedText({ deed, peer, isFirstStart }: Origin): string {
  switch (deed.kind) {
    case 'diskFault':
      return diskFaults[deed.fault] ?? 'a file on its disk was damaged';
    case 'powerOff':
      return 'its power failed';
    case 'kill':
      return 'it was killed';
    case 'exit':
      return 'it exited';
    case 'diskLoaded':
      return isFirstStart ? 'it first started' : 'it restarted';
    case 'truncated':
      return `leader ${peer} made it truncate its log to ${id(deed)}`;
    case 'databaseReplaced':
      return deed.mode === 'SNAP'
        ? `it received a snapshot from leader ${peer}`
        : `it reloaded its data after a TRUNC from leader ${peer}`;
    case 'configurationActivated':
      return `it ${deed.source === 'commit' ? 'applied the commit of a reconfig' : deed.source === 'notification' ? 'took the list of voters from a vote' : deed.source === 'establishment' ? 'was established as leader' : 'activated a list of voters'}`;
    case 'configurationSeen':
      return `it saw a list of voters in ${deed.source === 'proposal' ? 'a proposal' : 'NEWLEADER'}`;
    case 'fastForwarded':
      return 'its role ended, and it applied the rest of its log';
    case 'leaderEstablished':
      return `it was established as leader of epoch ${deed.epoch}`;
    case 'epochEstablished':
      return `it began epoch ${deed.epoch} as leader`;
    case 'epochProposed':
      return `it proposed epoch ${deed.epoch}`;
    case 'applied':
      return `it applied ${id(deed)}`;
    case 'appended':
      return `it logged ${id(deed)}`;
    case 'snapshotTaken':
      return `it wrote snapshot ${id(deed)}`;
    case 'newLeaderAckSent':
      return `it accepted ${deed.leader} as its leader`;
    case 'ackEpochSent':
      return `it promised epoch ${deed.epoch} to ${deed.leader}`;
    case 'leaderLost':
    case 'steppedDown':
      return 'its role ended';
    case 'deliver':
      return `it received ${deed.packet} from ${peer}`;
  }
}

export const when = (origin: Origin): string =>
  origin.isBefore
    ? `after ${deedText(origin)} at ${at(origin.row)}`
    : `at ${at(origin.row)}, when ${deedText(origin)}`;

const gotText = ({ record, origin }: Pick<About, 'record'> & From): string =>
  isOwnDeed(origin, record.zxid)
    ? `${origin.deed.kind === 'applied' ? 'applied' : 'logged'} ${id(record)} at ${at(origin.row)}`
    : `got ${id(record)} ${when(origin)}`;

function ackText({ server, leader, ack, row }: Acked): string {
  if (ack === undefined)
    return `leader ${leader} relied on ${server === leader ? 'its own ACK' : `the ACK of ${server}`} at ${at(row)}`;
  const what = ack.kind === 'newLeaderAckSent' ? `the history of leader ${leader}` : id(ack.data);
  return `${server} acknowledged ${what} at ${at(row)}`;
}

const inAll = (times: number): string => (times === 1 ? '' : ` (${grouped(times)} times in this outage)`);

const fields = { peerEpoch: 'epoch', zxid: 'zxid', sid: 'server id', leader: 'server id' } as Record<
  string,
  string
>;

export const english = {
  // Steps that hold.
  committed({ record, commit }: { record: LogRecord; commit: Commit }) {
    const { server, row, counted, voters, isOfHistory } = commit;
    if (commit.isBeforeRun)
      return `${whole(record)} was committed before the run: ${names(counted)} began with it on disk.`;
    return voters.isStandalone
      ? `Standalone server ${server} committed ${whole(record)} at ${at(row)}.`
      : `Leader ${server} committed ${isOfHistory ? `its history, which has ${whole(record)},` : whole(record)} at ${at(row)} with the ${counted.length === 1 ? 'ACK' : 'ACKs'} of ${names(counted)}${byWeight(commit)}.`;
  },
  handedOn: (p: Decision & { record: LogRecord }) =>
    `Leader ${p.server} had ${id(p.record)} when it changed the voters to ${votersText(p.voters.active)} at ${at(p.row)}, with the ACKs of ${names(p.counted)}.`,
  began({ shared, ...term }: Term & { shared: readonly number[] }) {
    const { server, epoch, row, counted, starts } = term;
    return starts === null
      ? `${server} started standalone at ${at(row)}.`
      : `${server} began epoch ${epoch} at ${at(row)} with the ${counted.length === 1 ? 'promise' : 'promises'} of ${names(counted)}${byWeight(term)}${shared.length === 0 ? '' : `; ${names(shared)} ${shared.length === 1 ? 'is' : 'are'} in both quorums`}.`;
  },
  leads: ({ server, epoch, counted, starts }: Term) =>
    starts === null
      ? `${server} serves clients alone.`
      : `${server} leads epoch ${epoch} ${counted.length === 1 ? 'alone' : `with ${names(counted)}`}.`,
  stored: (p: About) => `${p.server} had ${id(p.record)} on disk.`,
  stillHad: (p: About & { epoch: number; promise: At }) =>
    `${p.server} still had ${id(p.record)} when it promised epoch ${p.epoch} at ${at(p.promise)}.`,
  asNew: ({ own, theirs }: Record<'own' | 'theirs', Standing>) =>
    standing(own) === standing(theirs)
      ? `${own.server} looked as new as ${theirs.server}: both had epoch ${own.epoch} and zxid ${id(own)}.`
      : `${own.server} ${standing(own)} looked at least as new as ${theirs.server} ${standing(theirs)}${own.zxid < theirs.zxid ? ', because the epoch counts first' : ''}.`,
  sameHistory: (p: { servers: readonly number[] }) =>
    `${names(p.servers)} have applied the same transactions.`,
  uncommitted: (p: { leader: number; record: LogRecord }) =>
    `Leader ${p.leader} lacked ${whole(p.record)}, which is safe: no leader had committed it.`,

  // The false step, and the facts that complete it.
  but: (p: { name: Rule; fact: Required<LocalText> }) =>
    `${{ ...rules, ...otherRules }[p.name]}, but ${p.fact.en}.`,
  fact: (p: { fact: Required<LocalText> }) => `${p.fact.en.replace(/^./, (first) => first.toUpperCase())}.`,
  votedWhileEmpty: ({ server, start, victory }: Of & { start: At; victory: Row<'stateChanged'> }) =>
    `${server} started empty at ${at(start)}, and its vote elected ${victory.node === server ? 'itself' : victory.node} at ${at(victory)}`,
  startedWith: (p: Of & { start: At; sign: SignOfLoss }) =>
    `${p.server} started at ${at(p.start)} with ${signsOfLoss[p.sign]}`,
  wroteAlone: (p: { record: LogRecord; commit: Commit }) =>
    `${id(p.record)} was written in standalone mode, and only ${names(p.commit.counted)} had it`,
  answeredEarly: (p: About) => `${p.server} answered ${whole(p.record)}, which no leader has committed`,
  appliedEarly: (p: About & { row: At }) =>
    `${p.server} applied ${whole(p.record)} at ${at(p.row)}, before any leader had committed it`,
  activatedEarly: (p: Of & { quorum: QuorumSystem; zxid: number; row: At }) =>
    `${p.server} activated the voters ${votersText(p.quorum)} at ${at(p.row)}, before any leader had committed the reconfig ${id(p)}`,
  tooFew: (p: Decision & { quorum: QuorumSystem; isPending: boolean }) =>
    `${p.server} ${'epoch' in p.subject ? `began epoch ${p.subject.epoch}` : `committed ${id(p.subject)}`} at ${at(p.row)} with ${p.counted.length === 0 ? 'no server' : `only ${p.counted.length === 1 ? 'server ' : ''}${names(p.counted)}`}, which is not a quorum of ${p.isPending ? 'the new voters' : 'the voters'} ${votersText(p.quorum)}${p.quorum.kind === 'majority' ? '' : ' by their groups and weights'}${p.isPending ? ' of a pending reconfig' : ''}`,
  alone: (p: Of) => `${p.server} runs standalone, and asks no other server`,
  otherVoters({ one, other }: Record<'one' | 'other', Decision>) {
    const [first, second] = [one, other].map(({ voters }) => votersText(voters.active));
    return first === second
      ? `${one.server} and ${other.server} give the voters ${first} different groups or weights`
      : `these two do not: ${one.server} had the voters ${first}, and ${other.server} had ${second}`;
  },
  promisedTwice: ({ server, first, second }: Of & Record<'first' | 'second', Promised>) =>
    `${server} promised epoch ${first.epoch} to ${[first, second].map(({ leader, row }) => `${leader === server ? 'itself' : leader} at ${at(row)}`).join(', and again to ')}`,
  lostPromise: (p: Of & From & { epoch: number }) =>
    `${p.server} lost its promise of epoch ${p.epoch} ${when(p.origin)}`,
  ackedLate: (p: Acked & { epoch: number; promise: At }) =>
    `${ackText(p)}, although ${p.server} had promised epoch ${p.epoch} at ${at(p.promise)}`,
  ackedEarly: (p: Acked & About & { state: 'unsynced' | 'unread' | 'absent'; isAlone: boolean }) =>
    `${p.isAlone ? `${p.server} committed ${id(p.record)} at ${at(p.row)}` : ackText(p)}, when ${id(p.record)} was ${{ unsynced: 'not yet synced to its disk', unread: 'in a part of its log that a restart does not read', absent: 'in none of its files' }[p.state]}`,
  lost: (p: About & From & { isEarlier: boolean; isUnwritten: boolean; staleAck: Decision | undefined }) =>
    `${p.server} ${p.isUnwritten ? `had ${id(p.record)} only in memory, and lost it` : `lost ${id(p.record)}`}${p.isEarlier ? ' from its disk' : ''} ${when(p.origin)}${p.staleAck ? `; leader ${p.staleAck.server} still counted its ACK for a commit at ${at(p.staleAck.row)}` : ''}`,
  ledFrom: (p: About & { zxid: number; row: At }) =>
    `${p.server} took ${id(p)} for its last zxid as it began to lead at ${at(p.row)}, although its log had ${id(p.record)}`,
  reportedZxid: (p: About & { leader: number; zxid: number; row: At }) =>
    `${p.server} reported zxid ${id(p)} to ${p.leader} at ${at(p.row)}, although it had ${id(p.record)}`,
  reportedEpoch: (p: Of & { leader: number; epoch: number; acked: number; row: At }) =>
    `${p.server} reported epoch ${p.epoch} to ${p.leader} at ${at(p.row)}, although it had acknowledged the leader of epoch ${p.acked}`,
  followedOlder: ({ own, theirs }: Record<'own' | 'theirs', Standing> & { row: At }) =>
    `${theirs.server} ${standing(theirs)} followed ${own.server} ${standing(own)}`,
  epochWithout: (p: About & From & { epoch: number }) =>
    `${p.server} stored epoch ${p.epoch} without ${id(p.record)} on its disk ${when(p.origin)}`,
  passed: (p: About & From) => `${p.server} skipped ${id(p.record)} ${when(p.origin)}`,
  changedCopy: (p: About & { other: LogRecord }) =>
    `${p.server} applied ${whole(p.record)} with ${isRetimed(p) ? 'a time' : 'contents'} of its own`,
  twoTransactions: (p: About & { other: LogRecord }) =>
    `${id(p.record)} is both "${txnText(p.record.txn)}" and, on ${p.server}, "${txnText(p.other.txn)}"`,
  lowZxid: ({ row, last }: { row: Row<'proposed'>; last: LogRecord }) =>
    `${row.node} proposed ${whole(row.data.record)} at ${at(row)}, although it had already applied ${id(last)}`,
  sentExtra: (p: About & { row: At & { peer: number } }) =>
    `${p.server} received ${id(p.record)} from leader ${p.row.peer} at ${at(p.row)}`,
  hidExtra: ({ sync, record }: Synced) =>
    `${sync.data.learner} reported only ${zxidAsPair(sync.data.peerZxid)}, so leader ${sync.node} sent ${packet(sync)} at ${at(sync)}, which did not remove ${id(record)}`,
  keptExtra: ({ sync, record }: Synced) =>
    `leader ${sync.node} sent ${packet(sync)} at ${at(sync)} to ${sync.data.learner}, whose last zxid was ${zxidAsPair(sync.data.peerZxid)}, and ${sync.data.learner} kept ${id(record)}`,
  leftOut: ({ sync, record }: Synced) =>
    `leader ${sync.node} had ${id(record)}, and left it out when it sent ${sync.data.learner} ${packet(sync)} at ${at(sync)}`,
  snapshotWithout: ({ snapshot, record }: { snapshot: Row<'snapshotTaken'>; record: LogRecord }) =>
    `${snapshot.node} wrote snapshot ${id(snapshot.data)} at ${at(snapshot)}, when it had not applied ${id(record)}`,
  wrongZnode: (p: Of & { path: string }) =>
    `${pathText(p.path)} on ${p.server} is not what its transactions give`,

  // Origins.
  so: (p: { fact: Required<LocalText> }) => `So ${p.fact.en}.`,
  readsAfter: (p: About) =>
    `The log of ${p.server} has ${id(p.record)}, but a restart replays only what follows the snapshot.`,
  sentTrunc: (p: Of & { zxid: number }) => `But the TRUNC that ${p.server} sent named ${id(p)}.`,
  overstated: (p: Of & { row: At; epoch: number; current: number }) =>
    `${p.server} put epoch ${p.epoch} in its vote at ${at(p.row)}, although its currentEpoch was ${p.current}.`,
  likewise: (p: { fact: Required<LocalText> }) => `Likewise, ${p.fact.en}.`,
  countedSilent: (p: Of & { silent: readonly number[]; row: At; zxid: number | null }) =>
    `At ${at(p.row)}, ${p.server} also counted ${names(p.silent)}, which had not acknowledged ${p.zxid === null ? 'its history' : zxidAsPair(p.zxid)}.`,
  gotVoters: (p: Of & From & { isAlone: boolean }) =>
    `${p.server} ${p.isAlone ? 'read a zoo.cfg without other servers' : 'got its voters'} ${when(p.origin)}.`,
  forgotVoters: (p: Of & From & { pending: QuorumSystem; deleted: At | undefined }) =>
    `${p.server} ${p.deleted ? `deleted zoo.cfg.dynamic.next at ${at(p.deleted)}, and ` : ''}forgot the pending voters ${votersText(p.pending)} ${when(p.origin)}.`,
  knewPromise: (p: Of & { promised: number }) =>
    `${p.server} knew of its promise: its acceptedEpoch was ${p.promised}.`,
  lackedPromise: (p: Of & { promised: number }) => `The acceptedEpoch of ${p.server} was only ${p.promised}.`,
  forgotPromise: (p: Of & From & { epoch: number }) =>
    `${p.server} forgot its promise of epoch ${p.epoch} ${when(p.origin)}.`,
  promiseNotStored: (p: Of & { epoch: number }) => `${p.server} had never written that promise to its disk.`,
  noForceSync: (p: Of) => `${p.server} runs with forceSync=no.`,
  diskFailed: (p: Of & { row: At; isFull: boolean }) =>
    `A write of ${p.server} had failed, after its disk ${p.isFull ? 'filled up' : 'began to fail'} at ${at(p.row)}.`,
  thenLost: (p: About & From) => `${p.server} lost ${id(p.record)} ${when(p.origin)}.`,
  leftMemory: (p: About & From) =>
    `${p.server} had ${id(p.record)} in memory until it lost that copy, too, ${when(p.origin)}.`,
  damaged: (p: Of & { row: At }) => `A file of ${p.server} had been damaged at ${at(p.row)}.`,
  loaded: (p: Of & { snapshot: number | null; replayed: number; row: At }) =>
    `At ${at(p.row)}, ${p.server} started from ${p.snapshot === null ? 'no snapshot' : `snapshot ${zxidAsPair(p.snapshot)}`} and ${count(p.replayed, 'transaction')} of its log.`,
  neverStored: (p: About & From) => `${p.server} ${gotText(p)}, and never had it on disk.`,
  logWentOn: (p: About & From) => `${p.server} left a gap for ${id(p.record)} in its log ${when(p.origin)}.`,
  synchronised: ({ sync, record, hasIt }: Synced & { hasIt: boolean }) =>
    `Leader ${sync.node}, which had ${hasIt ? '' : 'not '}applied ${id(record)}, chose ${packet(sync)} at ${at(sync)} for the reported zxid ${zxidAsPair(sync.data.peerZxid)}.`,
  received: (p: About & { row: At & { peer: number } }) =>
    `${p.server} had received ${id(p.record)} from ${p.row.peer} at ${at(p.row)}.`,
  notSent: ({ sync, record }: Synced) =>
    `Leader ${sync.node} sent ${packet(sync)} at ${at(sync)} for the reported zxid ${zxidAsPair(sync.data.peerZxid)}, and no proposal of ${id(record)} followed.`,
  snapshotHad: (p: About & { row: At }) =>
    `The snapshot that ${p.server} received at ${at(p.row)} had ${id(p.record)}.`,
  notYetApplied: (p: About & { row: At }) =>
    `${p.server} had committed ${id(p.record)} at ${at(p.row)}, and had not yet applied it when it chose what to send.`,
  notInLog: (p: About & From) => `${p.server} ${gotText(p)}, but its log lacked it.`,
  stillInLog: (p: About) => `The log of ${p.server} had ${id(p.record)}, but ${p.server} did not apply it.`,
  stillLogged: (p: About) => `${id(p.record)} stayed in the log of ${p.server}.`,
  inSnapshot: (p: About & { row: At }) =>
    `${id(p.record)} stayed in the snapshot that ${p.server} had written at ${at(p.row)}.`,
  leftInLog: (p: About & From) =>
    `${p.server} dropped ${id(p.record)} from its data, but not from its log, ${when(p.origin)}.`,
  got: (p: About & From) => `${p.server} ${gotText(p)}.`,
  applied: (p: About & From) => `${p.server} applied ${id(p.record)} ${when(p.origin)}.`,
  proposed: ({ row }: { row: Row<'proposed'> }) =>
    `${row.node} proposed ${whole(row.data.record)} at ${at(row)}.`,
  voted: (p: Of & { row: At; before: Vote; after: Vote; decidedBy: string }) =>
    `At ${at(p.row)}, ${p.server} changed its vote from ${candidate(p.before)} to ${candidate(p.after)}${p.decidedBy in fields ? `, by the ${fields[p.decidedBy]}` : ''}.`,
  wentWrong: (p: Of & From & { path: string }) =>
    `${pathText(p.path)} went wrong on ${p.server} ${when(p.origin)}.`,

  // Outages.
  happened: (p: { line: Line; times: number }) =>
    `at ${moment(p.line.atUs)}, ${tell(p.line, 'en')}${inAll(p.times)}`,
  heldVote: (p: { row: At & { node: number }; posted: At; to: number; dialled: number; times: number }) =>
    `a vote from ${p.row.node} to ${p.to} waited from ${at(p.posted)} to ${at(p.row)}, while ${p.row.node} dialled ${p.dialled}, which did not answer${inAll(p.times)}`,
  lastPacket: (p: Of & { row: At & Record<'node' | 'peer', number>; packet: string; isAnswered: boolean }) =>
    `Pings aside, the last packet between ${p.server} and the others in that attempt was ${p.packet} from ${p.row.peer}. ${p.row.node} received it at ${at(p.row)}${p.isAnswered ? '' : ', and sent nothing in reply'}.`,
  agreedVote: (p: { backers: readonly number[]; leader: number; row: At; quorum: QuorumSystem }) =>
    `Since ${at(p.row)}, ${p.leader} has had the votes of ${names(p.backers)}, which are a quorum of ${votersText(p.quorum)}, but their election has not ended.`,
  missedVotes: (p: Of & { silent: readonly number[]; row: At }) =>
    `${p.server} has received no vote from ${names(p.silent)} after ${at(p.row)}.`,
  standstill: (p: { servers: readonly number[]; row: At }) =>
    `${names(p.servers)} ${p.servers.length === 1 ? 'has not changed its role' : 'have not changed their roles'} since ${at(p.row)}`,
  further: (p: { fact: Required<LocalText> }) => `A further setback: ${p.fact.en}.`,
  leftUnanswered: (p: Of & { sender: number; row: At }) =>
    `${p.server} last received a vote from ${p.sender} at ${at(p.row)}, and has not answered it.`,
  withheldVote: ({ line }: { line: Line }) =>
    `${line.node} votes for no server. At ${moment(line.atUs)}, ${tell(line, 'en')}.`,
  moveBefore: ({ line }: { line: Line }) => `Before that, at ${moment(line.atUs)}, ${tell(line, 'en')}.`,
  lastOfAll: ({ line }: { line: Line }) =>
    `at ${moment(line.atUs)}, ${tell(line, 'en')}. After that, ${line.node} takes no step towards a leader`,
  votedForOutsider: (p: Of & { leader: number; other: number; row: At }) =>
    `at ${at(p.row)}, ${p.server} began to vote for ${p.leader}, which is not a voter for ${p.other}`,
  knowsVoters: (p: Of & Pick<Voters, 'active' | 'pending'>) =>
    `${p.server} had the voters ${votersText(p.active)}, and ${p.pending ? `the pending voters ${votersText(p.pending.quorum)}` : 'no pending ones'}.`,
  roundPassedOver: (p: Of & Record<'sender' | 'round' | 'ownRound', number> & { row: At }) =>
    `at ${at(p.row)}, ${p.server} ignored a message of ${p.sender} from round ${p.round}, which named no candidate. ${p.server} is still in round ${p.ownRound}`,
  noCandidate: (p: Of & { round: number; row: At }) =>
    `${p.server} entered round ${p.round} at ${at(p.row)}, and has no candidate.`,
  olderRound: (p: Of & { sender: number }) =>
    `${p.server} ignores the votes of ${p.sender}, because their round is older.`,
  lastMove: ({ line }: { line: Line }) =>
    `The last step of ${line.node} towards a leader, at ${moment(line.atUs)}: ${tell(line, 'en')}.`,

  // Elections.
  won: (p: Of & { row: At; voters: readonly number[] }) =>
    `${p.server} won the election at ${at(p.row)} with ${p.voters.length === 1 ? 'its own vote alone' : `the votes of ${names(p.voters)}`}.`,
  beat: ({ by, servers, own, theirs }: Beaten) =>
    `Against ${names(servers)}, ${
      by === 'peerEpoch'
        ? `the epoch decided: epoch ${own} > epoch ${list(theirs, 'en')}`
        : by === 'zxid'
          ? `the epochs were equal, so the zxid decided: ${zxidAsPair(own)} > ${list(theirs.map(zxidAsPair), 'en')}`
          : `epochs and zxids were equal, so the server id decided: ${own} > ${list(theirs, 'en')}`
    }.`,
  noWrite: (p: { zxid: number }) =>
    `${id(p)} is not a transaction: it marks the start of epoch ${epochOf(p.zxid)}.`,
  notOfData: (p: { record: LogRecord }) => `${whole(p.record)} changes no znode, but counts like a write.`,
  keptZxid: ({ sync }: Pick<Synced, 'sync'>) =>
    `${sync.data.learner} got an empty DIFF from leader ${sync.node} at ${at(sync)}, which left it at ${zxidAsPair(sync.data.peerZxid)}.`,
  gotValue: (p: Of & From & { field: 'peerEpoch' | 'zxid'; value: number }) =>
    p.origin.deed.kind === 'applied' && p.field === 'zxid' && isOwnDeed(p.origin, p.value)
      ? `${p.server} applied ${whole(p.origin.deed.record)} at ${at(p.origin.row)}.`
      : `${p.server} ${p.origin.isFirstStart ? 'read' : 'got'} ${p.field === 'zxid' ? `zxid ${zxidAsPair(p.value)}` : `epoch ${p.value}`}${p.origin.isFirstStart ? ' from its disk' : ''} ${when(p.origin)}.`,
  handedOver: (p: Of & { row: At }) =>
    `At ${at(p.row)}, a reconfig made ${p.server} the leader without an election.`,
  weightless: (p: { servers: readonly number[] }) =>
    `With weight 0, ${names(p.servers)} could not be elected.`,
};
