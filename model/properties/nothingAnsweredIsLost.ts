import { equalValues, HELD, type ProcessStates, type SeenObservation } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { epochOf } from '../zxid.ts';
import { beginsWith, commonLength, firstLacked, linksUpTo } from './chain.ts';
import { type CommittedBefore, committedBefore, lackedOf } from './committedBefore.ts';
import { type Course, course } from './course.ts';
import { type Sequences, treeOf } from './sequences.ts';
import { type Answered, answeredIn, REPLYING } from '../client/outcomes/replies.ts';
import { check, type PropertyRecord } from './record.ts';

/** What orders leaders where their epochs do not: after disks are lost, epochs begin again. */
export interface Succession {
  /** The servers that have proposed an epoch since the newest leader was established. Replaced, never edited. */
  proposers: readonly number[];
}

interface Ghost extends Succession {
  /** What was answered before the run; null until a server starts. */
  before: CommittedBefore | null;
  /** What may have been, too. A leader that lacks it neither violates the property nor shows that it holds. */
  perhapsBefore: CommittedBefore;
  /** How much of the longest sequence clients know of. */
  promised: number;
  /** Row of the answer that covers most. */
  row: number;
  /** The epoch of the newest established leader, which one that is, and row in which it became one. */
  epoch: number;
  leader: number;
  leaderRow: number;
  /** How much of the longest sequence it had then. */
  held: number;
  /** Another server that was established in the same epoch before it. */
  rival: number | null;
}

/** The observations that `newestEpochIn` needs. */
export const SUCCEEDING = ['epochProposed', 'leaderEstablished', 'phaseChanged'] as const;

/**
 * A write is answered when it is applied, a read with what has been applied: either way the client has learnt of all up to the zxid of the
 * answer. No later leader may lack it, and no client may get an answer from a history that the newest leader lacks.
 *
 * Source: `Leader.tryToCommit` commits before anybody answers; what a client has seen, no crash may undo.
 */
export const nothingAnsweredIsLost = {
  name: 'nothing answered is lost',
  mood: 'always',
  sentence: 'Every write that a client got an answer to is in the history of each later leader.',
  protects: 'safety',
  harm: 'lost',
  damage: (p) =>
    p.has('epoch')
      ? `Leader {leader} lacks {entry}, which was ${p.why === 'before' ? 'committed before the run' : 'answered'}`
      : 'Server {server} answers a client from a history that differs from the longest applied history',
  consequence: 'An answered write is lost',
  about: ['loss', 'answers'],
  check: check<Ghost, Course>({
    watches: ['start', ...SUCCEEDING, ...REPLYING],
    init: () => ({
      before: null,
      perhapsBefore: [],
      promised: 0,
      row: -1,
      epoch: -1,
      leader: 0,
      leaderRow: -1,
      held: 0,
      rival: null,
      proposers: [],
    }),
    copy: (ghost) => ({ ...ghost }),
    knows: course,
    observe(ghost, seen, states, { sequences }) {
      if (seen.kind === 'start' && ghost.before === null && asServer(states.stateOf(seen.process)) !== null) {
        ghost.before = committedBefore(seen.process, states);
        ghost.perhapsBefore = committedBefore(seen.process, states, 'held');
      }
      const reply = answeredIn(seen);
      if (reply !== null) return answered(ghost, sequences, seen.row, reply, states);
      const epoch = newestEpochIn(ghost, ghost.epoch, seen, states);
      if (epoch === null) return null;
      ghost.rival = epoch === ghost.epoch && seen.process !== ghost.leader ? ghost.leader : null;
      ghost.epoch = epoch;
      ghost.leader = seen.process;
      ghost.leaderRow = seen.row;
      return lost(ghost, sequences, states);
    },
  }),
} as const satisfies PropertyRecord;

/** @returns The epoch of a leader that is established in a row, or 0 for a standalone server that begins to serve. */
export function epochBegunIn(
  { kind, process, data }: SeenObservation,
  states: ProcessStates<ZabProcess>,
): number | null {
  if (kind === 'leaderEstablished')
    return (data as Extract<ZabObservation, { readonly kind: typeof kind }>).epoch;
  return kind === 'phaseChanged' && asServer(states.stateOf(process))?.role.kind === 'standalone' ? 0 : null;
}

