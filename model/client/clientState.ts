/** What a client remembers, and how it begins. */
import { Backlog, type ConnectionId } from '../../sim/index.ts';
import type { Operation } from '../message.ts';
import type { Handle } from './session.ts';
import type { Zxid } from '../zxid.ts';
import type { AskCommand, ClientCommand } from './command.ts';
import { noRelay, type Relay } from './relay.ts';
import type { RelayCommand } from './relayMessages.ts';

/** A command that the client carries out itself, one after the other. */
export type OwnCommand = Exclude<ClientCommand, AskCommand | RelayCommand>;

/** A command, and the server to use; null: no server fits the word in the story. */
export interface Task {
  readonly command: OwnCommand;
  readonly server: number | null;
}

/** A request that was sent. */
export interface Asked {
  readonly cxid: number;
  readonly operation: Operation;
}

/** Handlers assign to these fields; what a field holds is replaced, never edited. */
export interface Client {
  readonly kind: 'client';
  readonly id: number;
  queue: Backlog<Task>;
  /** The command under way. */
  task: Task | null;
  /** The server of the open or opening connection; 0: none. */
  server: number;
  connection: ConnectionId | null;
  /** Whether the connection is open, and not only dialled. */
  isConnected: boolean;
  session: string | null;
  /**
   * `lastZxid` of `ClientCnxn`: the highest zxid in an answer within the kept session, and after its connection was
   * lost. A server that is behind it refuses the client.
   */
  lastZxid: Zxid;
  /** Requests sent and not answered, oldest first. */
  unanswered: Backlog<Asked>;
  /** The last server that it tried, and how many it has tried since it last had a session. */
  lastServer: number;
  triesCount: number;
  /** Of the command under way: how many requests were sent. */
  sentCount: number;
  nextCxid: number;
  /** The servers of the ensemble, which it knows. */
  readonly servers: readonly number[];
  /** For requests for znodes; null before the first, and once its session has ended. */
  handle: Handle | null;
  /** Connections of programs outside. */
  relay: Relay;
  /** The random word that is taken next: unsigned, 32 bits. */
  randomWord: number;
}

export const newClient = (id: number, servers: readonly number[]): Client => ({
  kind: 'client',
  id,
  queue: Backlog.empty<Task>(),
  task: null,
  server: 0,
  connection: null,
  isConnected: false,
  session: null,
  lastZxid: 0,
  unanswered: Backlog.empty<Asked>(),
  lastServer: 0,
  triesCount: 0,
  sentCount: 0,
  nextCxid: 1,
  servers,
  handle: null,
  relay: noRelay,
  randomWord: 0,
});

export const copyClient = (client: Client): Client => ({
  kind: 'client',
  id: client.id,
  queue: client.queue,
  task: client.task,
  server: client.server,
  connection: client.connection,
  isConnected: client.isConnected,
  session: client.session,
  lastZxid: client.lastZxid,
  unanswered: client.unanswered,
  lastServer: client.lastServer,
  triesCount: client.triesCount,
  sentCount: client.sentCount,
  nextCxid: client.nextCxid,
  servers: client.servers,
  handle: client.handle,
  relay: client.relay,
  randomWord: client.randomWord,
});
