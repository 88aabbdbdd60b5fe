/**
 * The one view of what clients asked, which replies they got, and which requests were lost. It reads only rows, so properties, expectations,
 * histories and the narration share it.
 *
 * A client of a story is named by its process. Programs and real clients share one process, the relay: they are named by their sessions, which
 * are numbered from the relay's id on.
 */
import {
  Backlog,
  type Knowledge,
  type ProcessId,
  type SeenObservation,
  SharedMap,
} from '../../../sim/index.ts';
import type { ClientCommand } from '../command.ts';
import type { RelayCommand } from '../relayMessages.ts';
import type { ZabObservation } from '../../server/observation.ts';
import type { ZabProcess } from '../../server/server.ts';
import type { WatchEvent } from '../../znodes/watches/watches.ts';
import type { Zxid } from '../../zxid.ts';
import { type Answered, answeredIn, type ClientRequest, requestOf } from './replies.ts';
import { withChanges } from '../../withChanges.ts';
import { mapped } from '../../../sim/data/mapped.ts';
import { ofCaller, ofProcess, ofWrites, ofZnodes, putInPlace, takeOut } from './byCaller.ts';

export interface Pending {
  readonly request: ClientRequest;
  readonly atUs: number;
  /** The number that a client outside gave it. */
  readonly xid?: number;
}

/** Where a client's requests go. Replaced, never edited. */
export interface Caller {
  /** Unique in a run: a socket of the relay, or a negative number. */
  readonly id: number;
  readonly process: ProcessId;
  /** 0 for a socket that has no session yet. */
  readonly client: ProcessId;
  readonly server: ProcessId;
  /** Null before it is opened, and for `write` and `read` steps, which open a new one with each connection. */
  readonly session: string | null;
  /** Since when requests are sent; null while they wait for a connection. */
  readonly connectedUs: number | null;
  /** The last zxid that a client outside claimed to have seen when it connected; null for clients of a story. */
  readonly claimedZxid: Zxid | null;
}

type SessionState = Of<'sessionChanged'>['state'];

export type RequestEvent = { readonly caller: Caller } & (
  | { readonly kind: 'asked' | 'lost'; readonly pending: Pending }
  | { readonly kind: 'answered'; readonly pending: Pending; readonly answered: Answered }
  | { readonly kind: 'notified'; readonly event: WatchEvent }
  /** `isKnown`: the session was open before. */
  | {
      readonly kind: 'session';
      readonly state: SessionState;
      readonly timeoutMs: number;
      readonly isKnown: boolean;
    }
);

export interface Queue {
  readonly caller: Caller;
  /** Requests without a reply, oldest first. */
  readonly waiting: Backlog<Pending>;
}

export interface Requests {
  /** In the order of their callers' ids. Edited in place, so `copy` slices it. */
  readonly queues: Queue[];
  /** The client of each session. */
  clients: SharedMap<ProcessId>;
  /** The ids of the callers in `queues` that have each session, ascending. */
  callers: SharedMap<readonly number[]>;
  /** How many clients outside have had a session. */
  outsiders: number;
  /** The last row that was noted, and what it meant. */
  row: number;
  latest: readonly RequestEvent[];
}

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

const NOTHING: readonly RequestEvent[] = [];

/** The kinds of rows in which a client receives something in a session that can move and have watches. */
export const OF_SESSIONS = ['requestAnswered', 'sessionChanged', 'watchFired', 'relayed'] as const;

export const requests: Knowledge<Requests, ZabProcess> = {
  watches: [
    ...OF_SESSIONS,
    'command',
    'clientAsks',
    'clientAnswered',
    'clientFails',
    'requestLost',
    'relayClosed',
    'kill',
    'powerOff',
  ],
  init: () => ({
    queues: [],
    clients: SharedMap.empty(),
    callers: SharedMap.empty(),
    outsiders: 0,
    row: -1,
    latest: NOTHING,
  }),
  copy: ({ queues, clients, callers, outsiders, row, latest }) => ({
    queues: queues.slice(),
    clients,
    callers,
    outsiders,
    row,
    latest,
  }),
  note: noteRequests,
  forget(view, _before, gone = []) {
    for (const { name } of gone) view.clients = view.clients.delete(name);
  },
};

export function noteRequests(view: Requests, row: SeenObservation): void {
  view.row = row.row;
  view.latest = eventsIn(view, row);
}

