import { HELD, type ProcessStates, SharedMap } from '../../sim/index.ts';
import { ofCaller, ofProcess } from '../client/outcomes/byCaller.ts';
import { type ClientRequest, takesZxid } from '../client/outcomes/replies.ts';
import {
  type Caller,
  type Pending,
  type Queue,
  type RequestEvent,
  type Requests,
  requests,
} from '../client/outcomes/requests.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { DISTURBING, isDisturbance, type QuietTail, quietTail } from './quietTail.ts';
import { type Retries, withRetry } from './retriedWrites.ts';
import { check, type PropertyRecord, type Watched } from './record.ts';
import { longestWait, noteWait, type Wait } from './waitingSince.ts';

type Callers = SharedMap<true>;

interface Ghost {
  /** When the oldest write that is owed a reply was sent, and by which caller. */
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
  name: 'a write is answered',
  mood: 'eventually',
  sentence:
    'Once faults have ended, each write is committed and answered in time, unless the server refuses it or disconnects the client. A client that keeps trying gets a reply.',
  harm: 'stuck',
  damage:
    'The faults have ended, and client {client} has waited since {sinceUs} for server {server} to answer a write',
  about: ['answers'],
  check: check<Ghost, QuietTail, Requests>({
    watches: [...DISTURBING, ...(requests.watches as readonly Watched[]), 'stateChanged'],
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
    }),
    copy: ({ oldestUs, oldest, caller, waits, excused, stranded, sinceUs, boundUs, retries }) => ({
      retries,
      oldestUs,
      oldest,
      caller,
      waits: waits.slice(),
      excused,
      stranded,
      sinceUs,
      boundUs,
    }),
    knows: quietTail,
    alsoKnows: requests,
    observe(ghost, seen, states, quiet, { queues, latest }) {
      if (seen.kind === 'stateChanged' || isDisturbance(seen)) ghost.retries = [];
      if (seen.kind === 'stateChanged') return null;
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
      if (isDisturbance(seen)) {
        ghost.sinceUs = quiet.sinceUs;
        ghost.boundUs = 2 * quiet.boundUs;
        if (quiet.onlyClient === null) ghost.excused = SharedMap.empty();
        for (const { caller } of quiet.onlyClient === null ? queues : ofProcess(queues, quiet.onlyClient)) {
          ghost.excused = (isOwed(quiet, caller, states) ? excluding : including)(ghost.excused, caller.id);
          noteWait(ghost.waits, caller.id, owedSinceUs(ghost, queues, caller.id));
        }
        hasChanged = true;
      } else if (seen.kind !== 'fault')
        for (const event of latest) {
          const { kind, caller } = event;
          isAnswered ||= answersOwed(ghost, event);
          if (kind === 'lost') ghost.stranded = excluding(ghost.stranded, caller.id);
          if (kind === 'session' || (event.kind === 'asked' && isAwaited(event.pending.request)))
            ghost.excused = (isOwed(quiet, caller, states) ? excluding : including)(ghost.excused, caller.id);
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
    deadlineUs: ({ oldestUs, sinceUs, boundUs }) => Math.max(oldestUs, sinceUs) + boundUs,
    overdue({ caller, oldestUs, sinceUs, boundUs }) {
      const deadlineUs = Math.max(oldestUs, sinceUs) + boundUs;
      return {
        rows: [],
        values: { client: caller?.client, server: caller?.server, sinceUs: oldestUs, deadlineUs },
      };
    },
  }),
} as const satisfies PropertyRecord;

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
  return queue === undefined ? Number.POSITIVE_INFINITY : oldestWriteUs(queue);
}

/** Some releases never answer a `check` outside a multi. */
const isAwaited = (request: ClientRequest): boolean =>
  takesZxid(request) && request.type !== 'check' && request.type !== 'closeSession';

const has = (callers: Callers, id: number): boolean => callers.size > 0 && callers.get(String(id)) === true;
const including = (callers: Callers, id: number): Callers => callers.set(String(id), true);
const excluding = (callers: Callers, id: number): Callers =>
  callers.size > 0 ? callers.delete(String(id)) : callers;

/** @returns When the oldest write without a reply was sent. */
function oldestWriteUs({ caller: { connectedUs }, waiting }: Queue): number {
  for (let index = 0; connectedUs !== null && index < waiting.length; index++) {
    const { request, atUs } = waiting.at(index) as Pending;
    if (isAwaited(request)) return Math.max(atUs, connectedUs);
  }
  return Number.POSITIVE_INFINITY;
}

function isOwed(
  { calm }: Readonly<QuietTail>,
  { process: client, server }: Caller,
  states: ProcessStates<ZabProcess>,
): boolean {
  if (calm === null || !calm.includes(server) || states.isPaused(client)) return false;
  if (states.stateOf(client) === null || asServer(states.stateOf(server)) === null) return false;
  return states.isLinked(client, server) && states.isLinked(server, client);
}
