/**
 * What servers send each other, as a line of text: once from the bytes of a real server, and once from a message of the model. Equal
 * packets have equal lines.
 *
 * Source: `QuorumPacket`, the constants of `Leader`, `FastLeaderElection.buildMsg`, `QuorumCnxManager.startConnection`.
 */
import { epochOf, makeZxid, zxidAsHex, zxidAsPair } from '../../../model/index.ts';
import type { LogRecord } from '../../../model/server/database/record.ts';
import type { Notification, QuorumPacket } from '../../../model/server/message.ts';
import { serverStates } from '../../../model/server/vote.ts';
import { JuteWriter } from '../../../model/znodes/wire/juteWriter.ts';
import { viewOf } from '../../diagnose/disks/bytes.ts';

export interface Frame {
  /** Such as `PROPOSAL 1.2 create`. */
  readonly key: string;
  readonly bytes: Uint8Array;
}

/** @returns The first frame of what has arrived; null if it is not complete. */
export type FrameReader = (bytes: Uint8Array) => Frame | null;

export const PING = 'PING';
export const HANDSHAKE = 'HANDSHAKE';

const NAMES =
  ' REQUEST PROPOSAL ACK COMMIT PING REVALIDATE SYNC INFORM COMMITANDACTIVATE NEWLEADER FOLLOWERINFO UPTODATE DIFF TRUNC SNAP OBSERVERINFO LEADERINFO ACKEPOCH INFORMANDACTIVATE'.split(
    ' ',
  );

const TRANSACTIONS = new Map(
  Object.entries({
    createSession: [-10],
    closeSession: [-11],
    error: [-1],
    create: [1, 15, 19, 21],
    delete: [2, 20],
    setData: [5],
    setACL: [7],
    multi: [14],
    reconfig: [16],
  }).flatMap(([name, codes]) => codes.map((code) => [code, name] as const)),
);

export const pair = (zxid: number): string => (zxid < 0 ? String(zxid) : zxidAsPair(zxid));
/** @returns A compared value or a line of packets, never a sentence, with its zxids as in the logs: `ACK 0x100000006` for `ACK 1.6`. Text in quotes stays. */
export const inHex = (text: string): string =>
  text.replaceAll(
    /"(?:[^"\\]|\\.)*"|(?<![\w./])(\d+)\.(0|[1-9]\d*)(?!\.?\d| ?s\b)/g,
    (all, epoch?: string, counter?: string) =>
      epoch === undefined ? all : zxidAsHex(makeZxid(Number(epoch), Number(counter))),
  );
const longAt = (view: DataView, at: number): number => Number(view.getBigInt64(at));
const latin1 = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

/** A snapshot follows SNAP without a length, and ends with this. */
const END_OF_SNAPSHOT = Array.from('\0\0\0\nBenWasHere', (char) => char.charCodeAt(0));
/** Where the header of a transaction has its type. */
const TYPE_AT = 28;

/** A packet has no length: type, zxid, data, and a list of ids with two texts each. */
export const readPacket: FrameReader = (bytes) => {
  const view = viewOf(bytes);
  const countAt = (at: number): number =>
    at + 4 > bytes.length ? Number.POSITIVE_INFINITY : Math.max(0, view.getInt32(at));
  let end = 16 + countAt(12);
  const texts = 2 * countAt(end);
  end += 4;
  for (let left = texts; left > 0 && end <= bytes.length; left--) end += 4 + countAt(end);
  if (end > bytes.length) return null;
  const name = NAMES[view.getInt32(0)] || `type ${view.getInt32(0)}`;
  if (name === 'SNAP') {
    const at = bytes.findIndex((_, from) =>
      END_OF_SNAPSHOT.every((byte, next) => bytes[from + next] === byte),
    );
    if (at < 0) return null;
    end = at + END_OF_SNAPSHOT.length;
  }
  const data = viewOf(bytes.subarray(16, 16 + countAt(12)));
  return { key: packetKey(name, longAt(view, 4), data), bytes: bytes.subarray(0, end) };
};

