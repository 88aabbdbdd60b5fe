/** The faults that are in effect for the clients of one process. Replaced, never edited. */
import type { ConnectionId, ProcessId } from '../../../sim/index.ts';
import type { ZabMessage } from '../../server/message.ts';
import type { ClientFault, ClientName, Trigger } from './clientFault.ts';

interface Armed {
  readonly client: ClientName;
  readonly trigger: Trigger;
  /** Matching requests until it fires. */
  readonly left: number;
}

export type Isolation = Extract<ClientFault, { readonly kind: 'isolate' }> & {
  readonly client: ClientName;
  readonly sinceUs: number;
};

/** A write whose commit waits until its client has looked for it. */
interface LateWrite {
  /** Of the stall. */
  readonly name: string;
  readonly client: ProcessId;
  readonly paths: readonly string[];
  /** There its reads would wait for the write; null once the client is connected again. */
  readonly leftServer: ProcessId | null;
  /** Nor does it return to the leader, if there is a third server. */
  readonly leader?: ProcessId;
  readonly wasSought: boolean;
}

export interface FaultState {
  readonly armed: readonly Armed[];
  readonly isolations: readonly Isolation[];
  /** Messages of isolated clients, oldest first. */
  readonly held: readonly {
    readonly connection: ConnectionId;
    /** Null: the server has closed the connection. */
    readonly message: ZabMessage | null;
    readonly isToClient: boolean;
  }[];
  readonly late: readonly LateWrite[];
  /** Where the connections of clients outside go, whichever port they dial. The last that names a client counts. */
  readonly routes: readonly { readonly client: ClientName; readonly servers: readonly ProcessId[] }[];
  /** By the id of a client: how often it has dialled since it was last moved. */
  readonly dials: Readonly<Record<number, number>>;
}

export const noFaults: FaultState = { armed: [], isolations: [], held: [], late: [], routes: [], dials: {} };
