/** Faults of processes, links, clocks and disks: English. */
import { CLIENT_MESSAGES, isOfClient } from '../../../model/client/clientMessages.ts';
import type { ExitReason } from '../../../model/server/exit.ts';
import type { DiskFault, Latency } from '../../../sim/index.ts';
import { duration, latencyText, list, moment } from '../format.ts';
import { who } from './party.ts';
import { times } from './phrases.ts';
import { packetText } from './packets.ts';
import type { Message, Party } from './words.ts';
import type { OwnAddress } from '../../../sim/actor.ts';

/** Several links in one line: from these servers, to those. */
type Ends = readonly (readonly Party[])[];

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** At the beginning of a sentence. */
const Who = (party: Party): string =>
  typeof party === 'object' && typeof party.client === 'string' ? party.client : capital(who(party));

const all = (parties: readonly Party[]): string => list(parties.map(who), 'en');

type Operations = Extract<DiskFault, { kind: 'slow' }>['operations'];

const operations: Readonly<Record<Operations[number], string>> = {
  append: 'appending to the log',
  truncate: 'truncating the log',
  write: 'writing a file',
  save: 'saving a snapshot',
  remove: 'removing a file',
  sync: 'syncing',
};

const isAll = (kinds: Operations): boolean => new Set(kinds).size === Object.keys(operations).length;

/** Whether the verb after it is singular. */
const isOne = (kinds: Operations): boolean => kinds.length === 1 || isAll(kinds);

const doing = (kinds: Operations): string =>
  isAll(kinds)
    ? 'every operation'
    : list(
        kinds.map((kind) => operations[kind]),
        'en',
      );

const diskParts: Readonly<Record<string, string>> = {
  log: 'its transaction log',
  snapshots: 'its snapshots',
  epochs: 'its epoch files',
  everything: 'its transaction log, snapshots and epoch files',
};

const threads: Readonly<Record<string, string>> = {
  main: 'main thread (QuorumPeer)',
  prep: 'thread that proposes writes (PrepRequestProcessor)',
  sync: 'thread that writes the log (SyncRequestProcessor)',
  commit: 'thread that applies commits (CommitProcessor)',
};

function diskFault(owner: string, fault: DiskFault): string {
  const disk = `${owner}'s disk`;
  switch (fault.kind) {
    case 'slow':
      return fault.latency === null
        ? `${disk} is back to normal speed${isAll(fault.operations) ? '' : `: ${doing(fault.operations)}`}`
        : `${disk} is slow: ${doing(fault.operations)} ${isOne(fault.operations) ? 'takes' : 'take'} ${latencyText(fault.latency)} from now on`;
    case 'fail':
      return `${disk} has errors: ${doing(fault.operations)} ${isOne(fault.operations) ? 'fails' : 'fail'}${fault.times === undefined ? '' : ` ${times(fault.times)}`}`;
    case 'repair':
      return `${disk} is repaired`;
    case 'fill':
      return `${disk} is full: further writes fail`;
    case 'free':
      return `${disk} has free space again`;
    case 'flip':
      return `${disk} has a corrupted byte: ${place(fault.what)} cannot be read`;
    case 'wipe':
      return `${owner} gets a new, empty disk`;
    case 'lose':
      return `${owner} loses ${diskParts[fault.part] ?? fault.part}`;
    case 'restore':
      return `${disk} is restored from a backup taken at ${duration(fault.asOfUs)}`;
    case 'lie':
      return `${disk} lies about fsync from now on`;
    case 'revert':
      return `${disk} has lied about fsync: all that it synced after ${duration(fault.asOfUs)} is lost`;
    default:
      return fault satisfies never;
  }
}

function place(what: Extract<DiskFault, { kind: 'flip' }>['what']): string {
  if ('cell' in what) return `the file ${what.cell}`;
  if ('file' in what) return what.file;
  return what.record === 0
    ? 'the last record of the log'
    : `record ${what.record + 1} from the end of the log`;
}