function packetKey(name: string, zxid: number, data: DataView): string {
  const typeAt = (at: number): string => TRANSACTIONS.get(data.getInt32(at)) ?? `type ${data.getInt32(at)}`;
  switch (name) {
    case 'PROPOSAL':
    case 'INFORM':
      return `${name} ${pair(zxid)} ${typeAt(TYPE_AT)}`;
    case 'INFORMANDACTIVATE':
      return `${name} ${pair(zxid)} ${typeAt(8 + TYPE_AT)} leader=${longAt(data, 0)}`;
    case 'COMMITANDACTIVATE':
      return `${name} ${pair(zxid)} leader=${longAt(data, 0)}`;
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
    case 'LEADERINFO':
      return `${name} epoch=${epochOf(zxid)}`;
    case 'ACKEPOCH':
      return `${name} ${pair(zxid)} epoch=${data.getInt32(0)}`;
    default:
      return ['REQUEST', 'UPTODATE', 'SYNC', 'REVALIDATE', PING].includes(name)
        ? name
        : `${name} ${pair(zxid)}`;
  }
}

const transactionOf = ({ zxid, txn }: LogRecord): string =>
  `${pair(zxid)} ${(('body' in txn ? txn.body : undefined) ?? txn).type
    .replace(/^(?:set|create(?:Container|TTL|2))$/, 'create')
    .replace('deleteContainer', 'delete')}`;

export function modelPacketKey(packet: QuorumPacket): string {
  const name = packet.type.toUpperCase();
  const activating = (rest: string): string =>
    'designated' in packet && packet.designated !== undefined
      ? `${name}ANDACTIVATE ${rest} leader=${packet.designated}`
      : `${name} ${rest}`;
  switch (packet.type) {
    case 'proposal':
    case 'inform':
      return activating(transactionOf(packet.record));
    case 'followerInfo':
      return `${packet.learnerType === 'observer' ? 'OBSERVERINFO' : name} epoch=${packet.acceptedEpoch}`;
    case 'leaderInfo':
      return `${name} epoch=${packet.epoch}`;
    case 'ackEpoch':
      return `${name} ${pair(packet.zxid)} epoch=${packet.currentEpoch ?? -1}`;
    case 'revalidated':
      return 'REVALIDATE';
    default:
      return 'zxid' in packet ? activating(pair(packet.zxid)) : name;
  }
}

/** As on the client port. Its key is left to the reader of the connection. */
export const readLengthFrame: FrameReader = (bytes) => {
  const end = bytes.length < 4 ? Number.POSITIVE_INFINITY : 4 + Math.max(0, viewOf(bytes).getInt32(0));
  return end > bytes.length ? null : { key: '', bytes: bytes.subarray(0, end) };
};

const PROTOCOL_VERSION = -65_536;

export function handshakeOf(id: number, address: string): Uint8Array {
  const to = new JuteWriter();
  to.long(PROTOCOL_VERSION);
  to.long(id);
  to.text(address);
  return to.frame().subarray(4);
}

export const readVote: FrameReader = (bytes) => {
  const view = viewOf(bytes);
  if (bytes.length >= 4 && view.getInt32(0) < 0) {
    const address = readLengthFrame(bytes.subarray(16));
    return address && { key: HANDSHAKE, bytes: bytes.subarray(0, 16 + address.bytes.length) };
  }
  const frame = readLengthFrame(bytes);
  if (frame === null) return null;
  const [leader, zxid, round, peerEpoch] = [8, 16, 24, 32].map((at) => longAt(view, at)) as [
    number,
    number,
    number,
    number,
  ];
  const version = Number.parseInt(/version=(\w+)/.exec(latin1(frame.bytes))?.[1] ?? '0', 16);
  const state = serverStates[view.getInt32(4)] ?? 'LOOKING';
  // An observer votes for the lowest long.
  return {
    ...frame,
    key: voteKey({ state, round, vote: leader < -1 ? null : { leader, zxid, peerEpoch } }, version),
  };
};

type Voted = Pick<Notification, 'state' | 'round' | 'vote'>;

const voteKey = ({ state, round, vote }: Voted, version: number): string =>
  `${state} round=${round}${vote === null ? '' : ` leader=${vote.leader} zxid=${pair(vote.zxid)} epoch=${vote.peerEpoch}`} config=${pair(version)}`;

export const modelVoteKey = (notification: Notification): string =>
  voteKey(notification, notification.membership?.version ?? 0);
