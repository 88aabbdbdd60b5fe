/** Faults of one client, as plain data. They happen between the client and its connections (`tap.ts`). */
import type { Fault, ProcessId } from '../../../sim/index.ts';

/**
 * A client by its id, or by its session. The id of a story's client is its process. Clients outside share the relay, and are numbered from its id
 * on. `any` is the client whose request has fired a trigger.
 */
export type ClientName = ProcessId | 'all' | 'any' | `0x${string}`;

export const operations = [
  'create',
  'set',
  'delete',
  'multi',
  'setAcl',
  'get',
  'children',
  'exists',
  'getAcl',
  'watch',
  'sync',
  'close',
  'write',
  'read',
  'request',
] as const;

export type OperationName = (typeof operations)[number];

/** Which request a trigger waits for. */
export interface RequestPattern {
  /** `success`: a reply without an error. */
  readonly at: 'request' | 'reply' | 'success';
  readonly nth: number;
  readonly operation: OperationName;
  /** This path, or one below it; null: any. */
  readonly under: string | null;
}

export const requestFaults = ['loseRequest', 'loseReply', 'commitLate'] as const;
export type RequestFault = (typeof requestFaults)[number];

export interface LaterFault {
  readonly fault: Fault;
  readonly afterUs: number;
}

export interface Trigger {
  /** As it is reported. */
  readonly text: string;
  readonly pattern: RequestPattern;
  /** What becomes of the request itself, or which other faults happen. */
  readonly action: RequestFault | readonly LaterFault[];
  /** If it counts the requests of several processes: each has a copy with this number, and reports to the others. */
  readonly shared?: { readonly id: number; readonly processes: readonly ProcessId[] };
}

export type ClientFault =
  | { readonly kind: 'disconnect' | 'rejoin' | 'expire' }
  | {
      readonly kind: 'isolate';
      /** The servers of its site. */
      readonly reaches: readonly ProcessId[];
      /** Connections are closed at once. Otherwise nothing arrives until the end. */
      readonly refuses: boolean;
      /** Its session ends when the isolation does. */
      readonly expires: boolean;
      /** It ends after this time already, if the isolation lasts that long. */
      readonly expiresAfterUs?: number;
    }
  /** That time has passed for the isolation that began then. */
  | { readonly kind: 'overdue'; readonly sinceUs: number }
  /** Without servers: to the one that the command is about. */
  | { readonly kind: 'move'; readonly servers: readonly ProcessId[] }
  /** The server that the command is about leads, so it would not answer a read before the late write of this client. */
  | { readonly kind: 'leads' }
  /** Another process has counted a request for a shared trigger. */
  | { readonly kind: 'counted'; readonly id: number; readonly hasFired: boolean }
  | { readonly kind: 'arm'; readonly trigger: Trigger };

export interface DisturbCommand {
  readonly do: 'disturb';
  readonly client: ClientName;
  readonly fault: ClientFault;
  /** Of `rejoin`: the isolations whose time is not over. */
  readonly keeps?: readonly DisturbCommand[];
}

/** For a server: its log writer waits, as in a slow fsync, until each stall has ended. */
export interface StallCommand {
  readonly do: 'stallLog';
  readonly name: string;
  readonly isOver: boolean;
}

/** @returns The command of a fault that disturbs a client; null for other faults. */
export function disturbanceIn(fault: Fault): DisturbCommand | null {
  const command = fault.kind === 'command' ? (fault.command as { readonly do?: string } | null) : null;
  return command?.do === 'disturb' ? (command as DisturbCommand) : null;
}