const exits: Readonly<Record<ExitReason, string>> = {
  aloneWithoutLog: 'it could not write its log',
  gapInLog: 'its log has a gap',
  configNotWritten: 'it could not write its configuration',
  startNotWritten: 'it could not write to its disk as it started',
  snapshotNotWritten: 'it could not write a snapshot',
  logNotWritten: 'it could not write its log',
  commitOutOfOrder: 'it received a COMMIT out of order',
  unexpectedPacket: 'its leader began the synchronisation with an unexpected packet',
  logNotTruncated: 'it could not truncate its log',
  portNotBound: 'it could not bind its election port',
};

/** `3 loses power; 2 unsynced writes are lost, and its last log record is torn`. */
function poweredOff(p: { process: Party; lost: number; torn: boolean; isLossOnly?: boolean }): string {
  const loss = [
    ...(p.lost === 0
      ? []
      : [p.lost === 1 ? '1 unsynced write is lost' : `${p.lost} unsynced writes are lost`]),
    ...(p.torn ? ['its last log record is torn'] : []),
  ].join(', and ');
  return p.isLossOnly === true ? loss : `${Who(p.process)} loses power${loss === '' ? '' : `; ${loss}`}`;
}

type Cause = (whom: string, is: 'is' | 'are', s: 's' | '') => string;

/** The verbs of faults, as they end the sentence "An answered write is lost if …". */
export const causes = {
  kill: (whom, _is, s) => `${whom} ${s === '' ? 'crash' : 'crashes'}`,
  powerOff: (whom, _is, s) => `${whom} lose${s} power`,
  restart: (whom, _is, s) => `${whom} restart${s}`,
  start: (whom, _is, s) => `${whom} start${s}`,
  pause: (whom, is) => `${whom} ${is} paused`,
  hang: (whom) => `a thread of ${whom} hangs`,
  resume: (whom, _is, s) => `${whom} resume${s}`,
  clock: (whom) => `the clock of ${whom} is wrong`,
  newAddress: (whom, _is, s) => `${whom} get${s} a new address`,
  lag: (whom, _is, s) => `${whom} lag${s}`,
  settle: (whom) => `the faults of ${whom} end`,
  cut: (whom) => `the link between ${whom} is cut`,
  heal: () => 'the network heals',
  partition: (whom, is) => `${whom} ${is} cut off`,
  flap: (whom) => `the link between ${whom} flaps`,
  bridge: (whom) => `only ${whom} reaches all servers`,
  ring: () => 'each server reaches only two others',
  majoritiesRing: () => 'each server reaches another majority',
  blockPort: (whom) => `a port of ${whom} is blocked`,
  delay: (whom) => `the link between ${whom} is slow`,
  slow: (whom) => `the links of ${whom} are slow`,
  reset: (whom) => `the connections between ${whom} are reset`,
  forget: (whom) => `a firewall forgets the connections between ${whom}`,
  dropPackets: (whom) => `packets between ${whom} are lost`,
  loseName: (whom) => `the name of ${whom} does not resolve`,
  ownAddress: (whom) => `the own address of ${whom} changes`,
  restoreName: (whom) => `the name of ${whom} resolves again`,
  hold: (whom) => `a message between ${whom} is late`,
  letGo: () => 'a held message is released',
  slowDisk: (whom) => `the disk of ${whom} is slow`,
  failDisk: (whom) => `the disk of ${whom} fails`,
  repairDisk: (whom) => `the disk of ${whom} is repaired`,
  fillDisk: (whom) => `the disk of ${whom} is full`,
  freeDisk: (whom) => `the disk of ${whom} has free space again`,
  flipByte: (whom) => `the disk of ${whom} has a corrupted byte`,
  loseDisk: (whom) => `the disk of ${whom} is lost`,
  restoreDisk: (whom) => `an earlier disk of ${whom} is restored`,
  ignoreSyncs: (whom) => `the disk of ${whom} lies about fsync`,
  expire: (whom) => `the session of client ${whom} expires`,
  disconnect: (whom) => `client ${whom} loses its connection`,
  isolate: (whom) => `client ${whom} is cut off`,
  moveClient: (whom) => `client ${whom} moves`,
  loseRequest: (whom) => `a request of client ${whom} is lost`,
  loseReply: (whom) => `a reply to client ${whom} is lost`,
  commitLate: (whom) => `a write of client ${whom} is committed late`,
} satisfies Readonly<Record<string, Cause>>;

export type FaultName = keyof typeof causes;