/**
 * A leader with a lower epoch may be established late, with a history that its successor has. It has then proposed its epoch before the
 * successor was established. A standalone server has no epoch: it succeeds an ensemble of which no other server runs.
 *
 * @param newest - The epoch of the newest leader so far.
 * @returns The epoch of a leader that is established in a row, unless it is late.
 */
export function newestEpochIn(
  succession: Succession,
  newest: number,
  seen: SeenObservation,
  states: ProcessStates<ZabProcess>,
): number | null {
  const { kind, process } = seen;
  const { proposers } = succession;
  if (kind === 'epochProposed' && !proposers.includes(process))
    succession.proposers = [...proposers, process];
  const epoch = epochBegunIn(seen, states);
  if (epoch === null) return null;
  const isLater =
    epoch >= newest ||
    (kind === 'leaderEstablished'
      ? proposers.includes(process)
      : states.servers.every((id) => id === process || asServer(states.stateOf(id)) === null));
  if (!isLater) return null;
  succession.proposers = [];
  return epoch;
}

/** Whether the server that answered is still there, or serves another history, does not matter: the client has its answer. */
function answered(
  ghost: Ghost,
  { longest, places }: Sequences,
  row: number,
  { server, reply }: Answered,
  states: ProcessStates<ZabProcess>,
) {
  const { zxid } = reply;
  const place = places[server];
  if (place !== undefined && !place.agrees) {
    // The longest sequence may be that of a learner which has kept too much.
    const [own, leaders] = [server, ghost.leader].map((id) => treeOf(id, states)?.historyHash);
    return own !== undefined && equalValues(own, leaders)
      ? null
      : { rows: [ghost.leaderRow, row], values: { server, zxid, leader: ghost.leader } };
  }
  const promised = linksUpTo(longest, zxid);
  if (promised <= ghost.promised) return null;
  // An old leader may answer after the newest one was established.
  const { epoch, leader, rival, held } = ghost;
  const last = longest.at(promised - 1)?.record.zxid ?? zxid;
  const isLate = promised > held && (epochOf(last) < epoch || isRivalled(leader, rival, server, states));
  const tree = isLate ? treeOf(leader, states) : null;
  if (isLate && (tree === null ? server !== leader : !beginsWith(tree, longest, promised)))
    return { rows: [ghost.leaderRow, row], values: { server, zxid: last, leader, epoch } };
  ghost.promised = promised;
  ghost.row = row;
  return null;
}

/** Whether a server follows another leader of the same epoch, while the newest still leads. */
export const isRivalled = (
  newest: number,
  rival: number | null,
  id: number,
  states: ProcessStates<ZabProcess>,
): boolean => rival !== null && isLedBy(newest, newest, states) && isLedBy(rival, id, states);

function isLedBy(leader: number, id: number, states: ProcessStates<ZabProcess>): boolean {
  const role = asServer(states.stateOf(id))?.role;
  if (role?.kind === 'leading') return id === leader;
  return (role?.kind === 'following' || role?.kind === 'observing') && role.leader === leader;
}

function lost(ghost: Ghost, { longest }: Sequences, states: ProcessStates<ZabProcess>) {
  const { promised, row, epoch, leader, leaderRow } = ghost;
  const tree = treeOf(leader, states);
  ghost.held = tree === null ? Number.POSITIVE_INFINITY : commonLength(tree, longest);
  if (tree === null) return null;
  const lacked = lackedOf(ghost.before ?? [], tree);
  if (lacked !== null) return { rows: [leaderRow], values: { leader, epoch, zxid: lacked, what: 'before' } };
  if (beginsWith(tree, longest, promised))
    return promised > 0 || ((ghost.before ?? []).length > 0 && lackedOf(ghost.perhapsBefore, tree) === null)
      ? HELD
      : null;
  const zxid = firstLacked(tree, longest, promised)?.record.zxid;
  return zxid === undefined ? null : { rows: [row, leaderRow], values: { leader, epoch, zxid } };
}
