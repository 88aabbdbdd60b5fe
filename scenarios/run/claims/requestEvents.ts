/** A trace has one family of events for `write` and `read` steps, and one for znode steps. A claim gets each request under both names. */
import { operationOf } from '../../../model/client/client.ts';
import type { OwnCommand } from '../../../model/client/clientState.ts';
import { type ClientRequest, isHousekeeping } from '../../../model/client/outcomes/replies.ts';
import type { Pending, RequestEvent, Requests } from '../../../model/client/outcomes/requests.ts';
import { bytesOf, textOf } from '../../../model/znodes/wire/utf8.ts';
import type { SeenObservation } from '../../../sim/index.ts';
import type { ZabStates } from '../serverFacts.ts';

export const OF_REQUESTS = ['clientAsks', 'clientAnswered', 'clientFails', 'requestAnswered', 'requestLost'];

export type Occurrence = SeenObservation & { readonly pending?: Pending };

export interface Asking {
  /** Each client that was asked for anything, with its current `write` or `read` step. */
  tasks: Readonly<Record<number, OwnCommand | undefined>>;
}

/** Processes of clients begin and end, too. */
const OF_PROCESSES = new Set(['start', 'boot', 'kill', 'pause', 'resume']);

/** Call it once for each observation. @returns The events with these names that it stands for. */
export function eventsNamed(
  words: readonly string[],
  seen: SeenObservation,
  asking: Asking,
  states: ZabStates,
  known: Readonly<Requests>,
) {
  const { kind, process, row, data } = seen;
  const isOfServer = states.servers.includes(process);
  let all: readonly Occurrence[] = [seen];
  if (!isOfServer && row >= 0 && row === known.row && words.some((word) => OF_REQUESTS.includes(word))) {
    all = requestEvents(seen, known.latest, states, asking.tasks[process]);
    const [client, { command }] = [states.stateOf(process), (data ?? {}) as { command?: OwnCommand }];
    const task = (client?.kind === 'client' ? client.task?.command : undefined) ?? command;
    if (task && task !== asking.tasks[process]) asking.tasks = { ...asking.tasks, [process]: task };
  }
  if (!isOfServer && OF_PROCESSES.has(kind)) all = all.slice(1);
  return words.flatMap((word) => all.flatMap((one) => (one.kind === word ? { seen: one, word } : [])));
}

const numbers = new WeakMap<Pending, number>();

/** @param task - What the client was doing before this row. @returns The events that the row stands for, itself included. */
function requestEvents(
  seen: SeenObservation,
  latest: readonly RequestEvent[],
  states: ZabStates,
  task?: OwnCommand,
): readonly Occurrence[] {
  const row = (seen.data ?? {}) as { readonly server?: number; readonly cxid?: number };
  const client = states.stateOf(seen.process);
  const handle = client?.kind === 'client' ? client.handle : null;
  const { server = handle?.server ?? 0 } = row;
  const events = latest.flatMap((one, at): Occurrence[] => {
    if (!('pending' in one) || isHousekeeping(one.pending.request)) return [];
    const { pending } = one;
    // A znode request gets its number only when it is sent.
    const next = (handle?.nextXid ?? 0) + (handle?.queue.length ?? 0) - latest.length + at;
    if (one.kind === 'asked') numbers.set(pending, row.cxid ?? pending.xid ?? next);
    const [xid = 0, [operation, request]] = [numbers.get(pending), inBothForms(pending.request)];
    const as = (kind: string, data: object) => ({ ...seen, kind, data: { kind, server, ...data } });
    if (one.kind === 'asked') return [{ ...as('clientAsks', { cxid: xid, operation }), pending }];
    if (one.kind !== 'answered')
      return [as('clientFails', { reason: 'connectionLoss' }), as('requestLost', { xid, request })];
    const { reply } = one.answered;
    const { zxid, error, body } = reply;
    const value = body?.type === 'data' && body.data !== null ? textOf(body.data) : null;
    const answer = { cxid: xid, operation, zxid, value, ...(error !== 'OK' && { error }) };
    return [as('clientAnswered', answer), as('requestAnswered', { xid, request, reply })];
  });
  // No server has taken the client, so its request was never sent.
  if (
    seen.kind === 'clientFails' &&
    events.length === 0 &&
    task &&
    task.do !== 'open' &&
    task.do !== 'close'
  ) {
    const [kind, [, request]] = ['requestLost', inBothForms(operationOf(task, 0) as ClientRequest)];
    events.push({ ...seen, kind, data: { kind, server, xid: 0, request } });
  }
  const own = { ...events.find(({ kind }) => kind === seen.kind), ...seen };
  return [own, ...events.filter(({ kind }) => kind !== seen.kind)];
}

/** @returns The request of a `write` or `read` step at the time of that step, when its client may have no server yet. */
export function unsentRequest(seen: SeenObservation): Occurrence | null {
  const { command } = (seen.kind === 'command' ? seen.data : {}) as { readonly command?: OwnCommand };
  if (command?.do !== 'write' && command?.do !== 'read') return null;
  const kind = 'clientAsks';
  return { ...seen, kind, data: { kind, server: 0, cxid: 0, operation: operationOf(command, 0) } };
}

function inBothForms(one: ClientRequest): readonly [operation: object, request: object] {
  const at = 'path' in one && { path: one.path };
  if (one.type === 'set') return [one, { type: 'setData', ...at, data: bytesOf(one.value), version: -1 }];
  if (one.type === 'get') return [one, { type: 'getData', ...at, watch: false }];
  if (one.type === 'setData') return [{ type: 'set', ...at, value: textOf(one.data ?? '') }, one];
  if (one.type === 'getData') return [{ type: 'get', ...at }, one];
  if (one.type === 'sync' || one.type === 'closeSession') return [one, one];
  return [{ type: 'service', ...at, request: one, ids: [], refused: null }, one];
}