function eventsIn(view: Requests, row: SeenObservation): readonly RequestEvent[] {
  const { kind, process, atUs, data } = row;
  switch (kind) {
    case 'clientAsks': {
      const { server, operation } = data as Of<typeof kind>;
      const queue = queueOf(view, ofWrites(process), process);
      const isSame = queue.caller.server === server && queue.caller.connectedUs !== null;
      const pending = { request: requestOf(operation), atUs };
      return [ask(view, isSame ? queue : changed(queue, { server, connectedUs: atUs }), pending)];
    }
    case 'clientAnswered':
      return answer(view, queueOf(view, ofWrites(process), process), row);
    case 'clientFails':
      return loseAll(view, queueOf(view, ofWrites(process), process));
    case 'command':
      return onCommand(view, row);
    case 'requestAnswered':
      return answer(view, queueOf(view, ofZnodes(process), process), row);
    case 'requestLost': {
      const { server, request } = data as Of<typeof kind>;
      const queue = changed(queueOf(view, ofZnodes(process), process), { server });
      // An older request of the same type may still wait for a server.
      const isSame = (one?: Pending): boolean => JSON.stringify(one?.request) === JSON.stringify(request);
      const lost = isSame(queue.waiting.first()) ? undefined : queue.waiting.toJSON().find(isSame);
      return [{ kind: 'lost', caller: queue.caller, pending: take(view, queue, request, atUs, lost) }];
    }
    case 'sessionChanged':
      return [onSession(view, queueOf(view, ofZnodes(process), process), data as Of<typeof kind>, atUs)];
    case 'watchFired': {
      const { caller } = queueOf(view, ofZnodes(process), process);
      return [{ kind: 'notified', caller, event: (data as Of<typeof kind>).event }];
    }
    case 'relayed':
      return onRelayed(view, row);
    case 'relayClosed':
      return disconnect(view, queueOf(view, (data as Of<typeof kind>).socket, process));
    case 'kill':
    case 'powerOff':
      return ofProcess(view.queues, process).flatMap((queue) => loseAll(view, queue));
    default:
      return NOTHING;
  }
}

function onCommand(view: Requests, { process, atUs, data }: SeenObservation): readonly RequestEvent[] {
  const { command, peer } = data as { readonly command: ClientCommand; readonly peer: ProcessId };
  if (command.do === 'relay')
    return onRelayCommand(view, queueOf(view, command.socket, process), command, peer, atUs);
  if (command.do !== 'ask') return NOTHING;
  const { caller, waiting: before } = queueOf(view, ofZnodes(process), process);
  // A client without a session ignores such a command, with all its requests.
  if (caller.session === null && command.requests[0]?.type === 'closeSession') return NOTHING;
  const events: RequestEvent[] = [];
  let waiting = before;
  for (const request of command.requests) {
    if (request.type === 'closeSession' && caller.session === null) continue; // Nothing to close.
    const pending = { request, atUs };
    waiting = waiting.push(pending);
    events.push({ kind: 'asked', caller, pending });
  }
  keep(view, { caller, waiting });
  return events;
}

function onRelayCommand(
  view: Requests,
  queue: Queue,
  { message }: RelayCommand,
  server: ProcessId,
  atUs: number,
): readonly RequestEvent[] {
  if (message === 'close') return disconnect(view, queue);
  if (message.type === 'ask') {
    const asked = ask(view, queue, { request: message.request, atUs, xid: message.xid });
    // The server may have closed the connection while the request was on its way.
    const { id, process, claimedZxid } = queue.caller;
    return claimedZxid === null ? [asked, ...loseAll(view, queueOf(view, id, process))] : [asked];
  }
  const session = message.asked.session?.id ?? null;
  const client = view.clients.get(session ?? '') ?? 0;
  keep(view, changed(queue, { server, session, client, claimedZxid: message.asked.lastZxidSeen }));
  return NOTHING;
}

function onRelayed(view: Requests, row: SeenObservation): readonly RequestEvent[] {
  const { socket, server, request, message } = row.data as Of<'relayed'>;
  const queue = queueOf(view, socket, row.process);
  const { caller } = queue;
  if (message.type === 'watchEvent') return [{ kind: 'notified', caller, event: message.event }];
  if (message.type === 'sessionOpened') {
    const state = message.session === null ? 'expired' : 'connected';
    const session = message.session?.id ?? caller.session;
    const client = caller.client === 0 ? row.process + view.outsiders++ : caller.client;
    const { timeoutMs } = message;
    return [onSession(view, changed(queue, { client }), { state, server, session, timeoutMs }, row.atUs)];
  }
  const events = answer(view, queue, row);
  if (request?.type !== 'closeSession') return events;
  const closed = { state: 'closed', server, session: caller.session, timeoutMs: 0 } as const;
  return [...events, onSession(view, queueOf(view, socket, row.process), closed, row.atUs)];
}

