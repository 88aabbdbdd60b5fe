import { HELD, type ProcessStates, type SeenObservation, SharedMap } from '../../sim/index.ts';
import { ofCaller, ofProcess } from '../client/outcomes/byCaller.ts';
import {
  type Caller,
  type Pending,
  type Queue,
  type RequestEvent,
  type Requests,
  requests,
} from '../client/outcomes/requests.ts';
import type { ZabProcess } from '../server/server.ts';
import { REGROUPING } from './disturbances.ts';
import { hasFault } from './hindrances.ts';
import { isNear } from './nearClients.ts';
import { changesQuiet, OF_QUIET, owesNothing, type QuietTail, quietTail } from './quietTail.ts';
import { type Retries, withRetry } from './retriedWrites.ts';
import { check, type PropertyRecord, type Watched } from './record.ts';
import { longestWait, noteWait, type Wait } from './waitingSince.ts';
import {
  isAwaited,
  isStillOpening,
  longestHeld,
  NO_WORK,
  type Opening,
  openingIn,
  undisturbed,
  valuesOfHeld,
  type Work,
  workAt,
} from './heldWork.ts';
import { HALF_TICK } from './guards/establishment.ts';

type Callers = SharedMap<true>;

interface Ghost {
  /** When the oldest request that is owed a reply was sent, and by which caller. */
  oldestUs: number;
  oldest: number;
  caller: Caller | undefined;
  /** The same of each caller. */
  readonly waits: Wait<number>[];
  /** Callers that cannot reach their server, or whose server is not one that is left to itself. */
  excused: Callers;
  /** Callers whose server has lost power while they waited for it. */
  stranded: Callers;
  /** Since when nothing disturbs, and how long an answer may take from then on, in microseconds. */
  sinceUs: number;
  boundUs: number;
  retries: readonly Retries[];
  work: readonly Work[];
  /** Since when the oldest of that is held; infinite if none is. */
  heldUs: number;
  /** One at a time is enough. */
  opening: Opening | null;
}

/**
 * A server that is not up to date in time refuses its clients, and one that loses its leader cuts them off: then the client knows. What must not
 * happen is that it waits without end, at a leader without followers, or whose log is broken. (At a server whose power has failed it does: no packet
 * ends the connection.)
 *
 * Source: a proposal that is not acknowledged for syncLimit ticks costs a learner its connection (`LearnerHandler.ping`), and a leader without
 * a quorum of learners steps down (`Leader.lead`).
 */
