/**
 * What came of the steps of a story whose effect is not known when they are taken: requests, triggers, held messages and faults
 * of clients. It watches as a property does, and claims nothing. It keeps one count for each thing that the story asks for.
 */
import type { ClientDisturbed } from '../../../model/server/sessions/observation.ts';
import { type DisturbCommand, disturbanceIn } from '../../../model/client/faults/clientFault.ts';
import { pathsOf } from '../../../model/client/faults/requestPattern.ts';
import type { ClientCommand, Reply, Txn, ZabObservation, ZabProcess } from '../../../model/index.ts';
import { ofProcess } from '../../../model/client/outcomes/byCaller.ts';
import { type ClientRequest, isSuccess, takesZxid } from '../../../model/client/outcomes/replies.ts';
import {
  type Caller,
  type RequestEvent,
  type Requests,
  requests,
} from '../../../model/client/outcomes/requests.ts';
import type { PartRead } from '../../../model/znodes/requests/request.ts';
import type { TransactionBody } from '../../../model/znodes/tree/transaction.ts';
import {
  type Fault,
  type ProcessId,
  type Property,
  property,
  type SeenObservation,
  SharedMap,
} from '../../../sim/index.ts';
import { LOST } from '../../story/words/replies.ts';
import { EFFECTS } from '../chronicle.ts';
import { hasArrived, isOver, type Move, replaces } from './moves.ts';

export interface Effect {
  /** How often it has happened. */
  readonly times: number;
  /** Of a request: the last error that it got. */
  readonly error: string | null;
  /** Of a request: each way in which it has ended, by the words of `error`. */
  readonly replies?: readonly string[];
  /** Of a fault of clients: when it last found one. */
  readonly hitUs?: number;
}

/** Fields are assigned; what they hold is replaced. */
interface Effects {
  /** By the keys below. */
  counts: SharedMap<Effect>;
  /** How many requests of the story have had no reply. Without any, replies and proposals are not looked at. */
  open: number;
  /** The clients whose `open` step waits for its session. No row says when it comes, so the next one that is proposed counts. */
  opening: readonly ProcessId[];
  /** Those whose clients are on their way. */
  moves: readonly Move[];
}

type Command = ClientCommand | DisturbCommand | { readonly do: 'expire'; readonly session: string };

const NONE: Effect = { times: 0, error: null };
/** Shared by all clients, of which a live ensemble may have millions. */
const ONCE: Effect = { ...NONE, times: 1 };

export const keys = {
  reply: (process: ProcessId, request: ClientRequest): string =>
    `${process} ${request.type} ${contentOf(request)}`,
  /** It was sent, and then lost with its connection. */
  loss: (process: ProcessId, request: ClientRequest): string => `lost ${keys.reply(process, request)}`,
  proposal: (request: ClientRequest): string => `proposed ${contentOf(request)}`,
  trigger: (text: string, fault: string): string => `on ${text}: ${fault}`,
  hold: (name: string): string => `held ${name}`,
  /** The client has been connected at some time. */
  client: (name: DisturbCommand['client']): string => `client ${typeof name === 'number' ? name : 'any'}`,
  /** The client was connected when the fault came. */
  hit: (fault: string, name: string | number): string => `${fault} ${name}`,
  move: (name: DisturbCommand['client'], servers: readonly ProcessId[]): string =>
    `move ${name} to ${servers.join()}`,
};

/** What a request and its transaction have in common. A sequential znode gets its number from the leader. */
function contentOf(asked: ClientRequest | PartRead | Txn | TransactionBody): string {
  if ('parts' in asked) return asked.parts.map(contentOf).join();
  if ('bodies' in asked) return asked.bodies.map(contentOf).join();
  if (!('path' in asked) || asked.type === 'reconfig') return asked.type;
  const data = 'value' in asked ? asked.value : 'data' in asked ? asked.data : '';
  return `${asked.path.replace(/\d{10}$/, '')} ${data}`;
}

/** @returns The request that shows whether a command has had its effect: of many writes, the first. Null: there is none. */
export function requestIn(command: { readonly do?: string }): ClientRequest | null {
  const asked = command as ClientCommand;
  if (asked.do === 'write')
    return { type: 'set', path: asked.count === 1 ? asked.path : `${asked.path}0`, value: asked.value };
  if (asked.do === 'read') return { type: 'get', path: asked.path };
  if (asked.do === 'sync') return { type: 'sync' };
  const [request = null] = asked.do === 'ask' ? asked.requests : [];
  return request?.type === 'closeSession' ? null : request;
}

