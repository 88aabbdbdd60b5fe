import { HELD, type ProcessId, type ProcessStates, type SeenObservation } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import type { Zxid } from '../zxid.ts';
import {
  changesQuiet,
  establishedLeader,
  OF_QUIET,
  owesNothing,
  type QuietTail,
  quietTail,
} from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';
import { equalValues } from '../../sim/data/equalValues.ts';

interface Ghost {
  /** The last that any leader committed; 0 before the first. */
  lastZxid: Zxid;
  /** The transaction that is being followed: the oldest that some server is still owed. */
  zxid: Zxid;
  /** The servers that have not applied it yet; none if nothing is owed. */
  lacking: readonly ProcessId[];
  /** By when they must have, in virtual microseconds. */
  deadlineUs: number;
  /** The lag that this deadline allows for. */
  lagUs: number;
  /** The procedure of the story has stopped halfway. */
  isStopped: boolean;
}

const NO_SERVERS: readonly ProcessId[] = [];

/**
 * A quorum is enough for an answer; the others must come along, too. One that has promised a later epoch than its leader's refuses it, and is let in
 * by the next election only: nothing is owed to it. Nor is anything owed to one whose list differs from its leader's because a procedure has stopped.
 *
 * Source: liveness of ZooKeeper under a quiet tail: a fresh write commits on all connected servers; of the specifications none checks it.
 */
export const writeReachesAll = {
  name: 'a write reaches every server',
  mood: 'eventually',
  sentence:
    'Once faults have ended, each server applies every committed transaction in time. The exceptions are a server that has accepted a higher epoch than its leader, and one that a stopped procedure has left with other voters.',
  protects: 'progress',
  harm: 'stuck',
  about: ['lag'],
  damage: 'The committed write {entry} has not reached all servers by {deadlineUs} (missing on: {servers})',
  check: check<Ghost, QuietTail>({
    watches: [...OF_QUIET, 'committed', 'applied', 'epochRefused', 'gaveUp'],
    init: () => ({
      lastZxid: 0,
      zxid: 0,
      lacking: NO_SERVERS,
      deadlineUs: Number.POSITIVE_INFINITY,
      lagUs: 0,
      isStopped: false,
    }),
    copy: ({ lastZxid, zxid, lacking, deadlineUs, lagUs, isStopped }) => ({
      lastZxid,
      zxid,
      lacking,
      deadlineUs,
      lagUs,
      isStopped,
    }),
    knows: quietTail,
    observe(ghost, seen, states, quiet) {
      const { kind, process, atUs } = seen;
      if (changesQuiet(seen, quiet)) noteQuiet(ghost, atUs, states, quiet);
      if (kind === 'committed') noteCommit(ghost, seen, states, quiet);
      else if (kind === 'gaveUp') {
        ghost.isStopped = true;
        follow(ghost, atUs, states, quiet);
      } else if (kind === 'epochRefused') {
        const { epoch } = seen.data as Extract<ZabObservation, { readonly kind: typeof kind }>;
        const promised = asServer(states.stateOf(process))?.acceptedEpoch ?? epoch;
        if (promised > epoch) remove(ghost, process, atUs, states, quiet);
      } else if (kind === 'applied' || kind === 'learnerReady' || kind === 'leaderEstablished') {
        if (ghost.lacking.length === 0 || !hasApplied(process, ghost.zxid, states)) return null;
        const isLast = ghost.lacking.length === 1 && ghost.lacking[0] === process;
        remove(ghost, process, atUs, states, quiet);
        return isLast ? HELD : null;
      }
      return null;
    },
    deadlineUs: ({ lacking, deadlineUs }) => (lacking.length === 0 ? Number.POSITIVE_INFINITY : deadlineUs),
    // Nothing is owed to a server whose thread hangs, so it may lack writes that the others have.
    isOff: (_, quiet) => owesNothing(quiet) || quiet.slow.some((id) => quiet.calm?.includes(id) === false),
    overdue: ({ lacking, zxid, deadlineUs }) => ({
      rows: [],
      values: { servers: lacking, zxid, deadlineUs },
    }),
  }),
} as const satisfies PropertyRecord;

function noteCommit(
  ghost: Ghost,
  { atUs, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
  quiet: Readonly<QuietTail>,
): void {
  const { zxid } = data as Extract<ZabObservation, { readonly kind: 'committed' }>;
  ghost.lastZxid = Math.max(ghost.lastZxid, zxid);
  if (ghost.lacking.length === 0) follow(ghost, atUs, states, quiet);
}

/** A disturbance that has hit no calm server leaves the deadline as it is. */
function noteQuiet(
  ghost: Ghost,
  atUs: number,
  states: ProcessStates<ZabProcess>,
  quiet: Readonly<QuietTail>,
): void {
  const isHit = quiet.calmSinceUs >= atUs && quiet.onlyClient === null;
  if (isHit || quiet.lagUs > ghost.lagUs) follow(ghost, atUs, states, quiet);
}

/** From now on the last transaction is followed, until all servers have it. */
function follow(
  ghost: Ghost,
  atUs: number,
  states: ProcessStates<ZabProcess>,
  quiet: Readonly<QuietTail>,
): void {
  const { calm, calmSinceUs, boundUs, lagUs } = quiet;
  ghost.zxid = ghost.lastZxid;
  ghost.lacking = calm?.filter((id) => !hasApplied(id, ghost.zxid, states)) ?? NO_SERVERS;
  if (ghost.isStopped) ghost.lacking = withListOf(establishedLeader(quiet, states), ghost.lacking, states);
  ghost.deadlineUs = Math.max(atUs, calmSinceUs) + 2 * (boundUs + lagUs);
  ghost.lagUs = lagUs;
}

/** With reconfiguration on, a server must learn the list of its leader. */
const withListOf = (
  leader: Readonly<Server> | null,
  ids: readonly ProcessId[],
  states: ProcessStates<ZabProcess>,
) =>
  leader === null || leader.config.reconfigEnabled
    ? ids
    : ids.filter((id) => equalValues(asServer(states.stateOf(id))?.config.quorum, leader.config.quorum));

/** Once all servers have it, perhaps something newer is owed. */
function remove(
  ghost: Ghost,
  server: ProcessId,
  atUs: number,
  states: ProcessStates<ZabProcess>,
  quiet: Readonly<QuietTail>,
): void {
  if (!ghost.lacking.includes(server)) return;
  ghost.lacking = ghost.lacking.filter((id) => id !== server);
  if (ghost.lacking.length === 0 && ghost.lastZxid > ghost.zxid) follow(ghost, atUs, states, quiet);
}

const hasApplied = (id: ProcessId, zxid: Zxid, states: ProcessStates<ZabProcess>): boolean =>
  (asServer(states.stateOf(id))?.database.lastProcessedZxid ?? -1) >= zxid;