/** In the page's menu, below the heading of their group. */
const buttons = {
  reset: 'Reset connections',
  forget: 'Break connections silently',
  failDisk: 'Fail',
  repairDisk: 'Repair',
  fillDisk: 'Fill',
  freeDisk: 'Free space',
  loseDisk: 'Erase',
};

export type ButtonName = keyof typeof buttons;

const ownNames = {
  good: 'leads to its machine again',
  unresolved: 'does not resolve on its machine',
  foreign: 'leads to an address that its machine does not have',
  loopback: 'leads to loopback on its machine',
};

const ofClients = { request: "a client's request", answer: 'an answer to a client', event: 'a watch event' };

/** A message that a story holds in transit. */
function messageText(message: Message): string {
  if (isOfClient(message)) return ofClients[CLIENT_MESSAGES[message.type]];
  if (message.type === 'handshake') return 'a handshake';
  if (message.type !== 'notification') return packetText(message);
  return message.vote === null ? 'a notification without a vote' : `a vote for ${message.vote.leader}`;
}

export const faultsInEnglish = {
  'fault.button': (p: { name: ButtonName }) => buttons[p.name],
  'line.held': (p: { from: Party; to: Party; message: Message }) =>
    `A message from ${who(p.from)} to ${who(p.to)} is held in transit: ${messageText(p.message)}`,
  'line.released': (p: { from: Party; to: Party }) =>
    `The held messages from ${who(p.from)} to ${who(p.to)} are released`,
  'line.killed': (p: { process: Party }) => `${Who(p.process)} is killed`,
  'line.poweredOff': poweredOff,
  'line.exited': (p: { process: Party; code: number; reason?: ExitReason }) =>
    `${Who(p.process)} exits with code ${p.code}${p.reason === undefined ? '' : `: ${exits[p.reason]}`}`,
  'line.paused': (p: { process: Party }) => `${Who(p.process)} is paused`,
  'line.resumed': (p: { process: Party }) => `${Who(p.process)} resumes`,
  'line.hang': (p: { process: Party; thread: string; isOver: boolean }) =>
    `${Who(p.process)}'s ${threads[p.thread] ?? p.thread} ${p.isOver ? 'continues' : 'hangs'}`,
  'line.clockChanged': (p: { process: Party; ratePpm: number; jumpUs: number }) => {
    const jump = p.jumpUs === 0 ? [] : [`jumps by ${duration(p.jumpUs)}`];
    const rate =
      p.ratePpm === 1_000_000
        ? 'runs at the true rate'
        : `runs at ${p.ratePpm / 1_000_000} times the true rate`;
    return `${Who(p.process)}'s clock ${[...jump, rate].join(' and ')}`;
  },
  'line.disk': (p: { process: Party; fault: DiskFault }) => diskFault(Who(p.process), p.fault),
  'line.partitioned': (p: { sides: readonly (readonly Party[])[] }) =>
    `The network is partitioned: ${p.sides.map(all).join(' | ')}`,
  'line.bridged': (p: { among: readonly Party[]; through: Party }) =>
    `The network is partitioned: of ${all(p.among)}, only ${who(p.through)} reaches both halves`,
  'line.ring': (p: { among: readonly Party[] }) =>
    `The network of ${all(p.among)} becomes a ring: each server reaches only its two neighbours`,
  'line.majoritiesRing': (p: { among: readonly Party[] }) =>
    `The network of ${all(p.among)} becomes a ring: each server reaches a majority of them, but each a different one`,
  'line.flapping': (p: {
    between: readonly [Party, Party];
    downUs: number;
    upUs: number;
    times: number | null;
  }) =>
    `The link between ${who(p.between[0])} and ${who(p.between[1])} flaps${p.times === null ? '' : ` ${times(p.times)}`}: down for ${duration(p.downUs)}, up for ${duration(p.upUs)}`,
  'line.cut': (p: { from: Party; to: Party; ways: 'both' | 'one' }) =>
    p.ways === 'both'
      ? `The link between ${who(p.from)} and ${who(p.to)} is cut`
      : `Messages from ${who(p.from)} no longer reach ${who(p.to)}`,
  'line.healed': (p: { between: readonly [Party, Party] | 'all' }) =>
    p.between === 'all'
      ? 'The network heals'
      : `The link between ${who(p.between[0])} and ${who(p.between[1])} heals`,
  'line.portBlocked': (p: {
    from: Party;
    to: Party;
    ways: 'both' | 'one';
    port: string;
    refuses: boolean;
    each?: Ends;
  }) => {
    const connections =
      p.ways === 'both'
        ? `between ${who(p.from)} and ${who(p.to)} on the ${p.port} port`
        : `from ${all(p.each?.[0] ?? [p.from])} to the ${p.port} port of ${all(p.each?.[1] ?? [p.to])}`;
    return `A firewall ${p.refuses ? 'refuses connections' : 'drops packets'} ${connections}`;
  },
  'line.portOpened': (p: { between: readonly [Party, Party]; port: string; each?: Ends }) =>
    `The ${p.port} port is open again ${p.each ? `from ${p.each.map(all).join(' to ')}` : `between ${all(p.between)}`}`,
  'line.nameChanged': (p: { process: Party; resolves: boolean }) =>
    p.resolves
      ? `The name of ${who(p.process)} resolves again; other servers find that out at a later lookup`
      : `The name of ${who(p.process)} does not resolve: servers that start from now on cannot dial it`,
  'line.ownAddress': (p: { process: Party; address: OwnAddress }) =>
    `For its next binds, ${who(p.process)}'s own name ${ownNames[p.address]}`,
  'line.awaitsRetransmission': (p: { from: Party; to: Party; port: string; waitUs: number }) =>
    `${Who(p.to)} still waits for ${who(p.from)} on the ${p.port} connection: TCP retransmits the lost packets only in ${moment(p.waitUs, 1)}`,
  'line.delayed': (p: { from: Party; to: Party; ways: 'both' | 'one'; latency: Latency | null }) => {
    const messages =
      p.ways === 'both'
        ? `Messages between ${who(p.from)} and ${who(p.to)}`
        : `Messages from ${who(p.from)} to ${who(p.to)}`;
    return p.latency === null
      ? `${messages} are back to normal latency`
      : `${messages} take ${latencyText(p.latency)} from now on`;
  },
  'line.reset': (p: { between: readonly [Party, Party] }) =>
    `The connections between ${who(p.between[0])} and ${who(p.between[1])} are reset`,
  'line.forgotten': (p: { between: readonly [Party, Party] }) =>
    `A firewall forgets the connections between ${who(p.between[0])} and ${who(p.between[1])}: their packets vanish`,
  'line.packetsDropped': (p: { from: Party; to: Party; ways: 'both' | 'one'; percent: number }) => {
    const packets =
      p.ways === 'both'
        ? `packets between ${who(p.from)} and ${who(p.to)}`
        : `packets from ${who(p.from)} to ${who(p.to)}`;
    return p.percent === 0
      ? `No more ${packets} are lost`
      : `${p.percent}% of the ${packets} are lost from now on and have to be sent again`;
  },
  'line.moved': (p: { process: Party }) =>
    `The host of ${who(p.process)} gets a new address; its old address no longer answers`,
  'line.settled': (p: { processes: readonly Party[]; apart: readonly Party[] }) => {
    if (p.apart.length === 0) return `The faults of ${all(p.processes)} end here`;
    const sides = `${all(p.processes)} | ${all(p.apart)}`;
    return `The network is partitioned for good: ${sides}; any other fault of ${all(p.processes)} ends`;
  },
  /** `sinceUs`: when the fault began that ends now; null if it begins. */
  'line.overlap': (p: {
    fault: string;
    parties: readonly Party[];
    sinceUs: number | null;
    lasting: readonly string[];
  }) =>
    p.sinceUs === null
      ? `The fault "${p.fault}" begins; stronger and still in force: ${list(p.lasting, 'en')}`
      : `The fault "${p.fault}" from ${duration(p.sinceUs)} ends; ${p.lasting.length === 0 ? 'the server stays down, since it did not run before either' : `still in force: ${list(p.lasting, 'en')}`}`,
  'line.linkChanged': (p: { from: Party; to: Party; isCut: boolean }) =>
    `The link from ${who(p.from)} to ${who(p.to)} ${p.isCut ? 'is cut' : 'heals'}`,
};
