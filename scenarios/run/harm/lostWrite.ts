/** A client was told that it has changed a znode, and the newest leader lacks that change. A lost session or a read does not count. */
import { epochOf, type Tree, type ZabProcess, znodesOf, zxidAsPair } from '../../../model/index.ts';
import { answeredIn, REPLYING } from '../../../model/client/outcomes/replies.ts';
import {
  isRivalled,
  newestEpochIn,
  SUCCEEDING,
  type Succession,
} from '../../../model/properties/nothingAnsweredIsLost.ts';
import {
  type CommittedBefore,
  committedBefore,
  lackedOf,
} from '../../../model/properties/committedBefore.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import {
  type Finding,
  type ProcessId,
  property,
  type SeenObservation,
  SharedLog,
} from '../../../sim/index.ts';
import { type AnsweredWrite, treeHas, writesAnsweredIn } from '../answeredWrites.ts';
import { canCommit } from '../outages/service.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';
import { type HarmGhost, type HarmMonitor, type Leadership, type LostWrite, propertyOfHarm } from './harm.ts';

interface Answer {
  readonly write: AnsweredWrite;
  readonly through: ProcessId;
  /** Null: the story has put the write on the disks. */
  readonly row: number | null;
}

interface Newest extends Leadership {
  readonly row: number;
  /** When it was established. */
  readonly tree: Tree;
  /** Another server was established in the same epoch before it. */
  readonly rival: ProcessId | null;
}

interface Ghost extends HarmGhost, Succession {
  answers: SharedLog<Answer>;
  newest: Newest | null;
  /** Null until a server starts. */
  before: CommittedBefore | null;
}

export const lostWrite: HarmMonitor = property<Ghost, ZabProcess>({
  name: propertyOfHarm('lost-write'),
  mood: 'always',
  watches: ['start', ...SUCCEEDING, ...REPLYING],
  init: () => ({ facts: null, answers: SharedLog.empty(), newest: null, before: null, proposers: [] }),
  copy: (ghost) => ({ ...ghost }),
  observe(ghost, seen, states) {
    if (seen.kind === 'start') {
      if (serverAt(states, seen.process) !== null) ghost.before ??= committedBefore(seen.process, states);
      return null;
    }
    const epoch = newestEpochIn(ghost, ghost.newest?.epoch ?? 0, seen, states);
    return epoch === null ? answered(ghost, seen, states) : established(ghost, epoch, seen, states);
  },
});

/** @param run - It has this monitor. @returns The answers to writes, in order. */
export const answersIn = (run: { ghostOf(name: string): unknown }): SharedLog<Answer> =>
  (run.ghostOf(lostWrite.name) as Ghost).answers;

function established(ghost: Ghost, epoch: number, seen: SeenObservation, states: ZabStates): Finding | null {
  const { process: server, row } = seen;
  const tree = serverAt(states, server)?.database.tree;
  const before = ghost.newest;
  if (tree === undefined) return null;
  const rival = before?.epoch === epoch && before.server !== server ? before.server : null;
  const newest = { server, epoch, row, tree, rival };
  ghost.newest = newest;
  for (const answer of ghost.answers)
    if (lacks(tree, answer.write)) return found(ghost, answer, newest, states);
  const zxid = lackedOf(ghost.before ?? [], tree);
  return zxid === null
    ? null
    : found(ghost, { write: writeBefore(zxid), through: 0, row: null }, newest, states);
}

/** Each transaction of a `log:` has written its own zxid to a znode of that name. */
function writeBefore(zxid: number): AnsweredWrite {
  const name = zxidAsPair(zxid);
  return { type: 'set', path: `/${name}`, data: name, ephemeral: false, zxid, atMs: 0 };
}

/** The answer may come after the next leader is established. */
function answered(ghost: Ghost, seen: SeenObservation, states: ZabStates): Finding | null {
  const { newest } = ghost;
  for (const write of writesAnsweredIn(seen)) {
    const answer = { write, through: answeredIn(seen)?.server ?? 0, row: seen.row };
    ghost.answers = ghost.answers.append(answer);
    if (newest === null) continue;
    // A rival without a quorum will step down, and loses nothing.
    const isOfRival =
      isRivalled(newest.server, newest.rival, answer.through, states) && canCommit(newest.server, states);
    const isOfOther =
      isOfRival || (epochOf(write.zxid) < newest.epoch && !isAboutToApply(newest.server, write, states));
    const now = serverAt(states, newest.server)?.database.tree;
    const isLacked = now === undefined ? answer.through !== newest.server : lacks(now, write);
    if (isOfOther && lacks(newest.tree, write) && isLacked) return found(ghost, answer, newest, states);
  }
  return null;
}

/** A leader whose zxids lack its epoch may have committed the write itself. */
function isAboutToApply(leader: ProcessId, { zxid }: AnsweredWrite, states: ZabStates): boolean {
  const role = serverAt(states, leader)?.role;
  return role?.kind === 'leading' && role.proposals.toBeApplied.toJSON().some((one) => one.zxid === zxid);
}

/** If an earlier write has left the same value, no client sees a loss. */
export function lacks(tree: Tree, write: AnsweredWrite): boolean {
  if (treeHas(tree, write)) return false;
  const znode = foundIn(tree, write);
  return write.type === 'delete' ? znode !== null : znode?.data !== write.data;
}

function foundIn(tree: Tree, { path, zxid }: AnsweredWrite): LostWrite['found'] {
  const znode = znodesOf(tree).nodes.get(path);
  if (znode === undefined) return null;
  return {
    data: znode.data === null ? null : textOf(znode.data),
    ...(znode.mzxid > zxid && { isLater: true }),
  };
}

function found(ghost: Ghost, { write, through, row }: Answer, newest: Newest, states: ZabStates): Finding {
  const { server, epoch } = newest;
  const tree = serverAt(states, server)?.database.tree ?? newest.tree;
  const keptBy = states.servers.find((id) => {
    const other = id === server ? null : serverAt(states, id);
    return (
      other?.role.kind === 'leading' && other.role.step === 'broadcast' && !lacks(other.database.tree, write)
    );
  });
  const rows = [row ?? [], newest.row].flat().toSorted((a, b) => a - b);
  ghost.facts = {
    name: 'lost-write',
    write: { ...write },
    through,
    leader: { server, epoch },
    found: foundIn(tree, write),
    ...(keptBy !== undefined && { keptBy }),
    ...(row === null && { isBeforeRun: true }),
    rows,
  };
  return { rows, values: { server: through, leader: server, epoch, zxid: write.zxid } };
}
