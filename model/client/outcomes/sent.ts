/** Finds the request that a transaction was made of. A transaction names only its session and the client's number of the request. */
import type { Backlog, ProcessStates, SeenObservation } from '../../../sim/index.ts';
import type { Request } from '../../znodes/requests/request.ts';
import type { ZabProcess } from '../../server/server.ts';
import { takesZxid } from './replies.ts';
import { type Caller, ofSession, type Pending, type Requests } from './requests.ts';

export interface Sent {
  readonly session: string;
  readonly xid: number;
  readonly request: Request;
  /** A client of a story numbers its requests across connections. Others may begin again, or share a session. */
  readonly isNumbered: boolean;
  readonly caller: Caller;
  /** Its connection has ended. */
  readonly isLost: boolean;
}

const LOST_KEPT = 1_000;

/** @returns The lost writes with one more, if the request that is lost in this row is one and was sent. */
export function withLost(
  lost: Backlog<Sent>,
  caller: Caller,
  pending: Pending,
  row: SeenObservation,
): Backlog<Sent> {
  const { session, id } = caller;
  const xid = row.kind === 'requestLost' ? (row.data as { readonly xid: number }).xid : (pending.xid ?? 0);
  if (session === null || xid === 0 || !takesZxid(pending.request)) return lost;
  const sent = {
    session,
    xid,
    request: pending.request as Request,
    isNumbered: id < 0,
    caller,
    isLost: true,
  };
  return (lost.length < LOST_KEPT ? lost : lost.rest()).push(sent);
}

/** @returns The write with this number; null if none is known, or several are. */
export function sentAs(
  session: string,
  xid: number,
  view: Requests,
  lost: Backlog<Sent>,
  states: ProcessStates<ZabProcess>,
): Sent | null {
  const found: Sent[] = [];
  for (const { caller, waiting } of ofSession(view, session)) {
    const isNumbered = caller.id < 0;
    // A client of a story numbers a request when it sends it, which is no row.
    const client = isNumbered ? states.stateOf(caller.process) : null;
    const unanswered = (client?.kind === 'client' ? client.handle?.unanswered : undefined) ?? waiting;
    // Its numbers rise, nearly always by one.
    const likely = xid - (unanswered.at(0)?.xid ?? xid);
    const from = isNumbered && unanswered.at(likely)?.xid === xid ? likely : 0;
    for (let index = from; index < unanswered.length; index++) {
      const one = unanswered.at(index);
      if (one?.xid !== xid || !takesZxid(one.request)) continue;
      found.push({
        session,
        xid,
        request: one.request as Request,
        isNumbered,
        caller,
        isLost: false,
      });
      if (isNumbered) return found[0] ?? null;
    }
  }
  for (let index = 0; index < lost.length; index++) {
    const one = lost.at(index);
    if (one?.xid === xid && one.session === session) found.push(one);
  }
  return found.length === 1 ? (found[0] ?? null) : null;
}