export const writeAnswered = {
  name: 'a request is answered',
  mood: 'eventually',
  sentence:
    'Once faults have ended, each request is answered in time, unless the server disconnects the client. A leader commits each proposal or steps down, even if its client has gone. A client that keeps trying gets a reply.',
  protects: 'progress',
  harm: 'stuck',
  damage: (p) =>
    `No fault is in force, and ${
      {
        uncommitted: 'leader {server} has neither committed {entry} nor stepped down since {sinceUs}',
        held: 'server {server} has held a request without answering it since {sinceUs}',
      }[String(p.values['what'])] ??
      'client {client} has waited since {sinceUs} for server {server} to answer a request'
    }`,
  about: ['answers'],
  check: check<Ghost, QuietTail, Requests>({
    watches: [...OF_QUIET, ...(requests.watches as readonly Watched[]), HALF_TICK as Watched],
    init: () => ({
      oldestUs: Number.POSITIVE_INFINITY,
      oldest: 0,
      caller: undefined,
      waits: [],
      excused: SharedMap.empty(),
      stranded: SharedMap.empty(),
      sinceUs: 0,
      boundUs: 0,
      retries: [],
      work: NO_WORK,
      opening: null,
      heldUs: Number.POSITIVE_INFINITY,
    }),
    copy: (ghost) => ({
      work: ghost.work,
      heldUs: ghost.heldUs,
      opening: ghost.opening,
      retries: ghost.retries,
      oldestUs: ghost.oldestUs,
      oldest: ghost.oldest,
      caller: ghost.caller,
      waits: ghost.waits.slice(),
      excused: ghost.excused,
      stranded: ghost.stranded,
      sinceUs: ghost.sinceUs,
      boundUs: ghost.boundUs,
    }),
    knows: quietTail,
    alsoKnows: requests,
    observe(ghost, seen, states, quiet, { queues, latest }) {
      if (ghost.opening !== null && !isStillOpening(ghost.opening, states)) ghost.opening = null;
      if (seen.kind === HALF_TICK) return noteWork(ghost, workAt(ghost.work, seen, quiet, states));
      if (seen.kind === 'stateChanged') noteNewRole(ghost, seen.process, quiet);
      if (changesQuiet(seen, quiet)) return noteQuiet(ghost, seen, quiet, queues, states);
      if (OF_SERVERS.has(seen.kind)) return null;
      if (seen.kind === 'command') ghost.opening ??= openingIn(seen, quiet, states);
      else if (seen.process === ghost.opening?.client) ghost.opening = null;
      if (seen.kind === 'clientAnswered' && ghost.retries.length > 0)
        ghost.retries = ghost.retries.filter(({ client }) => client !== seen.process);
      if (seen.kind === 'command') {
        const retries = withRetry(ghost.retries, seen, quiet, states);
        if ('rows' in retries) return retries;
        ghost.retries = retries;
      }
      let hasChanged = seen.kind === 'powerOff';
      let isAnswered = false;
      if (hasChanged)
        for (const { caller, waiting } of queues)
          if (caller.server === seen.process && waiting.length > 0)
            ghost.stranded = including(ghost.stranded, caller.id);
      for (const event of latest) {
        const { kind, caller } = event;
        isAnswered ||= answersOwed(ghost, event);
        // Behind a slow disk a long queue takes long, so each request waits only from the answer before it.
        if (kind === 'answered' && caller.id === ghost.oldest && hasSlowDisk(quiet, states))
          ghost.sinceUs = Math.max(ghost.sinceUs, seen.atUs);
        if (kind === 'lost') ghost.stranded = excluding(ghost.stranded, caller.id);
        if (kind === 'session' || (event.kind === 'asked' && isAwaited(event.pending.request)))
          ghost.excused = (isNear(caller, quiet, states) ? excluding : including)(ghost.excused, caller.id);
        if (
          event.kind === 'session' ||
          (event.kind !== 'notified' && (kind === 'lost' || isAwaited(event.pending.request)))
        )
          noteWait(ghost.waits, caller.id, owedSinceUs(ghost, queues, caller.id));
        hasChanged ||= changesOldest(ghost, event);
      }
      if (hasChanged) findOldest(ghost, queues);
      return isAnswered ? HELD : null;
    },
    deadlineUs,
    isOff: (_, quiet) => owesNothing(quiet),
    overdue(ghost) {
      const { caller, oldestUs, heldUs, work, opening } = ghost;
      const held = heldUs < askedUs(ghost) ? longestHeld(work) : undefined;
      const ofRequest = { client: caller?.client, server: caller?.server, sinceUs: oldestUs };
      const ofClient = opening !== null && opening.sinceUs < oldestUs ? opening : ofRequest;
      return {
        rows: [],
        values: { ...(held ? valuesOfHeld(held) : ofClient), deadlineUs: deadlineUs(ghost) },
      };
    },
  }),
} as const satisfies PropertyRecord;

const OF_SERVERS: ReadonlySet<string> = new Set<Watched>(['fault', ...REGROUPING]);

const askedUs = ({ oldestUs, opening, sinceUs }: Ghost): number =>
  Math.max(Math.min(oldestUs, opening?.sinceUs ?? oldestUs), sinceUs);

function deadlineUs(ghost: Ghost): number {
  return Math.min(askedUs(ghost), ghost.heldUs) + ghost.boundUs;
}

