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
    init: () => ({ deadlineUs: Number.POSITIVE_INFINITY }),
    copy: ({ deadlineUs }) => ({ deadlineUs }),
    knows: predictions,
    alsoKnows: quietTail,
    observe(ghost, { kind }, states, { watching, view }, quiet) {
      const wasOwed = ghost.deadlineUs !== Number.POSITIVE_INFINITY;
      if (!wasOwed && watching.length === 0) return null;
      const isReceived = (kind === 'watchFired' || kind === 'relayed') && view.latest[0]?.kind === 'notified';
      // An event that arrives makes no deadline earlier, so the search ends at a client that still has the same one.
      const earliestUs = wasOwed && isReceived ? ghost.deadlineUs : 0;
      let deadlineUs = Number.POSITIVE_INFINITY;
      for (let place = 0; place < watching.length && deadlineUs > earliestUs; place++) {
        const { caller, dueUs } = watching[place] as (typeof watching)[number];
        const ownUs = Math.max(dueUs, quiet.sinceUs) + 2 * quiet.boundUs;
        if (ownUs < deadlineUs && canReceive(caller, quiet, states)) deadlineUs = ownUs;
      }
      ghost.deadlineUs = deadlineUs;
      return wasOwed && isReceived ? HELD : null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
  }),
} as const satisfies PropertyRecord;
