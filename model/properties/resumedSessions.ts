/**
 * What a client of a story learns when it connects again. Only the answers of the newest leader are judged: one that has been replaced knows
 * neither the newest sessions nor their ends.
 *
 * Source: "Sessions" of ZooKeeper's Programmer's Guide.
 */
import { HELD, type ProcessId, type ProcessStates, type SeenObservation } from '../../sim/index.ts';
import type { Handle } from '../client/session.ts';
import { isServing } from './reference/standing.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { SessionObservation } from '../server/sessions/observation.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { type Predictions, predictions } from './predictions.ts';
import { stepAt } from './reference/order.ts';
import { check, type PropertyRecord } from './record.ts';

interface Holder {
  readonly session: string;
  /** When the client last lost its connection, or the session ended. */
  readonly sinceUs: number;
  /** Once the end of the session is committed: the connection of that moment, on which an earlier answer can still arrive. */
  readonly ended: { readonly connection: number | null } | null;
}

interface Ghost {
  readonly holders: ByProcess<Holder>;
  /** When each server last began or ended a phase. */
  readonly phaseUs: ByProcess<number>;
}

type Of<Kind> = Extract<SessionObservation, { readonly kind: Kind }>;

function handleOf(client: ProcessId, states: ProcessStates<ZabProcess>): Handle | null {
  const state = states.stateOf(client);
  return state?.kind === 'client' ? state.handle : null;
}

/** A client that was cut off can read an old answer and the end of its connection in one event. It is then connected to no server. */
function isOnLaterConnection(
  client: ProcessId,
  earlier: number | null,
  states: ProcessStates<ZabProcess>,
): boolean {
  const handle = handleOf(client, states);
  return handle !== null && handle.isConnected && handle.connection !== earlier;
}

export const onlyOpenSessionsResume = {
  name: 'a session resumes if it is open',
  mood: 'always',
  sentence:
    'A client that reconnects keeps its session if the session is still open. Otherwise the client is told that the session has expired.',
  protects: 'clients',
  harm: 'clients',
  damage: (p) =>
    `Server {server} ${p.why === 'connected' ? 'resumes the ended' : 'reports the expiry of the open'} session of client {client}`,
  check: check<Ghost, Predictions>({
    watches: ['sessionChanged', 'treeChanged', 'phaseChanged'],
    init: () => ({ holders: [], phaseUs: [] }),
    copy: ({ holders, phaseUs }) => ({ holders: holders.slice(), phaseUs: phaseUs.slice() }),
    knows: predictions,
    observe(ghost, seen, states, known) {
      const { kind, process, atUs, row, data } = seen;
      if (kind === 'phaseChanged') setFor(ghost.phaseUs, process, atUs);
      else if (kind === 'treeChanged') noteEnd(ghost, seen, known, states);
      if (kind !== 'sessionChanged') return null;
      const { state, session, server, isOwnExpiry, isReadOnly } = data as Of<'sessionChanged'>;
      const before = ghost.holders[process];
      const ended = before?.session === session ? before.ended : null;
      const isOver = session === null || state === 'expired' || state === 'closed';
      setFor(ghost.holders, process, isOver ? undefined : { session, sinceUs: atUs, ended });
      if (before?.session !== session || (state !== 'connected' && state !== 'expired')) return null;
      if (isOwnExpiry === true || isReadOnly === true) return null;
      if (!isCurrent(server, known, states) || (ghost.phaseUs[server] ?? atUs) >= before.sinceUs) return null;
      const isWrong =
        state === 'connected'
          ? ended !== null && isOnLaterConnection(process, ended.connection, states)
          : known.steps.last()?.state.sessions.get(session) !== undefined &&
            known.expiring.get(session) === undefined;
      return isWrong ? { rows: [row], values: { client: process, server, what: state } } : HELD;
    },
  }),
} as const satisfies PropertyRecord;

function noteEnd(
  { holders }: Ghost,
  { atUs, data }: SeenObservation,
  { steps, committedZxid, view }: Readonly<Predictions>,
  states: ProcessStates<ZabProcess>,
): void {
  const { session, zxid } = data as Of<'treeChanged'>;
  const txn = zxid > committedZxid ? undefined : stepAt(steps, zxid)?.record?.txn;
  if (txn?.type !== 'service' || txn.body.type !== 'closeSession') return;
  const client = view.clients.get(session) ?? 0;
  const holder = holders[client];
  if (holder?.session === session && holder.ended === null)
    holders[client] = {
      session,
      sinceUs: atUs,
      ended: { connection: handleOf(client, states)?.connection ?? null },
    };
}

/** @returns Whether a server serves under the newest leader, and has no sessions of its own. */
function isCurrent(id: ProcessId, known: Readonly<Predictions>, states: ProcessStates<ZabProcess>): boolean {
  const server = asServer(states.stateOf(id));
  if (known.isBroken || server === null || !isServing(server) || server.config.localSessionsEnabled)
    return false;
  return server.role.kind === 'standalone' ? id === known.leader : server.currentEpoch === known.epoch;
}
