/** Packets between a leader and its learners, by their names in ZooKeeper: English. */
import { txnText } from './phrases.ts';
import { who } from './party.ts';
import { type Message, operationText, type Packet, type Party, zxid } from './words.ts';

/** Its name, and the values that matter. */
function packetText(packet: Packet): string {
  switch (packet.type) {
    case 'followerInfo':
      return `${packet.learnerType === 'observer' ? 'OBSERVERINFO' : 'FOLLOWERINFO'}, promised epoch ${packet.acceptedEpoch}`;
    case 'leaderInfo':
      return `LEADERINFO, epoch ${packet.epoch}`;
    case 'ackEpoch':
      return `ACKEPOCH, ${packet.currentEpoch === null ? 'already promised' : `history of epoch ${packet.currentEpoch}`}, up to ${zxid(packet.zxid)}`;
    case 'upToDate':
      return 'UPTODATE';
    case 'proposal':
      return `PROPOSAL ${zxid(packet.record.zxid)}: ${txnText(packet.record.txn)}`;
    case 'inform':
      return `INFORM${packet.designated === undefined ? '' : 'ANDACTIVATE'} ${zxid(packet.record.zxid)}: ${txnText(packet.record.txn)}`;
    case 'commit':
      return packet.designated === undefined
        ? `COMMIT ${zxid(packet.zxid)}`
        : `COMMITANDACTIVATE ${zxid(packet.zxid)}, leader ${packet.designated}`;
    case 'request':
      return `REQUEST ${operationText(packet.request.operation)}`;
    case 'sync':
      return 'SYNC';
    case 'newLeader':
      return `NEWLEADER ${zxid(packet.zxid)}`;
    case 'revalidate':
      return `REVALIDATE session ${packet.session}`;
    case 'revalidated':
      return `REVALIDATE session ${packet.session}: ${packet.isValid ? 'open' : 'expired'}`;
    default:
      return `${packet.type.toUpperCase()} ${zxid(packet.zxid)}`;
  }
}

/** A message that a story holds in transit. */
function messageText(message: Message): string {
  switch (message.type) {
    case 'handshake':
      return 'a handshake';
    case 'notification':
      return message.vote === null ? 'a notification without a vote' : `a vote for ${message.vote.leader}`;
    case 'connectRequest':
    case 'clientRequest':
    case 'openSession':
    case 'ask':
      return "a client's request";
    case 'connectResponse':
    case 'clientReply':
    case 'sessionOpened':
    case 'answer':
      return 'an answer to a client';
    case 'watchEvent':
      return 'a watch event';
    default:
      return packetText(message);
  }
}

export const packetsInEnglish = {
  'line.held': (p: { from: Party; to: Party; message: Message }) =>
    `A message from ${who(p.from)} to ${who(p.to)} is held in transit: ${messageText(p.message)}`,
  'line.released': (p: { from: Party; to: Party }) =>
    `The held messages from ${who(p.from)} to ${who(p.to)} are released`,
  'line.packetSent': (p: { server: number; peer: number; packet: Packet }) =>
    `${p.server} → ${p.peer}: ${packetText(p.packet)}`,
  'line.packetReceived': (p: { server: number; peer: number; packet: Packet }) =>
    `${p.server} ← ${p.peer}: ${packetText(p.packet)}`,
};
