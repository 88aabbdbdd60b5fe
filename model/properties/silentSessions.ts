/**
 * The session of a silent client ends. Which sessions are open is taken from the reference server, and who is silent from the clients.
 *
 * Source: "Sessions" of ZooKeeper's Programmer's Guide.
 */
import { HELD, type ProcessStates, type SeenObservation, SharedMap } from '../../sim/index.ts';
import { mapped } from '../../sim/data/mapped.ts';
import type { ClientCommand } from '../client/command.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { hasFault } from './hindrances.ts';
import { type Predictions, predictions } from './predictions.ts';
import {
  changesQuiet,
  establishedLeader,
  OF_QUIET,
  owesNothing,
  type QuietTail,
  quietTail,
} from './quietTail.ts';
import { stepAt } from './reference/order.ts';
import { check, type PropertyRecord } from './record.ts';
import { longestWait, noteWait, type Wait } from './waitingSince.ts';

interface Open {
  /** The longest that its client has asked for or was given. */
  readonly timeoutMs: number;
  /** Its client has sent nothing after this time, unless it is one of a story, whose pings are no rows. */
  readonly activeUs: number;
}

interface Ghost {
  sessions: SharedMap<Open>;
  /** For each timeout, the sessions whose clients may be silent, by their `activeUs`. */
  readonly silent: { readonly timeoutMs: number; readonly waits: Wait<string>[] }[];
  /** The last session of each client of a story. */
  readonly held: ByProcess<string>;
  /** When a server last began or ended a role. A new leader restarts all timeouts. */
  changedUs: number;
  /** The session that must end first, and when. */
  first: string | null;
  deadlineUs: number;
  /** The server that must end it; 0 if there is none. */
  leader: number;
}

