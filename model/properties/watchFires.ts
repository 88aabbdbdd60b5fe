import { HELD, type ProcessStates } from '../../sim/index.ts';
import { type Caller, OF_SESSIONS } from '../client/outcomes/requests.ts';
import type { ZabProcess } from '../server/server.ts';
import { isNear } from './nearClients.ts';
import { type Predictions, predictions } from './predictions.ts';
import { DISTURBING, type QuietTail, quietTail } from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';

/** A client outside may keep a connection on which a past fault still delays packets. That of a story gives it up. */
function canReceive(caller: Caller, quiet: Readonly<QuietTail>, states: ProcessStates<ZabProcess>): boolean {
  const { id, connectedUs } = caller;
  return connectedUs !== null && (id < 0 || connectedUs > quiet.sinceUs) && isNear(caller, quiet, states);
}

type Watching = Predictions['watching'][number];

const NEVER = Number.POSITIVE_INFINITY;

const deadlineOf = ({ dueUs }: Watching, quiet: Readonly<QuietTail>): number =>
  Math.max(dueUs, quiet.sinceUs) + 2 * quiet.boundUs;

/** @param earliestUs - No deadline is earlier. */
function longestWaiting(
  watching: readonly Watching[],
  quiet: Readonly<QuietTail>,
  earliestUs: number,
): Watching | null {
  let first: Watching | null = null;
  let dueUs = NEVER;
  for (const one of watching) {
    if (one.dueUs >= dueUs) continue;
    first = one;
    dueUs = one.dueUs;
    if (deadlineOf(one, quiet) <= earliestUs) break;
  }
  return first;
}

/** Also for a client that sends nothing but pings. `events match the reference` notices a missing event only at the next reply. */
export const watchFires = {
  name: 'a watch fires',
  mood: 'eventually',
  sentence:
    'Once faults have ended, a connected client is notified in time when a znode that it watches has changed.',
  harm: 'clients',
  damage: 'A watched znode changes, and its client gets no event',
  violatedBy: ['watch-gap'],
  check: check<{ deadlineUs: number }, Predictions, QuietTail>({
    watches: [...DISTURBING, ...OF_SESSIONS, 'command', 'relayClosed', 'delivered', 'phaseChanged'],
    init: () => ({ deadlineUs: NEVER }),
    copy: ({ deadlineUs }) => ({ deadlineUs }),
    knows: predictions,
    alsoKnows: quietTail,
    observe(ghost, { kind }, states, { watching, view }, quiet) {
      const wasOwed = ghost.deadlineUs !== NEVER;
      if (!wasOwed && watching.length === 0) return null;
      const isReceived = (kind === 'watchFired' || kind === 'relayed') && view.latest[0]?.kind === 'notified';
      // An event that arrives makes no deadline earlier, so the search ends at a client that still has the same one.
      const earliestUs = wasOwed && isReceived ? ghost.deadlineUs : 0;
      const first = longestWaiting(watching, quiet, earliestUs);
      // Tuned: `canReceive` is slow, and nearly always true.
      const owed =
        first === null || canReceive(first.caller, quiet, states)
          ? first
          : longestWaiting(
              watching.filter(({ caller, dueUs }) => dueUs < NEVER && canReceive(caller, quiet, states)),
              quiet,
              earliestUs,
            );
      ghost.deadlineUs = owed === null ? NEVER : deadlineOf(owed, quiet);
      return wasOwed && isReceived ? HELD : null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
  }),
} as const satisfies PropertyRecord;