export const effectsProperty: Property<ZabProcess> = property<Effects, ZabProcess, Requests>({
  name: EFFECTS,
  mood: 'sometimes',
  watches: [
    'command',
    'clientAnswered',
    'requestAnswered',
    'requestLost',
    'clientFails',
    'sessionChanged',
    'relayed',
    'proposed',
    'clientDisturbed',
    'messageHeld',
    'limitExceeded',
  ],
  init: () => ({ counts: SharedMap.empty(), open: 0, opening: [], moves: [] }),
  copy: ({ counts, open, opening, moves }) => ({ counts, open, opening, moves }),
  knows: requests,
  observe(effects, seen, _states, view) {
    note(effects, seen, view);
    if (view.row === seen.row) for (const event of view.latest) noteRequest(effects, event);
    return null;
  },
});

/** @returns Undefined for a run that keeps no such record. */
export function effectsOf(run: { ghostOf(name: string): unknown }): ((key: string) => Effect) | undefined {
  const effects = run.ghostOf(EFFECTS) as Readonly<Effects> | undefined;
  return effects && ((key) => effects.counts.get(key) ?? NONE);
}

/** Two steps may ask for the same. The request of each is an object of its own, which its reply names again. */
const keysOfSteps = new WeakMap<ClientRequest, string>();
let stepsKnown = 0;

/** @returns Each way in which the request of a fault has ended so far; also if a trigger has made it. */
export function repliesTo(fault: Fault, run: { ghostOf(name: string): unknown }): readonly string[] {
  const what = disturbanceIn(fault)?.fault;
  if (what?.kind === 'arm' && typeof what.trigger.action !== 'string')
    return what.trigger.action.flatMap((later) => repliesTo(later.fault, run));
  if (fault.kind !== 'command') return [];
  const command = fault.command as ClientCommand;
  const request = command.do === 'ask' ? command.requests.at(-1) : requestIn(command);
  const key = request && (keysOfSteps.get(request) ?? keys.reply(Number(fault.process), request));
  return (key ? effectsOf(run)?.(key).replies : undefined) ?? [];
}

function noteReply(effects: Effects, key: string, event: RequestEvent): void {
  const reply = event.kind === 'answered' ? event.answered.reply : null;
  const request = 'pending' in event ? event.pending.request : null;
  const word = reply === null || request === null ? LOST : (refusalIn(request, reply) ?? reply.error);
  const known = effects.counts.get(key) ?? NONE;
  if (known.replies?.includes(word) !== true)
    effects.counts = effects.counts.set(key, { ...known, replies: [...(known.replies ?? []), word] });
}

function note(effects: Effects, seen: SeenObservation, view: Readonly<Requests>): void {
  const { kind, process, data } = seen;
  if (kind === 'command') noteCommand(effects, seen, view);
  else if (kind === 'messageHeld') count(effects, keys.hold((data as { readonly name: string }).name));
  else if (kind === 'limitExceeded') {
    const { what, peer } = data as Extract<ZabObservation, { readonly kind: typeof kind }>;
    if (what === 'request' || what === 'reply')
      count(effects, overLimit(what === 'reply' ? process : (peer ?? 0)));
  } else if (kind === 'clientDisturbed') {
    const { trigger, fault, client } = data as ClientDisturbed;
    if (trigger !== null) count(effects, keys.trigger(trigger, fault));
    else if (fault === 'disconnect')
      for (const name of [client, 'all']) countHit(effects, keys.hit(fault, name), seen.atUs);
  } else if (kind === 'proposed' && effects.open + effects.opening.length > 0) {
    const { txn } = (data as Extract<ZabObservation, { readonly kind: 'proposed' }>).record;
    const [opener, ...others] = txn.type === 'createSession' ? effects.opening : [];
    if (opener !== undefined) {
      effects.opening = others;
      noteClient(effects, opener);
    }
    const key = `proposed ${contentOf(txn.type === 'service' ? txn.body : txn)}`;
    if (effects.counts.get(key) !== undefined) count(effects, key);
  }
}