function onSession(
  view: Requests,
  before: Queue,
  { state, server, session, timeoutMs }: Omit<Of<'sessionChanged'>, 'kind'>,
  atUs: number,
): RequestEvent {
  const queue = changed(before, { server, session, connectedUs: state === 'connected' ? atUs : null });
  const isKnown = session !== null && view.clients.get(session) !== undefined;
  if (session !== null) view.clients = view.clients.set(session, queue.caller.client);
  keep(view, state === 'expired' || state === 'closed' ? changed(queue, { session: null }) : queue);
  return { kind: 'session', caller: queue.caller, state, timeoutMs, isKnown };
}

function disconnect(view: Requests, queue: Queue): readonly RequestEvent[] {
  const { caller } = queue;
  const lost = loseAll(view, queue);
  if (caller.connectedUs === null) return lost;
  return [...lost, { kind: 'session', caller, state: 'disconnected', timeoutMs: 0, isKnown: true }];
}

function ask(view: Requests, { caller, waiting }: Queue, pending: Pending): RequestEvent {
  keep(view, { caller, waiting: waiting.push(pending) });
  return { kind: 'asked', caller, pending };
}

function answer(view: Requests, queue: Queue, row: SeenObservation): readonly RequestEvent[] {
  const answered = answeredIn(row);
  if (answered === null) return NOTHING;
  return [
    {
      kind: 'answered',
      caller: queue.caller,
      pending: take(view, queue, answered.request, row.atUs),
      answered,
    },
  ];
}

/** Replies come in the order of the requests, except for those that the connection gives at once, such as that to `auth`. */
function take(
  view: Requests,
  { caller, waiting }: Queue,
  request: ClientRequest,
  atUs: number,
  known?: Pending,
): Pending {
  const first = waiting.first();
  const pending =
    known ??
    (first?.request.type === request.type
      ? first
      : waiting.toJSON().find((one) => one.request.type === request.type));
  keep(view, {
    caller,
    waiting: pending === first ? waiting.rest() : waiting.filter((one) => one !== pending),
  });
  return pending ?? { request, atUs };
}

function loseAll(view: Requests, { caller, waiting }: Queue): readonly RequestEvent[] {
  noteCaller(view, caller.id, takeOut(view.queues, caller.id)?.caller.session ?? null, null);
  return waiting.toJSON().map((pending) => ({ kind: 'lost', caller, pending }));
}

function queueOf({ queues }: Requests, id: number, process: ProcessId): Queue {
  const queue = ofCaller(queues, id);
  if (queue !== undefined) return queue;
  const client = id < 0 ? process : 0;
  const caller = { id, process, client, server: 0, session: null, connectedUs: null, claimedZxid: null };
  return { caller, waiting: Backlog.empty() };
}

function keep(view: Requests, queue: Queue): void {
  const { id, session } = queue.caller;
  noteCaller(view, id, putInPlace(view.queues, queue)?.caller.session ?? null, session);
}

function noteCaller(view: Requests, id: number, before: string | null, session: string | null): void {
  if (before === session) return;
  if (before !== null) {
    const others = view.callers.get(before)?.filter((other) => other !== id) ?? [];
    view.callers = others.length === 0 ? view.callers.delete(before) : view.callers.set(before, others);
  }
  if (session !== null)
    view.callers = view.callers.set(
      session,
      [...(view.callers.get(session) ?? []), id].sort((a, b) => a - b),
    );
}

export const ofSession = ({ queues, callers }: Readonly<Requests>, session: string): readonly Queue[] =>
  mapped(callers.get(session) ?? [], (id) => ofCaller(queues, id) as Queue);

/** One literal for all copies: see `roles/leaderState.ts`. */
function changed({ caller, waiting }: Queue, changes: Partial<Caller>): Queue {
  const { id, process, client, server, session, connectedUs, claimedZxid } = caller;
  return {
    caller: withChanges<Caller>({ id, process, client, server, session, connectedUs, claimedZxid }, changes),
    waiting,
  };
}
