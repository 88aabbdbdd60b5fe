/** Messages as ZooKeeper names them, in all languages. */
import { type Vote, type ZabMessage, zxidAsPair } from '../../../model/index.ts';
import { isOfClient } from '../../../model/client/clientMessages.ts';
import type { TraceRow } from '../../../sim/index.ts';

export const messageIn = ({ data }: TraceRow): ZabMessage => data as ZabMessage;

/** Whether a leader and a learner exchange the message. */
export const isPacket = (message: ZabMessage): boolean =>
  !isOfClient(message) && message.type !== 'handshake' && message.type !== 'notification';

/** @returns The transaction that a packet carries or commits. */
export function zxidIn(message: ZabMessage): number | undefined {
  if (message.type === 'proposal' || message.type === 'inform') return message.record.zxid;
  return message.type === 'commit' ? message.zxid : undefined;
}

/** @param request - A request of a session, or the operation of a `write` or `read` step. */
export function requestText(request: object): string {
  const { type, path } = request as { readonly type: string; readonly path?: string };
  return path === undefined ? type : `${type} ${path}`;
}

const voteText = (vote: Vote | null): string =>
  vote === null ? 'null' : `${vote.leader} (epoch ${vote.peerEpoch}, zxid ${zxidAsPair(vote.zxid)})`;

export function packetText(message: ZabMessage): string {
  const name = message.type.toUpperCase();
  switch (message.type) {
    case 'notification':
      return `NOTIFICATION [${voteText(message.vote)}, round ${message.round}, ${message.state}]`;
    case 'followerInfo':
      return `${name} (acceptedEpoch ${message.acceptedEpoch})`;
    case 'leaderInfo':
      return `${name} (epoch ${message.epoch})`;
    case 'ackEpoch':
      return `${name} (currentEpoch ${message.currentEpoch ?? -1}, zxid ${zxidAsPair(message.zxid)})`;
    case 'proposal':
    case 'inform':
      return `${name} ${zxidAsPair(message.record.zxid)}`;
    case 'request':
      return `${name} (${operationText(message.request.operation)})`;
    case 'ask': {
      const { request, xid } = message;
      const seen = 'relativeZxid' in request ? `, last seen zxid ${zxidAsPair(request.relativeZxid)}` : '';
      return `${requestText(request)} (xid ${xid}${seen})`;
    }
    case 'clientRequest':
      return `${requestText(message.operation)} (xid ${message.cxid})`;
    case 'answer':
      return `REPLY (xid ${message.xid}, ${message.reply.error})`;
    case 'clientReply':
      return `REPLY (xid ${message.cxid})`;
    case 'watchEvent':
      return `${message.event.type} ${message.event.path}`;
    default:
      return 'zxid' in message && message.type !== 'ping' ? `${name} ${zxidAsPair(message.zxid)}` : name;
  }
}

type Operation = Extract<ZabMessage, { readonly type: 'clientRequest' }>['operation'];

const operationText = (operation: Operation): string =>
  requestText(operation.type === 'service' ? operation.request : operation);
