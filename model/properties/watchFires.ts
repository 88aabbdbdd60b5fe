import { HELD, type ProcessStates, type SeenObservation } from '../../sim/index.ts';
import { ofCaller, ofProcess } from '../client/outcomes/byCaller.ts';
import { type Caller, OF_SESSIONS } from '../client/outcomes/requests.ts';
import type { ZabProcess } from '../server/server.ts';
import { isNear } from './nearClients.ts';
import { type Predictions, predictions } from './predictions.ts';
import { DISTURBING, isDisturbance, type QuietTail, quietTail } from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';
import { longestWait, noteWait, type Wait } from './waitingSince.ts';
import type { Watching } from './watchers.ts';

/** A client outside may keep a connection on which a past fault still delays packets. That of a story gives it up. */
function canReceive(caller: Caller, quiet: Readonly<QuietTail>, states: ProcessStates<ZabProcess>): boolean {
  const { id, connectedUs } = caller;
  return connectedUs !== null && (id < 0 || connectedUs > quiet.sinceUs) && isNear(caller, quiet, states);
}

const NEVER = Number.POSITIVE_INFINITY;

/** A client's isolation ends with a command to it. */
function mayReceiveAgain(
  watching: readonly Watching[],
  seen: SeenObservation,
  { onlyClient }: Readonly<QuietTail>,
): readonly Watching[] {
  if (isDisturbance(seen)) return onlyClient === null ? watching : ofProcess(watching, onlyClient);
  const { command } = seen.data as { readonly command?: { readonly do?: string } };
  return seen.kind === 'command' && command?.do === 'disturb' ? ofProcess(watching, seen.process) : [];
}

/** Also for a client that sends nothing but pings. `events match the reference` notices a missing event only at the next reply. */
export const watchFires = {
  name: 'a watch fires',
  mood: 'eventually',
  sentence:
    'Once faults have ended, a connected client is notified in time when a znode that it watches has changed.',
  harm: 'clients',
  damage: 'A znode that client {client} watches has changed, and no event has come by {deadlineUs}',
  check: check<
    { deadlineUs: number; readonly waits: Wait<number>[]; caller: Caller | undefined },
    Predictions,
    QuietTail
  >({
    watches: [...DISTURBING, ...OF_SESSIONS, 'command', 'relayClosed', 'delivered', 'phaseChanged'],
    init: () => ({ deadlineUs: NEVER, waits: [], caller: undefined }),
    copy: ({ deadlineUs, waits, caller }) => ({ deadlineUs, waits: waits.slice(), caller }),
    knows: predictions,
    alsoKnows: quietTail,
    observe(ghost, seen, states, { watching, due, view }, quiet) {
      const { kind } = seen;
      const wasOwed = ghost.deadlineUs !== NEVER;
      if (!wasOwed && watching.length === 0) return null;
      const isReceived = (kind === 'watchFired' || kind === 'relayed') && view.latest[0]?.kind === 'notified';
      for (const id of due) noteWait(ghost.waits, id, ofCaller(watching, id)?.dueUs ?? NEVER);
      for (const { caller, dueUs } of mayReceiveAgain(watching, seen, quiet))
        noteWait(ghost.waits, caller.id, dueUs);
      const owed = longestWait(ghost.waits, (id) => {
        const one = ofCaller(watching, id);
        return one !== undefined && one.dueUs < NEVER && canReceive(one.caller, quiet, states)
          ? one.dueUs
          : NEVER;
      });
      ghost.deadlineUs =
        owed === undefined ? NEVER : Math.max(owed.sinceUs, quiet.sinceUs) + 2 * quiet.boundUs;
      if (owed !== undefined) ghost.caller = ofCaller(watching, owed.who)?.caller;
      return wasOwed && isReceived ? HELD : null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
    overdue: ({ caller, deadlineUs }) => ({
      rows: [],
      values: { client: caller?.client, server: caller?.server, deadlineUs },
    }),
  }),
} as const satisfies PropertyRecord;
