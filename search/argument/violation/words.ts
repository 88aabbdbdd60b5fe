/** What the explanation of a violation states of a run: English. */
import { type LogRecord, type QuorumSystem, zxidAsPair } from '../../../model/index.ts';
import { isSafetyStep, type Protected } from '../../../model/safetySteps.ts';
import { count, list, moment } from '../../../scenarios/text/format.ts';
import type { LocalText } from '../../../scenarios/text/language.ts';
import { names, txnText } from '../../../scenarios/text/narration/phrases.ts';
import type { TraceRow } from '../../../sim/index.ts';
import type { Origin } from '../origin.ts';
import type { Row } from '../past.ts';
import { isReconfig } from '../terms.ts';
import { at, id, votersText, when } from '../words.ts';

type Text = Required<LocalText>;
type Event = Omit<TraceRow, 'data'>;
type At = { readonly row: Event };
type Of = { readonly server: number };
type From = { readonly origin: Origin };
type About = Of & { readonly record: LogRecord };
type Packet = At & { readonly packet: string };
/** Null: a client. */
type Peer = { readonly peer: number | null };

/** What a server must do with a transaction. */
export type Goal = 'logged' | 'synced' | 'applied';

/** One thing that a server has done with a transaction. */
export interface Stage extends At {
  readonly kind: 'received' | 'inSnapshot' | 'proposed' | 'appended' | 'committed' | 'applied';
  readonly packet?: string;
}

const whole = (record: LogRecord): string =>
  `${id(record)} (${isReconfig(record) ? 'a reconfig' : txnText(record.txn)})`;
const party = ({ peer }: Peer): string => (peer === null ? 'a client' : String(peer));
const orNone = (servers: readonly number[]): string =>
  servers.length === 0
    ? 'no server'
    : `${servers.length === 1 ? 'server' : 'servers'} ${list(servers, 'en')}`;

export const valueText = (name: string, value: number): string =>
  name === 'zxid' ? zxidAsPair(value) : String(value);

/** The reference server writes a zxid as a number. */
export const withZxids = (text: string): string =>
  text.replace(/(?<=zxid )\d+/g, (digits) => zxidAsPair(Number(digits)));

export const majorityOf = ({ voters }: QuorumSystem): number => Math.floor(voters.length / 2) + 1;

const quorumText = (quorum: QuorumSystem): string =>
  quorum.kind === 'majority'
    ? `${majorityOf(quorum)} of the voters ${votersText(quorum)}`
    : `most groups of the voters ${votersText(quorum)}, each by weight`;

function stageText({ kind, packet, row }: Stage, what: string): string {
  if (kind === 'received') return `received the ${packet} of ${what} from ${row.peer} at ${at(row)}`;
  if (kind === 'inSnapshot') return `received a snapshot with ${what} from ${row.peer} at ${at(row)}`;
  return `${kind === 'appended' ? 'logged' : kind} ${what} at ${at(row)}`;
}

const lackText = (lacks: Goal, hasCommit: boolean): string =>
  ({
    logged: 'its log lacks it',
    synced: 'a restart after a power failure would not find it',
    applied: hasCommit ? 'its data lack it' : 'has got no COMMIT of it',
  })[lacks];

/** @param fields - Those that differ; the path itself, if only one server has the znode. */
const znodeText = (fields: string | null, path: string): string =>
  fields === path ? 'a znode' : (fields ?? 'no znode');

/** What can decide between two votes. */
export const RUNGS: Readonly<Record<string, string>> = { peerEpoch: 'epoch', zxid: 'zxid', sid: 'id' };

const stakes = {
  safety: 'safety. ZAB guarantees that all servers have one history, with each committed write.',
  progress: 'progress. The ensemble can stall, or need more attempts than it should.',
  clients: 'a guarantee that ZooKeeper gives to its clients.',
  zookeeper: 'only agreement with ZooKeeper. The safety argument does not use this rule.',
};

