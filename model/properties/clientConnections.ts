import {
  type Fault,
  type Finding,
  HELD,
  type ProcessId,
  type ProcessStates,
  type SeenObservation,
  SharedMap,
} from '../../sim/index.ts';
import { hindranceOf } from '../../sim/faults/fault.ts';
import { targetsIn } from '../../sim/faults/targets.ts';
import { disturbanceIn } from '../client/faults/clientFault.ts';
import type { ClientCommand } from '../client/command.ts';
import { type Requests, requests } from '../client/outcomes/requests.ts';
import { znodesOf } from '../server/database/tree.ts';
import type { ZabObservation } from '../server/observation.ts';
import { queueOf } from '../server/pipeline.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { clientsOf, connectionsFrom } from '../server/sessions/clientList.ts';
import { isServing } from './reference/standing.ts';
import { serviceRulesOf } from '../znodes/requests/serviceRules.ts';
import type { Request } from '../znodes/requests/request.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { check, type PropertyRecord } from './record.ts';

/** A client outside can take over the session of any other. */
const OUTSIDE = 'outside';

interface Ghost {
  /** How often each server has begun to serve: 1, or 2 for more. */
  readonly roles: ByProcess<number>;
  /** Sessions that have had another connection, and processes of stories that have sent a request that ends one. */
  excused: SharedMap<true>;
  /** The clients and servers whose connections a fault or a size limit has hit, and `OUTSIDE` once a client outside has come. */
  disturbed: SharedMap<true>;
}

/**
 * A client must accept the loss of any connection, so no other property notices a server that closes them all. Clients outside are not judged
 * for it: several of them can share a session.
 *
 * Source: `FinalRequestProcessor.processRequest`, `ZooKeeperServer.processPacket`.
 */
export const connectionsEndForAReason = {
  name: 'client connections end for a reason',
  mood: 'always',
  sentence:
    "A server closes a client's connection when the session ends. A serving server keeps the connection of an open session, except to refuse a request. A server accepts no connection or write beyond its limits.",
  protects: 'zookeeper',
  harm: 'clients',
  damage: (p) =>
    ({
      kept: 'Server {server} keeps the connection of a session that has ended',
      tooMany: 'Server {server} accepts more connections of one machine than maxClientCnxns allows',
      tooLarge: 'Server {server} accepts a write that is larger than jute.maxbuffer',
    })[p.why] ?? 'Server {server} disconnects a client without a reason',
  check: check<Ghost, Requests>({
    watches: [
      'phaseChanged',
      'treeChanged',
      'sessionExpired',
      'sessionChanged',
      'clientFails',
      'clientAnswered',
      'requestAnswered',
      'limitExceeded',
      'fault',
      'linkCut',
    ],
    init: () => ({ roles: [], excused: SharedMap.empty(), disturbed: SharedMap.empty() }),
    copy: ({ roles, excused, disturbed }) => ({ roles: roles.slice(), excused, disturbed }),
    knows: requests,
    observe(ghost, seen, states, view) {
      const { kind, process, data } = seen;
      switch (kind) {
        case 'treeChanged':
        case 'sessionExpired':
          return judgeEnd(seen, states);
        case 'phaseChanged':
          if ((data as Of<'phaseChanged'>).phase === 'broadcast')
            setFor(ghost.roles, process, Math.min(2, (ghost.roles[process] ?? 0) + 1));
          return null;
        case 'sessionChanged':
          return judgeCount(seen, states) ?? onSessionChanged(ghost, seen, states);
        case 'clientAnswered': {
          const { server, operation } = data as Of<typeof kind>;
          if (operation.type !== 'set') return null;
          return judgeSize(operation.path.length + operation.value.length, server, seen, states);
        }
        case 'requestAnswered': {
          const { server, request } = data as Of<typeof kind>;
          if (request.type !== 'setData' && request.type !== 'create') return null;
          return judgeSize(request.path.length + (request.data?.length ?? 0), server, seen, states);
        }
        case 'clientFails':
          // Without a lost request, it may never have been connected.
          return view.latest.length === 0
            ? null
            : judgeLoss(ghost, (data as Of<'clientFails'>).server, null, seen, states);
        case 'fault':
          noteFault(ghost, data as Fault, states);
          return null;
        case 'linkCut': {
          const { from, to } = data as { readonly from: ProcessId; readonly to: ProcessId };
          for (const id of [from, to]) if (isClient(id, states)) noteDisturbed(ghost, id);
          return null;
        }
        default: {
          const { size, max } = data as Of<'limitExceeded'>;
          noteDisturbed(ghost, process);
          return size > max ? null : { rows: [seen.row], values: { server: process, why: 'closed' } };
        }
      }
    },
  }),
} as const satisfies PropertyRecord;

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

const isClient = (id: ProcessId, states: ProcessStates<ZabProcess>): boolean =>
  states.stateOf(id)?.kind === 'client';