const hasSlowDisk = ({ calm }: Readonly<QuietTail>, states: ProcessStates<ZabProcess>): boolean =>
  calm?.some((id) => hasFault('slow', id, states)) === true;

function noteNewRole(ghost: Ghost, server: number, { calm }: Readonly<QuietTail>): void {
  if (calm?.includes(server) === true) [ghost.retries, ghost.opening] = [[], null];
  if (ghost.work.length > 0)
    noteWork(
      ghost,
      ghost.work.filter((work) => work.server !== server),
    );
}

function noteQuiet(
  ghost: Ghost,
  { atUs }: SeenObservation,
  quiet: Readonly<QuietTail>,
  queues: readonly Queue[],
  states: ProcessStates<ZabProcess>,
): null {
  const { calmSinceUs, onlyClient } = quiet;
  if (calmSinceUs >= atUs || onlyClient !== null) [ghost.retries, ghost.opening] = [[], null];
  noteWork(ghost, undisturbed(ghost.work, quiet));
  ghost.sinceUs = Math.max(calmSinceUs, Math.min(ghost.sinceUs, atUs));
  // Twice the bound also covers the slowest clock of a calm server.
  ghost.boundUs = 2 * quiet.boundUs;
  if (onlyClient === null) ghost.excused = SharedMap.empty();
  for (const { caller } of onlyClient === null ? queues : ofProcess(queues, onlyClient)) {
    ghost.excused = (isNear(caller, quiet, states) ? excluding : including)(ghost.excused, caller.id);
    noteWait(ghost.waits, caller.id, owedSinceUs(ghost, queues, caller.id));
  }
  findOldest(ghost, queues);
  return null;
}

function noteWork(ghost: Ghost, work: readonly Work[]): null {
  ghost.work = work;
  ghost.heldUs = longestHeld(work)?.sinceUs ?? Number.POSITIVE_INFINITY;
  return null;
}

const answersOwed = ({ excused }: Ghost, event: RequestEvent): boolean =>
  event.kind === 'answered' && isAwaited(event.pending.request) && !has(excused, event.caller.id);

function changesOldest({ oldestUs, oldest }: Ghost, event: RequestEvent): boolean {
  if (event.kind === 'session') return true;
  if (event.kind === 'notified' || !isAwaited(event.pending.request)) return false;
  return event.kind === 'asked' ? !Number.isFinite(oldestUs) : event.caller.id === oldest;
}

function findOldest(ghost: Ghost, queues: readonly Queue[]): void {
  const oldest = longestWait(ghost.waits, (id) => owedSinceUs(ghost, queues, id));
  ghost.oldestUs = oldest?.sinceUs ?? Number.POSITIVE_INFINITY;
  ghost.oldest = oldest?.who ?? ghost.oldest;
  if (oldest !== undefined) ghost.caller = ofCaller(queues, oldest.who)?.caller;
}

function owedSinceUs({ excused, stranded }: Ghost, queues: readonly Queue[], id: number): number {
  const queue = has(excused, id) || has(stranded, id) ? undefined : ofCaller(queues, id);
  return queue === undefined ? Number.POSITIVE_INFINITY : oldestRequestUs(queue);
}

const has = (callers: Callers, id: number): boolean => callers.size > 0 && callers.get(String(id)) === true;
const including = (callers: Callers, id: number): Callers => callers.set(String(id), true);
const excluding = (callers: Callers, id: number): Callers =>
  callers.size > 0 ? callers.delete(String(id)) : callers;

/** @returns When the oldest request without a reply was sent. */
function oldestRequestUs({ caller: { connectedUs }, waiting }: Queue): number {
  for (let index = 0; connectedUs !== null && index < waiting.length; index++) {
    const { request, atUs } = waiting.at(index) as Pending;
    if (isAwaited(request)) return Math.max(atUs, connectedUs);
  }
  return Number.POSITIVE_INFINITY;
}
