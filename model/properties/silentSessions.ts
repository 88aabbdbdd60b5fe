/**
 * The session of a silent client ends. Which sessions are open is taken from the reference server, and who is silent from the clients.
 *
 * Source: "Sessions" of ZooKeeper's Programmer's Guide.
 */
import { HELD, type ProcessStates, type SeenObservation } from '../../sim/index.ts';
import type { ClientCommand } from '../client/command.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { type Predictions, predictions } from './predictions.ts';
import { DISTURBING, establishedLeader, isDisturbance, type QuietTail, quietTail } from './quietTail.ts';
import { stepAt } from './reference/order.ts';
import { check, type PropertyRecord } from './record.ts';

interface Open {
  readonly session: string;
  /** The longest that its client has asked for or was given. */
  readonly timeoutMs: number;
  /** Its client has sent nothing after this time, unless it is one of a story, whose pings are no rows. */
  readonly activeUs: number;
}

interface Ghost {
  sessions: readonly Open[];
  /** When a server last began or ended a role. A new leader restarts all timeouts. */
  changedUs: number;
  /** The session that must end first, and when. */
  first: string | null;
  deadlineUs: number;
}

export const silentSessionsEnd = {
  name: 'a silent session expires',
  mood: 'eventually',
  sentence: 'Once faults have ended, the end of a session whose client is silent is committed in time.',
  harm: 'clients',
  damage: 'The session of a silent client never ends',
  violatedBy: ['sessions-not-taken-over'],
  check: check<Ghost, Predictions, QuietTail>({
    watches: [...DISTURBING, 'phaseChanged', 'treeChanged', 'sessionChanged', 'command'],
    init: () => ({ sessions: [], changedUs: 0, first: null, deadlineUs: Number.POSITIVE_INFINITY }),
    copy: (ghost) => ({ ...ghost }),
    knows: predictions,
    alsoKnows: quietTail,
    observe(ghost, seen, states, known, quiet) {
      const { kind, atUs, data } = seen;
      const { sessions: before, first } = ghost;
      if (kind === 'treeChanged')
        noteSession(ghost, (data as { readonly session: string }).session, known, atUs);
      else if (kind === 'phaseChanged') {
        ghost.changedUs = atUs;
        const open = stepAt(known.steps, known.committedZxid)?.state.sessions;
        if (before.length > 0 || (open?.size ?? 0) > 0)
          for (const session of [...before.map((one) => one.session), ...(open?.keys() ?? [])])
            noteSession(ghost, session, known, atUs);
      } else if (before.length === 0) return null;
      else if (kind === 'command' || kind === 'sessionChanged') noteClient(ghost, seen, known);
      if (ghost.sessions === before && kind !== 'phaseChanged' && !isDisturbance(seen)) return null;
      if (kind === 'sessionChanged' && connectsOtherThan(first, known)) return null;
      setDeadline(ghost, known, quiet, states);
      const hasEnded =
        first !== null && !known.isBroken && ghost.sessions.every(({ session }) => session !== first);
      return hasEnded ? HELD : null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
  }),
} as const satisfies PropertyRecord;

function noteSession(
  ghost: Ghost,
  session: string,
  { steps, committedZxid }: Readonly<Predictions>,
  atUs: number,
): void {
  const open = stepAt(steps, committedZxid)?.state.sessions.get(session);
  if (ghost.sessions.some((one) => one.session === session) === (open !== undefined)) return;
  ghost.sessions =
    open === undefined
      ? ghost.sessions.filter((one) => one.session !== session)
      : [...ghost.sessions, { session, timeoutMs: open.timeoutMs, activeUs: atUs }];
}

function noteClient(
  ghost: Ghost,
  { kind, atUs, data }: SeenObservation,
  { view }: Readonly<Predictions>,
): void {
  const [event] = view.latest;
  const { command } = data as { readonly command?: ClientCommand };
  const message = command?.do === 'relay' && command.message !== 'close' ? command.message : null;
  if (kind === 'command' && message === null) return;
  const opening = message?.type === 'openSession' ? message.asked : null;
  const session = opening?.session?.id ?? event?.caller.session;
  const before = ghost.sessions.find((one) => one.session === session);
  if (before === undefined || (event?.kind === 'asked' && atUs <= before.activeUs)) return;
  const timeoutMs = Math.max(
    before.timeoutMs,
    opening?.timeoutMs ?? 0,
    event?.kind === 'session' ? event.timeoutMs : 0,
  );
  // Half a timeout ahead, so that most requests change nothing here.
  const active = { session: before.session, timeoutMs, activeUs: atUs + timeoutMs * 500 };
  ghost.sessions = ghost.sessions.map((one) => (one === before ? active : one));
}

/** A client that connects only postpones the end of its own session. */
function connectsOtherThan(session: string | null, { view }: Readonly<Predictions>): boolean {
  const [event] = view.latest;
  return event?.kind === 'session' && event.state === 'connected' && event.caller.session !== session;
}

/** A packet that a fault has delayed can renew a session once more, so it gets two timeouts. */
function setDeadline(
  ghost: Ghost,
  known: Readonly<Predictions>,
  quiet: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): void {
  ghost.first = null;
  ghost.deadlineUs = Number.POSITIVE_INFINITY;
  const leader = ghost.sessions.length === 0 || known.isBroken ? null : leaderOf(known, quiet, states);
  if (leader === null) return;
  const { tickTime, initLimit, syncLimit } = leader.config;
  const pinging = pingingSessions(states);
  for (const { session, timeoutMs, activeUs } of ghost.sessions) {
    const waitMs = 2 * timeoutMs + (initLimit + syncLimit + 1) * tickTime;
    const deadlineUs = Math.max(activeUs, quiet.sinceUs, ghost.changedUs) + waitMs * 1_000;
    if (deadlineUs >= ghost.deadlineUs || pinging.has(session)) continue;
    ghost.first = session;
    ghost.deadlineUs = deadlineUs;
  }
}

function leaderOf(
  { leader }: Readonly<Predictions>,
  quiet: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
) {
  const server = quiet.calm?.includes(leader) === true ? asServer(states.stateOf(leader)) : null;
  return server?.role.kind === 'standalone' || establishedLeader(quiet, states) === server ? server : null;
}

/** @returns The sessions of clients of a story that run and can reach a server. */
function pingingSessions(states: ProcessStates<ZabProcess>): ReadonlySet<string> {
  const sessions = new Set<string>();
  for (const id of states.ids) {
    const client = states.stateOf(id);
    if (client?.kind !== 'client' || states.isPaused(id)) continue;
    const session = client.handle?.session?.id;
    if (session !== undefined && client.servers.some((server) => states.isLinked(id, server)))
      sessions.add(session);
  }
  return sessions;
}
