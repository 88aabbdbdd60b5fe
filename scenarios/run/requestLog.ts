/** What clients outside asked in one run, what became of each request, and which faults happened. */
import type { ClientDisturbed } from '../../model/server/sessions/observation.ts';
import type { OperationName } from '../../model/client/faults/clientFault.ts';
import { operationOf, pathsOf } from '../../model/client/faults/requestPattern.ts';
import type { Reply, ZabObservation, ZabProcess } from '../../model/index.ts';
import { type ClientRequest, takesZxid } from '../../model/client/outcomes/replies.ts';
import {
  type Pending,
  type RequestEvent,
  type Requests,
  requests,
} from '../../model/client/outcomes/requests.ts';
import type { TransactionBody } from '../../model/znodes/tree/transaction.ts';
import { type Property, property, type SeenObservation } from '../../sim/index.ts';

export interface LoggedRequest {
  /** As verbs name it; 0 while its session is being opened. */
  client: number;
  session: string | null;
  readonly connection: number;
  readonly xid: number;
  readonly request: ClientRequest;
  readonly operation: OperationName;
  readonly path: string | null;
  readonly atUs: number;
  /** How many clients were connected then. */
  readonly connected: number;
  /** Null: the client got none. */
  reply: Reply | null;
  proposal: { readonly zxid: number; readonly body: TransactionBody } | null;
}

export interface LoggedFault extends Pick<ClientDisturbed, 'fault' | 'trigger'> {
  readonly client: number;
  /** That has fired the trigger. */
  readonly request: LoggedRequest | null;
}

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

const partsOf = (body: TransactionBody): readonly TransactionBody[] =>
  body.type === 'multi' ? body.bodies : [body];

export type WriteOutcome = 'successful' | 'refused';

/** @returns What the leader has made of a write, which its client may never have learnt; null if nothing was proposed. */
export const outcomeOf = ({ proposal }: LoggedRequest): WriteOutcome | null =>
  proposal && (partsOf(proposal.body).some(({ type }) => type === 'error') ? 'refused' : 'successful');

export class RequestLog {
  /** Without pings and the like, in the order in which they were sent. */
  readonly requests: LoggedRequest[] = [];
  readonly faults: LoggedFault[] = [];
  /** When clients have closed a session or a connection since the last other request. */
  readonly lastClosesUs: number[] = [];
  /** How many clients have had a session. */
  clients = 0;
  /** Fills this log. It judges nothing, and the run cannot be forked. */
  readonly watcher: Property<ZabProcess>;
  private readonly lastServer: number;
  private readonly waiting = new Map<Pending, LoggedRequest>();
  private readonly connected = new Set<number>();
  private deliveredZxid = 0;

  /** @param lastServer - The highest id of a server: the ids of clients follow. */
  constructor(lastServer: number) {
    this.lastServer = lastServer;
    this.watcher = property<null, ZabProcess, Requests>({
      name: 'log of requests',
      mood: 'sometimes',
      watches: ['command', 'relayed', 'relayClosed', 'proposed', 'applied', 'clientDisturbed'],
      init: () => null,
      copy: () => null,
      knows: requests,
      observe: (_ghost, seen, _states, view) => {
        this.note(seen, view.row === seen.row ? view.latest : []);
        return null;
      },
    });
  }

  /** @returns What a request has changed; nothing if it failed or was not committed. */
  changesOf(write: LoggedRequest): readonly TransactionBody[] {
    const { proposal } = write;
    if (proposal === null || proposal.zxid > this.deliveredZxid) return [];
    return outcomeOf(write) === 'refused' ? [] : partsOf(proposal.body);
  }

  /** Not by its reply: a client that uses the number of a late write again gets the reply to that one. */
  isApplied(write: LoggedRequest): boolean {
    return this.changesOf(write).length > 0;
  }

  private note({ kind, data, atUs }: SeenObservation, events: readonly RequestEvent[]): void {
    if (kind === 'applied') this.deliveredZxid = Math.max(this.deliveredZxid, (data as Of<typeof kind>).zxid);
    else if (kind === 'proposed') this.noteProposal(data as Of<typeof kind>);
    else if (kind === 'clientDisturbed') this.noteFault(data as Of<typeof kind>);
    else for (const event of events) if (event.caller.id >= 0) this.noteEvent(event, atUs);
    // Of all commands, only the end of a client's socket changes its session.
    if (kind === 'command' && events.some((event) => event.kind === 'session')) this.lastClosesUs.push(atUs);
  }

  /** Some clients number their requests from 0 or 1 again on each connection. */
  private noteProposal({ record: { zxid, cxid, txn } }: Of<'proposed'>): void {
    if (txn.type !== 'service' || txn.body.type === 'closeSession') return;
    const logged = this.requests.findLast(
      ({ session, xid, request }) => session === txn.session && xid === cxid && takesZxid(request),
    );
    if (logged !== undefined) logged.proposal = { zxid, body: txn.body };
  }

  private noteFault({ client: id, fault, trigger, operation, path }: ClientDisturbed): void {
    const client = id - this.lastServer;
    const fits = (one: LoggedRequest): boolean =>
      one.client === client && one.operation === operation && one.path === path;
    // Replies come in the order of the requests.
    const isAtReply = fault === 'loseReply' || /^reply to| successful /.test(trigger ?? '');
    const request = isAtReply ? [...this.waiting.values()].find(fits) : this.requests.findLast(fits);
    this.faults.push({ client, fault, trigger, request: request ?? null });
  }

  private noteEvent(event: RequestEvent, atUs: number): void {
    const { id: connection, session } = event.caller;
    const client = Math.max(0, event.caller.client - this.lastServer);
    if (event.kind === 'notified') return;
    if (event.kind === 'session') {
      if (event.state !== 'connected') return void this.connected.delete(connection);
      this.connected.add(connection);
      if (!event.isKnown) this.clients++;
      for (const early of this.waiting.values())
        if (early.connection === connection) Object.assign(early, { client, session });
      return;
    }
    const { pending } = event;
    const { request, xid = 0 } = pending;
    const operation = operationOf(request);
    if (operation === null) return;
    if (event.kind === 'asked') {
      const about = {
        client,
        session,
        connection,
        xid,
        request,
        operation,
        path: pathsOf(request)[0] ?? null,
      };
      const logged = { ...about, atUs, connected: this.connected.size, reply: null, proposal: null };
      this.requests.push(logged);
      this.waiting.set(pending, logged);
      if (operation === 'close') this.lastClosesUs.push(atUs);
      else this.lastClosesUs.length = 0;
      return;
    }
    const logged = this.waiting.get(pending);
    if (logged !== undefined && event.kind === 'answered') logged.reply = event.answered.reply;
    this.waiting.delete(pending);
  }
}