function noteCommand(
  effects: Effects,
  { process, atUs, data }: SeenObservation,
  view: Readonly<Requests>,
): void {
  const { command, peer } = data as { readonly command: Command; readonly peer: ProcessId };
  const meant = command.do === 'disturb' ? command.client : null;
  // A client outside has a number of its own, and its faults go to the relay.
  const queues =
    typeof meant === 'number' ? [meant, process].flatMap((id) => ofProcess(view.queues, id)) : view.queues;
  if (command.do === 'disturb' && command.fault.kind === 'move') {
    const { servers: named } = command.fault;
    const move = { process, client: command.client, named, servers: named.length > 0 ? named : [peer] };
    effects.moves = effects.moves.filter((one) => !replaces(move, one));
    if (queues.some(({ caller }) => hasArrived(move, caller))) countMove(effects, move);
    else effects.moves = [...effects.moves, move];
    return;
  }
  if (command.do === 'disturb' || command.do === 'expire') {
    const [fault, name] =
      command.do === 'expire' ? ['expire', command.session] : [command.fault.kind, command.client];
    const isHit = ({ client, session, connectedUs }: Caller): boolean =>
      (name === 'all' || name === client || name === session) &&
      (connectedUs !== null || (fault === 'expire' && session !== null));
    if (queues.some(({ caller }) => isHit(caller))) countHit(effects, keys.hit(fault, name), atUs);
    return;
  }
  if (command.do === 'open' && !effects.opening.includes(process))
    effects.opening = [...effects.opening, process];
  const request = requestIn(command);
  if (request === null) return;
  const last = command.do === 'ask' ? command.requests.at(-1) : undefined;
  if (last !== undefined && !keysOfSteps.has(last)) keysOfSteps.set(last, `step ${stepsKnown++}`);
  effects.open++;
  for (const key of [keys.reply(process, request), ...(takesZxid(request) ? [keys.proposal(request)] : [])])
    if (effects.counts.get(key) === undefined) effects.counts = effects.counts.set(key, NONE);
}

function noteRequest(effects: Effects, event: RequestEvent): void {
  const { process, client, connectedUs } = event.caller;
  if (event.kind === 'session' && event.state === 'connected') noteClient(effects, client);
  if (effects.moves.length > 0 && hasReached(event)) noteArrival(effects, event.caller);
  if (event.kind !== 'answered' && event.kind !== 'lost') return;
  const { request } = event.pending;
  const isSent = event.kind === 'answered' || connectedUs !== null;
  const ofStep = keysOfSteps.get(request);
  if (ofStep !== undefined && isSent) noteReply(effects, ofStep, event);
  if (effects.open === 0) return;
  const key = keys.reply(process, request);
  if (effects.counts.get(key) === undefined) return;
  effects.open--;
  if (!isSent) return;
  if (ofStep === undefined) noteReply(effects, key, event);
  const known = effects.counts.get(key) ?? NONE;
  noteClient(effects, client);
  const error =
    event.kind === 'answered' ? refusalIn(request, event.answered.reply) : limitOf(effects, process);
  if (error !== null) effects.counts = effects.counts.set(key, { ...known, error });
  else count(effects, event.kind === 'lost' ? keys.loss(process, request) : key);
}

/** The client of `write` steps has no row for its connection. A reply in a session may still come from the server that it leaves. */
const hasReached = (event: RequestEvent): boolean =>
  event.kind === 'session' || (event.kind === 'answered' && event.caller.session === null);

function noteArrival(effects: Effects, caller: Caller): void {
  for (const move of effects.moves) if (hasArrived(move, caller)) countMove(effects, move);
  effects.moves = effects.moves.filter((move) => !isOver(move, caller));
}

/** A trigger names its client `any`. */
function countMove(effects: Effects, { client, named }: Move): void {
  for (const name of [client, 'any'] as const) count(effects, keys.move(name, named));
}

/** One fault has a row for each process and connection, and counts once. */
function countHit(effects: Effects, key: string, hitUs: number): void {
  const known = effects.counts.get(key) ?? NONE;
  if (known.hitUs !== hitUs)
    effects.counts = effects.counts.set(key, { ...known, times: known.times + 1, hitUs });
}

const overLimit = (process: ProcessId): string => `limit ${process}`;

/** A server refuses a request that is too large by closing its connection. @returns The limit, once for each such request. */
function limitOf(effects: Effects, process: ProcessId): string | null {
  if (effects.counts.get(overLimit(process)) === undefined) return null;
  effects.counts = effects.counts.delete(overLimit(process));
  return 'jute.maxbuffer';
}

function noteClient(effects: Effects, client: ProcessId): void {
  if (effects.counts.get(keys.client(client)) !== undefined) return;
  effects.counts = effects.counts.replace(keys.client(client), ONCE);
  count(effects, keys.client('any'));
}

/** @returns The error with which a request was refused; null if it was not. That a znode is missing answers a read, unless no watch is set then. */
export function refusalIn(request: ClientRequest, reply: Reply): string | null {
  if (isSuccess(reply)) return null;
  const { error, body } = reply;
  if (body?.type === 'results')
    return (
      body.results.flatMap((one) => (one.type === 'error' && one.error !== 'OK' ? [one.error] : []))[0] ??
      error
    );
  const needsZnode = takesZxid(request) || (request.type !== 'exists' && 'watch' in request && request.watch);
  return error === 'NONODE' && !needsZnode && pathsOf(request).length > 0 ? null : error;
}

function count(effects: Effects, key: string): void {
  const known = effects.counts.get(key) ?? NONE;
  effects.counts = effects.counts.set(key, { ...known, times: known.times + 1 });
}
