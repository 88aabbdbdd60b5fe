/**
 * A session does not expire while its client is heard. The leader's own record of when it last heard of the session is what is checked, so
 * this judges by the client: it was connected and pinging for a whole timeout, and nothing kept its pings from the leader.
 *
 * Source: "Sessions" of ZooKeeper's Programmer's Guide.
 */
import {
  HELD,
  type ProcessId,
  type ProcessStates,
  type SeenObservation,
  SharedMap,
} from '../../sim/index.ts';
import {
  type Caller,
  ofSession,
  type RequestEvent,
  type Requests,
  requests,
} from '../client/outcomes/requests.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import type { SessionObservation } from '../server/sessions/observation.ts';
import { lossPpmOf, stretchOf } from './hindrances.ts';
import { isNear } from './nearClients.ts';
import { isSteady, type QuietTail, quietTail } from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';

/** Since when a client has sent something at least every half timeout, and when it last did. The pings of stories are no rows. */
interface Activity {
  readonly caller: number;
  readonly timeoutMs: number;
  readonly sinceUs: number;
  readonly lastUs: number;
}

interface Ghost {
  /** Those that are connected. */
  clients: SharedMap<Activity>;
}

/** A ping and its report cross two links, each within this part of the timeout. */
const PART_OF_TIMEOUT = 20;

export const liveSessionsStay = {
  name: 'a live session does not expire',
  mood: 'always',
  sentence:
    'A session does not expire as long as its client keeps pinging a server that can reach the leader.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Server {server} ends the session of client {client}, which is still connected',
  check: check<Ghost, Requests, QuietTail>({
    watches: ['sessionChanged', 'relayed', 'relayClosed', 'command', 'sessionExpired'],
    init: () => ({ clients: SharedMap.empty() }),
    copy: (ghost) => ({ ...ghost }),
    knows: requests,
    alsoKnows: quietTail,
    observe(ghost, seen, states, view, quiet) {
      const { kind, process, atUs, row, data } = seen;
      if (kind !== 'sessionExpired') for (const event of view.latest) noteActivity(ghost, event, atUs);
      else {
        const expiry = data as Extract<SessionObservation, { readonly kind: 'sessionExpired' }>;
        if ('isForced' in expiry) return null;
        const live = ofSession(view, expiry.session).find(({ caller }) =>
          isHeard(ghost, caller, seen, quiet, states),
        );
        return live === undefined
          ? HELD
          : { rows: [row], values: { server: process, client: live.caller.client } };
      }
      return null;
    },
  }),
} as const satisfies PropertyRecord;

function noteActivity(ghost: Ghost, event: RequestEvent, atUs: number): void {
  const { clients } = ghost;
  const caller = event.caller.id;
  const client = String(event.caller.client);
  const before = clients.get(client);
  if (event.kind === 'session' && event.state === 'connected') {
    // Two processes that share a session renew it with different timeouts, and either can count. 0 is never judged.
    const isShared = caller >= 0 && before !== undefined && before.timeoutMs !== event.timeoutMs;
    const timeoutMs = isShared ? 0 : event.timeoutMs;
    const lastUs = caller < 0 ? Number.POSITIVE_INFINITY : atUs;
    ghost.clients = clients.replace(client, { caller, timeoutMs, sinceUs: atUs, lastUs });
  } else if (before?.caller !== caller) return;
  else if (event.kind === 'session') ghost.clients = clients.delete(client);
  else if (event.kind === 'answered' && event.answered.reply.zxid > 0) {
    const { timeoutMs } = before;
    const lastUs = event.pending.atUs;
    const sinceUs = lastUs - before.lastUs > timeoutMs * 500 ? lastUs : before.sinceUs;
    ghost.clients = clients.replace(client, { caller, timeoutMs, sinceUs, lastUs });
  }
}

/** @returns Whether the server that expires a session in this row must have heard of its client within the timeout. */
function isHeard(
  { clients }: Ghost,
  caller: Caller,
  { process: leader, atUs }: SeenObservation,
  quiet: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): boolean {
  const { id, client, process, connectedUs } = caller;
  const activity = clients.get(String(client));
  const server = asServer(states.stateOf(caller.server));
  if (activity?.caller !== id || server === null || connectedUs === null) return false;
  if (!isNear(caller, quiet, states) || !reportsTo(server, leader) || quiet.calm?.includes(leader) !== true)
    return false;
  if (stretchOf(process, states) !== 1 || lossPpmOf(process, server.id, states) > 0) return false;
  if ([server.id, leader].some((one) => !isSteady(one, atUs, quiet) || quiet.held.includes(one)))
    return false;
  const { tickTime, syncLimit } = (asServer(states.stateOf(leader)) ?? server).config;
  const timeoutUs = activity.timeoutMs * 1_000;
  const latencyUs = Math.max(
    states.latencyBoundUs(process, server.id),
    server.id === leader ? 0 : states.latencyBoundUs(server.id, leader),
  );
  if (activity.timeoutMs < 2 * tickTime || latencyUs * PART_OF_TIMEOUT > timeoutUs) return false;
  // After a fault, a connection between two servers can stall until one of them gives it up.
  const flowsUs =
    connectedUs > quiet.sinceUs ? connectedUs : quiet.sinceUs + (syncLimit + 1) * tickTime * 1_000;
  return atUs - Math.max(activity.sinceUs, flowsUs) >= timeoutUs && atUs - activity.lastUs <= timeoutUs / 2;
}

const reportsTo = ({ id, role }: Readonly<Server>, leader: ProcessId): boolean =>
  id === leader || ((role.kind === 'following' || role.kind === 'observing') && role.leader === leader);
