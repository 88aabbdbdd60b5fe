/**
 * What a message looks like: a shape for its family, a sign inside, its name beside it. Filled: from the leader; hollow: to the leader.
 * A vote has the digit of the leader it proposes, which is the whole story of an election.
 */
import { type ServerState, type ZabMessage, type Zxid, zxidAsPair } from '../../model/index.ts';
import type { Operation } from '../trace/clientView.ts';

export type Family = 'notification' | 'discovery' | 'sync' | 'newLeader' | 'broadcast' | 'client' | 'quiet';

/** Of what family, and how it is drawn. */
export interface MessageLook {
  readonly family: Family;
  readonly isFilled: boolean;
  /** A letter or a digit; of `paths` the name of one. */
  readonly sign: string;
  /** Its name on the wire, and the number that matters; empty where the sign says all. */
  readonly name: string;
  readonly detail: string;
  /** What a vote says of its sender. */
  readonly senderState: ServerState | null;
}

/** Signs that are not letters: paths in a box from −1 to 1. */
export const signPaths: Readonly<Record<string, string>> = {
  plus: 'M0,-0.75V0.75M-0.75,0H0.75',
  scissors:
    'M-0.8,-0.55L0.8,0.5M-0.8,0.55L0.8,-0.5M-0.85,-0.5A0.2,0.2 0 1 0 -0.84,-0.5M-0.85,0.5A0.2,0.2 0 1 0 -0.84,0.5',
  sheets: 'M-0.7,-0.55H0.7M-0.7,0H0.7M-0.7,0.55H0.7',
  tick: 'M-0.65,0.05L-0.15,0.55L0.7,-0.5',
};

/** By type of message. */
export const familyOf = {
  notification: 'notification',
  followerInfo: 'discovery',
  handshake: 'quiet',
  ping: 'quiet',
  leaderInfo: 'discovery',
  ackEpoch: 'discovery',
  diff: 'sync',
  trunc: 'sync',
  snap: 'sync',
  newLeader: 'newLeader',
  upToDate: 'newLeader',
  proposal: 'broadcast',
  ack: 'broadcast',
  commit: 'broadcast',
  inform: 'broadcast',
  request: 'client',
  sync: 'client',
  connectRequest: 'client',
  connectResponse: 'client',
  clientRequest: 'client',
  clientReply: 'client',
  answer: 'client',
  openSession: 'client',
  sessionOpened: 'client',
  ask: 'client',
  watchEvent: 'client',
  revalidate: 'client',
  revalidated: 'client',
} as const satisfies Readonly<Record<ZabMessage['type'], Family>>;

export const messageLook = (message: ZabMessage): MessageLook => ({
  family: familyOf[message.type],
  ...ownLook(message),
});

type OwnLook = Omit<MessageLook, 'family'>;

function ownLook(message: ZabMessage): OwnLook {
  switch (message.type) {
    case 'notification': {
      const sign = message.vote === null ? '–' : String(message.vote.leader);
      return { ...look('filled', sign, ''), senderState: message.state };
    }
    case 'handshake':
      return look('hollow', '', '');
    case 'ping':
      return look('filled', '', '');
    case 'followerInfo': {
      const name = message.learnerType === 'observer' ? 'OBSERVERINFO' : 'FOLLOWERINFO';
      return look('hollow', String(message.acceptedEpoch), name);
    }
    case 'leaderInfo':
      return look('filled', String(message.epoch), 'LEADERINFO');
    case 'ackEpoch':
      return look('hollow', String(message.currentEpoch ?? '–'), 'ACKEPOCH', message.zxid);
    case 'diff':
      return look('filled', 'plus', 'DIFF', message.zxid);
    case 'trunc':
      return look('filled', 'scissors', 'TRUNC', message.zxid);
    case 'snap':
      return look('filled', 'sheets', 'SNAP', message.zxid);
    case 'newLeader':
      return look('filled', 'N', 'NEWLEADER', message.zxid);
    case 'upToDate':
      return look('filled', 'U', 'UPTODATE');
    case 'proposal':
      return look('filled', '', 'PROPOSAL', message.record.zxid);
    case 'ack':
      return look('hollow', '', 'ACK', message.zxid);
    case 'commit':
      return look('filled', 'tick', 'COMMIT', message.zxid);
    case 'inform':
      return look('filled', 'tick', 'INFORM', message.record.zxid);
    case 'request':
      return look('hollow', operationSign(message.request.operation), 'REQUEST');
    case 'sync':
      return look('hollow', 'sync', 'SYNC');
    case 'connectRequest':
      return look('hollow', 'hello', '');
    case 'connectResponse':
      return look('filled', 'hello', '');
    case 'clientRequest':
      return look('hollow', operationSign(message.operation), '');
    case 'clientReply':
    case 'answer':
      return look('filled', 'tick', '');
    case 'openSession':
      return look('hollow', 'hello', '');
    case 'sessionOpened':
      return look('filled', 'hello', '');
    case 'ask':
      return look('hollow', signOf(message.request.type), '');
    case 'watchEvent':
      return look('filled', 'watch', '');
    case 'revalidate':
      return look('hollow', 'hello', 'REVALIDATE');
    case 'revalidated':
      return look('filled', 'hello', 'REVALIDATE');
  }
}

function look(fill: 'filled' | 'hollow', sign: string, name: string, zxid: Zxid | null = null): OwnLook {
  const detail = zxid === null ? '' : zxidAsPair(zxid);
  return { isFilled: fill === 'filled', sign, name, detail, senderState: null };
}

/** As in the commands of `zkCli`. */
const operationSign = (operation: Operation): string =>
  signOf(operation.type === 'service' ? operation.request.type : operation.type);

function signOf(type: string): string {
  switch (type) {
    case 'createSession':
      return 'open';
    case 'closeSession':
      return 'close';
    default:
      return type;
  }
}

/** @returns What a message is called in a list: its name on the wire and its zxid; a vote by whom it is for. */
export function messageName(message: ZabMessage): string {
  const { name, detail, sign, family } = messageLook(message);
  const own = name === '' ? message.type : name;
  return [own, family === 'notification' ? sign : detail].filter((part) => part !== '').join(' ');
}