/** Clients outside are counted by their host. */
function judgeCount(
  { process, row, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const server = asServer(states.stateOf((data as Of<'sessionChanged'>).server));
  const max = server?.config.maxClientCnxns ?? 0;
  if (server === null || max <= 0 || server.config.service.clientAddress !== null) return null;
  const machine = server.config.process.clientHosts.find((clients) => clients.includes(process)) ?? [process];
  const open = machine.flatMap((client) => connectionsFrom(server, client)).length;
  return open > max ? { rows: [row], values: { server: server.id, why: 'tooMany' } } : null;
}

/** A write has at least its header, two lengths and one more number beside its path and its data. */
const WRITE_BYTES_MIN = 20;

/** @param length - Of the path and the data of a write that has been answered. */
function judgeSize(
  length: number,
  id: ProcessId,
  { row }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const max = asServer(states.stateOf(id))?.config.process.frameBytesMax;
  const isTooLarge = max !== undefined && length + WRITE_BYTES_MIN > max;
  return isTooLarge ? { rows: [row], values: { server: id, why: 'tooLarge' } } : null;
}

/** Its own client gets the reply to `closeSession` first, which may wait for earlier requests. */
function judgeEnd(
  { process, row, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const seen = data as Of<'treeChanged' | 'sessionExpired'>;
  const server = asServer(states.stateOf(process));
  if (server === null) return null;
  const result = server.database.tree.service?.result;
  const hasEnded = seen.kind === 'treeChanged' ? result?.type === 'closeSession' : seen.isLocal === true;
  if (!hasEnded || isOpen(seen.session, server)) return null;
  if (clientsOf(server, seen.session).length === 0) return HELD;
  const awaitsReply = queueOf(server, seen.session)
    .toJSON()
    .some(
      ({ session, operation }) =>
        session === seen.session && operation.type === 'service' && operation.request.type === 'closeSession',
    );
  return awaitsReply ? null : { rows: [row], values: { server: process, why: 'kept' } };
}

const isOpen = (session: string, { database, service }: Readonly<Server>): boolean =>
  (znodesOf(database.tree).sessions.get(session) ?? service.local?.sessions.get(session)) !== undefined;

const CLOSING: readonly Request['type'][] = ['closeSession', 'auth', 'sasl', 'unknown', 'check'];

function noteFault(ghost: Ghost, fault: Fault, states: ProcessStates<ZabProcess>): void {
  if (fault.kind === 'command') {
    const command = fault.command as ClientCommand;
    if (command.do === 'ask' && command.requests.some(({ type }) => CLOSING.includes(type)))
      ghost.excused = ghost.excused.set(String(fault.process), true);
    if (command.do === 'relay') noteDisturbed(ghost, OUTSIDE);
    else if (disturbanceIn(fault) !== null) noteDisturbed(ghost, fault.process);
    return;
  }
  if (fault.kind === 'move') noteDisturbed(ghost, fault.process);
  // Cuts have rows of their own.
  else if (['messages', 'connections', 'speed'].includes(hindranceOf(fault)) || 'port' in fault)
    for (const target of targetsIn(fault))
      if (typeof target === 'number' && isClient(target, states)) noteDisturbed(ghost, target);
}

function noteDisturbed(ghost: Ghost, who: ProcessId | string): void {
  if (ghost.disturbed.get(String(who)) === undefined)
    ghost.disturbed = ghost.disturbed.set(String(who), true);
}

function onSessionChanged(
  ghost: Ghost,
  seen: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const { state, server, session, isReadOnly } = seen.data as Of<'sessionChanged'>;
  if (session === null || (state !== 'disconnected' && isReadOnly !== true)) return null;
  const { excused } = ghost;
  // The leader may hear of an earlier try later, and then refuses what the next connection sends.
  ghost.excused = excused.set(session, true);
  const isExcused = isReadOnly ?? excused.get(session) ?? excused.get(String(seen.process)) ?? false;
  return isExcused ? null : judgeLoss(ghost, server, session, seen, states);
}

/** @param session - Null for `write` and `read` steps. */
function judgeLoss(
  { disturbed, roles }: Ghost,
  id: ProcessId,
  session: string | null,
  { process, row }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const server = asServer(states.stateOf(id));
  const isDisturbed = [OUTSIDE, id, process].some((who) => disturbed.get(String(who)) === true);
  if (isDisturbed || server === null) return null;
  // A role ends with all its connections, and a client can learn that much later.
  if (!isServing(server) || roles[id] !== 1 || server.syncProcessor.isBroken) return HELD;
  // Then the client has left by itself.
  if (connectionsFrom(server, process).some((one) => (one.holder === null) === (session === null)))
    return null;
  if (session !== null && !isOpen(session, server)) return HELD;
  if (session !== null && serviceRulesOf(server.release.name).unknown.length > 0) return null;
  return { rows: [row], values: { server: id, client: process, why: 'closed' } };
}
