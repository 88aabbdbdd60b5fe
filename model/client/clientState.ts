/** What a client remembers, and how it begins. */
import { Backlog } from '../../sim/index.ts';
import type { Operation } from '../server/message.ts';
import type { ClientRules } from '../configuration/clientRules.ts';
import type { AskCommand, ClientCommand } from './command.ts';
import type { Failover } from './failover.ts';
import type { FaultState } from './faults/faultState.ts';
import { noRelay, type Relay } from './relayState.ts';
import type { RelayCommand } from './relayMessages.ts';
import type { Handle } from './session.ts';

/** A command that the client carries out itself, one after the other. */
export type OwnCommand = Exclude<ClientCommand, AskCommand | RelayCommand>;

/** A command, and the server to use; null: no server fits the word in the story. */
export interface Task {
  readonly command: OwnCommand;
  readonly server: number | null;
}

/** The fields of `Failover` are those of its connection for `write` and `read`. */
export interface Client extends Failover<Operation> {
  readonly kind: 'client';
  readonly id: number;
  queue: Backlog<Task>;
  /** The command under way. */
  task: Task | null;
  /** The session of that connection; each connection opens a new one. */
  session: string | null;
  /** Of the command under way: how many requests were sent. */
  sentCount: number;
  /** The servers of the ensemble, which it knows. */
  readonly servers: readonly number[];
  readonly rules: ClientRules;
  /** For requests for znodes; null before the first, and once its session has ended. */
  handle: Readonly<Handle> | null;
  /** Connections of programs outside. */
  relay: Relay;
  /** Null until a fault names one of its clients. */
  faults: FaultState | null;
  /** The random word that is taken next: unsigned, 32 bits. */
  randomWord: number;
}

export const newClient = (id: number, servers: readonly number[], rules: ClientRules): Client => ({
  kind: 'client',
  id,
  queue: Backlog.empty<Task>(),
  task: null,
  server: 0,
  connection: null,
  isConnected: false,
  session: null,
  lastZxid: 0,
  unanswered: Backlog.empty(),
  timeoutMs: 30_000,
  tries: 0,
  sentCount: 0,
  nextXid: 1,
  servers,
  rules,
  handle: null,
  relay: noRelay,
  faults: null,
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
  timeoutMs: client.timeoutMs,
  tries: client.tries,
  sentCount: client.sentCount,
  nextXid: client.nextXid,
  servers: client.servers,
  rules: client.rules,
  handle: client.handle,
  relay: client.relay,
  faults: client.faults,
  randomWord: client.randomWord,
});