export const english = {
  broken: (p: { rule: Text; atUs: number; headline: Text }) =>
    `${p.rule.en}. Broken at ${moment(p.atUs)}: ${p.headline.en.replace(/^./, (first) => first.toLowerCase())}.`,
  stake: ({ fails }: { fails: Protected }) =>
    `At stake: ${isSafetyStep(fails) ? 'safety. The argument that servers agree, and lose no committed write, needs this rule.' : stakes[fails]}`,
  asserts: (p: At & Of & { claim: string; isClient: boolean }) =>
    `The model asserts that ${p.claim}, but at ${at(p.row)} that is false ${p.isClient ? 'for a client of' : 'on'} server ${p.server}.`,
  throws: (p: At & Of & { thrown: string }) =>
    `A server must handle each input, but at ${at(p.row)} a rule of server ${p.server} throws ${p.thrown}.`,
  where: (p: Of & { isClient: boolean }) => ` (${p.isClient ? 'for a client of' : 'on'} server ${p.server})`,
  stakeOfAssertion: (p: { isClient: boolean }) =>
    `At stake: ${p.isClient ? 'a guarantee to clients' : 'progress'}, and perhaps more: the run cannot go on, so it does not show what follows.`,

  // Decisions.
  onPacket: (p: Packet & Peer) =>
    `The violation followed from ${p.packet}, which ${p.row.node} received from ${party(p)} at ${at(p.row)}.`,
  onTimer: (p: At & { timer: string }) =>
    `The violation followed from the timer ${p.timer} of ${p.row.node}, which fired at ${at(p.row)}.`,
  onClose: (p: At & Peer) =>
    `The violation followed from the end of a connection between ${p.row.node} and ${party(p)}, at ${at(p.row)}.`,
  onStart: (p: At) => `The violation followed from the start of ${p.row.node} at ${at(p.row)}.`,
  sent: (p: Packet & { after: string | null }) =>
    `${p.row.node} sent ${p.packet} at ${at(p.row)}${p.after === null ? '' : `, after it had received ${p.after}`}.`,
  earlier: (p: At & { line: Text }) => `Before, at ${at(p.row)}: ${p.line.en}.`,
  reason: (p: At & { line: Text }) => `The reason that ${p.row.node} gives at ${at(p.row)}: "${p.line.en}".`,
  became: ({
    server,
    name,
    value,
    was,
    origin,
  }: Of & From & { name: string; value: number; was: number | undefined }) =>
    `The ${name === 'zxid' ? 'last zxid' : name} of ${server} ${was === undefined ? 'became' : `went from ${valueText(name, was)} to`} ${valueText(name, value)} ${when(origin)}.`,
  promised: (p: At & { epoch: number; leader: number | null }) =>
    `${p.row.node} had promised epoch ${p.epoch} to ${p.leader ?? 'itself'} at ${at(p.row)}.`,
  voters: ({ server, active, pending }: Of & { active: QuorumSystem; pending: QuorumSystem | undefined }) =>
    `For ${server}, a quorum is ${quorumText(active)}${pending && votersText(pending) !== votersText(active) ? `; its pending configuration needs ${quorumText(pending)}` : ''}.`,
  tally: (p: At & { votes: readonly Row<'voteRecorded'>['data'][] }) =>
    `The last votes that ${p.row.node} has recorded since ${at(p.row)}: ${p.votes.map(({ from, vote, round, state }) => `${from} for ${vote.leader} (${state}, round ${round})`).join(', ')}.`,
  heard: (p: Of & { from: readonly Packet[] }) =>
    `${p.server} last heard ${list(
      p.from.map(({ row, packet }) => `from ${row.peer} at ${at(row)} (${packet})`),
      'en',
    )}.`,
  lastPacket: (p: Packet) =>
    `The last packet between a leader and a learner, pings aside, was ${p.packet}, which ${p.row.node} received from ${p.row.peer} at ${at(p.row)}.`,
  waitedFor: (p: At & { set: Event; timer: string }) =>
    `It went on only when the timer ${p.timer} of ${p.row.node}, set at ${at(p.set)}, fired at ${at(p.row)}.`,
  failedWrite: (p: At & { operation: string }) =>
    `A disk operation of ${p.row.node} (${p.operation}) had failed at ${at(p.row)}.`,
  configured: (p: Of & From & { active: QuorumSystem; version: number }) =>
    `${p.server} got its configuration ${zxidAsPair(p.version)}, with the voters ${votersText(p.active)}, ${when(p.origin)}.`,

  // Transactions.
  way: (p: About & { stages: readonly Stage[]; lacks: Goal | undefined; hasCommit: boolean }) =>
    `${p.server} ${list(
      p.stages.map((stage, place) => stageText(stage, place === 0 ? whole(p.record) : 'it')),
      'en',
    )}${p.lacks ? `, but ${lackText(p.lacks, p.hasCommit)}` : ''}.`,
  lost: (p: About & From & { isOfDisk: boolean }) =>
    `${p.server} lost ${id(p.record)}${p.isOfDisk ? ' from what a restart reads' : ''} ${when(p.origin)}.`,
  got: (p: About & From) => `${p.server} got ${whole(p.record)} ${when(p.origin)}.`,
  underWay: (p: At & { record: LogRecord }) =>
    `${p.row.node} sent ${whole(p.record)} to ${p.row.peer} at ${at(p.row)}, and it has not arrived.`,
  neverSent: (p: About & { proposed: Event | undefined }) =>
    `No leader has sent ${whole(p.record)} to ${p.server}${p.proposed ? `; ${p.proposed.node} had proposed it at ${at(p.proposed)}` : ''}.`,
  unservedCommit: (p: At & { zxid: number }) =>
    `The COMMIT of ${id(p)} came while ${p.row.node} was being synchronised, before it began to serve at ${at(p.row)}.`,
  toObserver: (p: Of & { row: Row<'committed'> }) =>
    `Leader ${p.row.node} committed ${id(p.row.data)} at ${at(p.row)}, and sent a COMMIT to ${p.server}. That is an observer, which must get an INFORM with the transaction.`,
  stalled: ({ row }: { row: Row<'proposed'> }) =>
    `Leader ${row.node} still leads, but has not committed ${id(row.data.record)}, so it can commit no later transaction.`,
  ownAck: (p: At & { record: LogRecord; upTo: number }) =>
    `${p.row.node} itself has had ${id(p.record)} in its log since ${at(p.row)}, when it flushed all up to ${zxidAsPair(p.upTo)}, and has not counted its own ACK of it.`,
  unactivated: (p: { row: Row<'applied'>; version: number }) =>
    `${p.row.node} applied the reconfig ${id(p.row.data)} at ${at(p.row)}, and still uses configuration ${zxidAsPair(p.version)}.`,
  pendingVoters: (p: Of & { quorum: QuorumSystem; present: readonly number[] }) =>
    `The new configuration needs ${quorumText(p.quorum)}. Of those, ${p.server} has on its side only ${orNone(p.present)}.`,
  silentSince: (p: Packet & { more: number }) =>
    `${p.row.node} received ${p.packet} from ${p.row.peer} at ${at(p.row)}, and ${count(p.more, 'packet')} after it, but has sent ${p.row.peer} nothing since.`,
  role: ({ row }: { row: Row<'stateChanged'> }) => `${row.node} has been ${row.data.to} since ${at(row)}.`,
  misnamedAck: (p: { row: Row<'ackSent'>; named: number }) =>
    `At ${at(p.row)}, ${p.row.node} had ${id(p.row.data)} to acknowledge, but the ACK that it sent named ${zxidAsPair(p.named)}.`,
  compared: ({ row: { node, data } }: { row: Row<'voteCompared'> }) =>
    `${node} compared the two votes, and preferred ${data.accepted ? 'the other one' : 'its own'}; the ${RUNGS[data.decidedBy]} decided.`,
  keptInTree: (p: { row: Row<'databaseReplaced'>; record: LogRecord; isLogged: boolean }) =>
    `After the TRUNC to ${id(p.row.data)}, at ${at(p.row)}, ${p.row.node} still had ${id(p.record)} in its tree, ${p.isLogged ? 'and in its log' : 'but no longer in its log'}.`,
  inFile: (p: Of & { name: string; value: number }) => `The file ${p.name} of ${p.server} has ${p.value}.`,
  sentToOthers: (p: At & About & { receivers: readonly number[] }) =>
    `Leader ${p.row.node} proposed ${whole(p.record)} at ${at(p.row)}, and has ${p.receivers.length === 0 ? 'sent it to no server' : `sent it to ${names(p.receivers)}, but not to ${p.server}`}.`,
  commitWithheld: (p: At & About & { receivers: readonly number[] }) =>
    `Leader ${p.row.node} committed ${id(p.record)} at ${at(p.row)}, and has told ${p.receivers.length === 0 ? 'no server' : `${names(p.receivers)}, but not ${p.server}`}.`,
  unapplied: (p: At & { record: LogRecord; isStart: boolean }) =>
    `${p.row.node} ${p.isStart ? 'started' : 'left its last role'} at ${at(p.row)} with ${id(p.record)} in its log, and did not apply it.`,
  synchronised: ({ sync, packets }: { sync: Row<'syncDecided'>; packets: readonly string[] }) =>
    `At ${at(sync)}, leader ${sync.node} (last applied: ${zxidAsPair(sync.data.lastProcessedZxid)}) chose ${sync.data.mode} for ${sync.data.learner}, which had reported zxid ${zxidAsPair(sync.data.peerZxid)}${packets.length === 0 ? '' : `, and sent ${packets.join(', ')}`}.`,
  acks: (p: { row: Row<'proposed'>; senders: readonly number[]; counted: readonly number[] }) =>
    `${p.row.node} proposed ${whole(p.row.data.record)} at ${at(p.row)}. ${p.senders.length === 0 ? 'No follower has sent an ACK' : `ACKs were sent by ${names(p.senders)}`}, and ${p.row.node} has counted ${orNone(p.counted)}.`,
  snapshot: (p: { row: Row<'snapshotTaken'>; last: number }) =>
    `At ${at(p.row)}, ${p.row.node} wrote a snapshot under the zxid ${id(p.row.data)}, when it had applied only up to ${zxidAsPair(p.last)}.`,
  loaded: ({ row }: { row: Row<'diskLoaded'> }) =>
    `At ${at(row)}, ${row.node} started from ${row.data.snapshot === null ? 'no snapshot' : `snapshot ${zxidAsPair(row.data.snapshot)}`} and ${count(row.data.replayed, 'transaction')} of its log.`,

  // Clients.
  changed: (p: Of & From & { path: string }) =>
    `${p.path} last changed on ${p.server} ${p.origin.deed.kind === 'applied' ? `at ${at(p.origin.row)}, when it applied ${whole(p.origin.deed.record)}` : when(p.origin)}.`,
  differs: (p: Of & Record<'expected' | 'got', string | null> & { path: string; other: number }) =>
    withZxids(
      `For ${p.path}, ${p.server} has ${znodeText(p.got, p.path)}, and ${p.other} has ${znodeText(p.expected, p.path)}.`,
    ),
  proposed: ({ row }: { row: Row<'proposed'> }) =>
    `Leader ${row.node} proposed ${whole(row.data.record)} at ${at(row)}.`,
  watched: (p: Packet) => `The client asked ${p.row.peer} for a watch at ${at(p.row)}, with ${p.packet}.`,
  unanswered: (p: Packet) =>
    `${p.row.node} received ${p.packet} from a client at ${at(p.row)}, and has not answered it.`,
  cameTo: (p: Packet) =>
    `The last packet that followed from it was ${p.packet}, which ${p.row.node} received from ${p.row.peer} at ${at(p.row)}.`,
  pinged: (p: At) => `${p.row.node} last heard from the client at ${at(p.row)}.`,
  reported: (p: { leader: number; row: Event | undefined }) =>
    p.row === undefined
      ? `No learner has reported the session to ${p.leader} in a PING.`
      : `${p.row.peer} last reported the session to ${p.leader} in a PING at ${at(p.row)}.`,
  expiry: (p: { leader: number; row: Event | undefined; isProposed: boolean }) =>
    p.row === undefined
      ? `${p.leader} has not decided to end the session.`
      : `${p.leader} decided to end the session at ${at(p.row)}, ${p.isProposed ? 'and has proposed' : 'but has not proposed'} its closeSession.`,
};
