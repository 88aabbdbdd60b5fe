import { HELD, type ProcessStates, type SeenObservation } from '../../sim/index.ts';
import { ofCaller, ofProcess } from '../client/outcomes/byCaller.ts';
import { type Caller, OF_SESSIONS } from '../client/outcomes/requests.ts';
import type { ZabProcess } from '../server/server.ts';
import { isNear } from './nearClients.ts';
import { type Predictions, predictions } from './predictions.ts';
import { changesQuiet, OF_QUIET, owesNothing, type QuietTail, quietTail } from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';
import { longestWait, noteWait, type Wait } from './waitingSince.ts';
import type { Watching } from './watchers.ts';

const canReceive = (caller: Caller, quiet: Readonly<QuietTail>, states: ProcessStates<ZabProcess>): boolean =>
  caller.connectedUs !== null && isNear(caller, quiet, states);

const NEVER = Number.POSITIVE_INFINITY;

function mayReceiveAgain(
  watching: readonly Watching[],
  seen: SeenObservation,
  quiet: Readonly<QuietTail>,
): readonly Watching[] {
  const { onlyClient } = quiet;
  if (!changesQuiet(seen, quiet)) return [];
  return onlyClient === null ? watching : ofProcess(watching, onlyClient);
}

/** Also for a client that sends nothing but pings. `events match the reference` notices a missing event only at the next reply. */
export const watchFires = {
  name: 'a watch fires',
  mood: 'eventually',
  sentence:
    'Once faults have ended, a connected client is notified in time when a znode that it watches has changed.',
  protects: 'clients',
  harm: 'clients',
  damage:
    'A znode that client {client} watches has changed, and no event has come from server {server} by {deadlineUs}',
  check: check<
    { deadlineUs: number; readonly waits: Wait<number>[]; caller: Caller | undefined },
    Predictions,
    QuietTail
  >({
    watches: [...OF_QUIET, ...OF_SESSIONS, 'command', 'relayClosed', 'applied', 'phaseChanged'],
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
        owed === undefined
          ? NEVER
          : Math.max(owed.sinceUs, quiet.calmSinceUs) + 2 * (quiet.boundUs + quiet.lagUs);
      if (owed !== undefined) ghost.caller = ofCaller(watching, owed.who)?.caller;
      return wasOwed && isReceived ? HELD : null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
    isOff: (_ghost, _known, quiet) => owesNothing(quiet),
    overdue: ({ caller, deadlineUs }) => ({
      rows: [],
      values: { client: caller?.client, server: caller?.server, deadlineUs },
    }),
  }),
} as const satisfies PropertyRecord;