export const silentSessionsEnd = {
  name: 'a silent session expires',
  mood: 'eventually',
  sentence:
    'Once faults have ended, the session of a silent client expires, and the expiry is committed in time.',
  protects: 'clients',
  harm: 'clients',
  damage: 'Leader {leader} has not ended the session of a silent client by {deadlineUs}',
  check: check<Ghost, Predictions, QuietTail>({
    watches: [...OF_QUIET, 'phaseChanged', 'treeChanged', 'sessionChanged', 'command'],
    init: () => ({
      sessions: SharedMap.empty(),
      silent: [],
      held: [],
      changedUs: 0,
      first: null,
      leader: 0,
      deadlineUs: Number.POSITIVE_INFINITY,
    }),
    copy: (ghost) => ({
      ...ghost,
      silent: mapped(ghost.silent, ({ timeoutMs, waits }) => ({ timeoutMs, waits: waits.slice() })),
      held: ghost.held.slice(),
    }),
    knows: predictions,
    alsoKnows: quietTail,
    observe(ghost, seen, states, known, quiet) {
      const { kind, process, atUs, data } = seen;
      const { sessions: before, first } = ghost;
      if (kind === 'sessionChanged') {
        mayBeSilent(ghost, ghost.held[process]);
        setFor(ghost.held, process, (data as { readonly session: string | null }).session ?? undefined);
      }
      if (kind === 'treeChanged')
        noteSession(ghost, (data as { readonly session: string }).session, known, atUs);
      else if (kind === 'phaseChanged') {
        if (quiet.calm?.includes(process) !== false) ghost.changedUs = atUs;
        const open = stepAt(known.steps, known.committedZxid)?.state.sessions;
        if (before.size > 0 || (open?.size ?? 0) > 0)
          for (const session of [...before.keys(), ...(open?.keys() ?? [])])
            noteSession(ghost, session, known, atUs);
      } else if (before.size === 0) return null;
      else if (kind === 'command' || kind === 'sessionChanged') noteClient(ghost, seen, known);
      else if (changesQuiet(seen, quiet))
        for (const session of quiet.onlyClient === null ? ghost.held : [ghost.held[quiet.onlyClient]])
          mayBeSilent(ghost, session);
      if (ghost.sessions === before && kind !== 'phaseChanged' && !changesQuiet(seen, quiet)) return null;
      if (kind === 'sessionChanged' && connectsOtherThan(first, known)) return null;
      setDeadline(ghost, known, quiet, states);
      const hasEnded = first !== null && !known.isBroken && ghost.sessions.get(first) === undefined;
      return hasEnded ? HELD : null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
    overdue: ({ leader, first, deadlineUs }) => ({
      rows: [],
      values: { leader, session: first, deadlineUs },
    }),
    isOff: (_ghost, _known, quiet) => owesNothing(quiet),
  }),
} as const satisfies PropertyRecord;

function noteSession(
  ghost: Ghost,
  session: string,
  { steps, committedZxid }: Readonly<Predictions>,
  atUs: number,
): void {
  const open = stepAt(steps, committedZxid)?.state.sessions.get(session);
  if (open === undefined) ghost.sessions = ghost.sessions.delete(session);
  else if (ghost.sessions.get(session) === undefined) keep(ghost, session, open.timeoutMs, atUs);
}

function keep(ghost: Ghost, session: string, timeoutMs: number, activeUs: number): void {
  ghost.sessions = ghost.sessions.replace(session, { timeoutMs, activeUs });
  mayBeSilent(ghost, session);
}

function mayBeSilent({ sessions, silent }: Ghost, session = ''): void {
  const open = sessions.get(session);
  if (open === undefined) return;
  const { timeoutMs, activeUs } = open;
  const waits = silent.find((group) => group.timeoutMs === timeoutMs)?.waits ?? [];
  if (silent.every((group) => group.waits !== waits)) silent.push({ timeoutMs, waits });
  noteWait(waits, session, activeUs);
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
  const session = opening?.session?.id ?? event?.caller.session ?? '';
  const before = ghost.sessions.get(session);
  if (before === undefined || (event?.kind === 'asked' && atUs <= before.activeUs)) return;
  const timeoutMs = Math.max(
    before.timeoutMs,
    opening?.timeoutMs ?? 0,
    event?.kind === 'session' ? event.timeoutMs : 0,
  );
  // Half a timeout ahead, so that most requests change nothing here.
  keep(ghost, session, timeoutMs, atUs + timeoutMs * 500);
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
  ghost.leader = 0;
  ghost.deadlineUs = Number.POSITIVE_INFINITY;
  const leader = ghost.sessions.size === 0 || known.isBroken ? null : leaderOf(known, quiet, states);
  if (leader === null) return;
  const { tickTime, initLimit, syncLimit } = leader.config;
  // All sessions may end at once, and wait for a slow disk.
  const slowed = quiet.calm?.filter((id) => hasFault('slow', id, states)) ?? [];
  const queueUs = Math.max(0, ...slowed.map((id) => states.workBoundUs(id, ghost.sessions.size)));
  for (const { timeoutMs, waits } of ghost.silent) {
    const longest = longestWait(waits, (session) => {
      const open = ghost.sessions.get(session);
      return open?.timeoutMs !== timeoutMs || isPinged(session, known, states)
        ? Number.POSITIVE_INFINITY
        : open.activeUs;
    });
    if (longest === undefined) continue;
    const waitMs = 2 * timeoutMs + (initLimit + syncLimit + 1) * tickTime;
    const deadlineUs =
      Math.max(longest.sinceUs, quiet.calmSinceUs, ghost.changedUs) +
      Math.ceil(waitMs * 1_000 * quiet.stretch) +
      queueUs;
    if (deadlineUs >= ghost.deadlineUs) continue;
    ghost.first = longest.who;
    ghost.leader = leader.id;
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

/** @returns Whether the session is that of a client of a story that runs and can reach a server. */
function isPinged(
  session: string,
  { view }: Readonly<Predictions>,
  states: ProcessStates<ZabProcess>,
): boolean {
  const id = view.clients.get(session) ?? -1;
  const client = id < 0 ? null : states.stateOf(id);
  if (client?.kind !== 'client' || states.isPaused(id) || client.handle?.session?.id !== session)
    return false;
  return client.servers.some((server) => states.isLinked(id, server));
}
