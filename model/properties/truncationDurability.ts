import { type Finding, HELD, type ProcessStates, SharedLog } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import type { Zxid } from '../zxid.ts';
import { type Chain, commonLength, countUpTo, forgetUpTo, linksUpTo } from './chain.ts';
import { COMMITTING } from './committed.ts';
import { type Course, course } from './course.ts';
import { treeOf } from './sequences.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { check, type PropertyRecord } from './record.ts';

/** What a quorum's acknowledgements committed, and whose they were. */
interface Commit {
  readonly zxid: Zxid;
  readonly voters: readonly number[];
}

interface Ghost {
  /** How many committed transactions each server has delivered, or begun to serve with, and still has. */
  readonly has: ByProcess<number>;
  /** In the order of their zxids. */
  commits: SharedLog<Commit>;
}

/**
 * A learner may well cut what is committed without its word, or even after it has received TRUNC: a quorum of others has it, and it is sent again. What
 * counts is what it has delivered, and what was committed by its own acknowledgement.
 *
 * Source: `committedLogDurability` of the specifications of ZooKeeper's recovery, in which committing, applying, deciding and cutting are one step.
 */
export const truncationDurability = {
  name: 'truncation durability',
  mood: 'always',
  sentence:
    'TRUNC and SNAP never remove a transaction that the learner has applied, or whose commit counted an acknowledgement from that learner.',
  protects: 'kept',
  harm: 'lost',
  damage: 'Server {server} has to delete {entry}, which was committed',
  consequence: 'A committed write is lost',
  about: ['loss', 'removal'],
  check: check<Ghost, Course>({
    watches: [
      ...COMMITTING,
      'learnerReady',
      'applied',
      'diskLoaded',
      'stateChanged',
      'truncated',
      'databaseReplaced',
    ],
    init: () => ({ has: [], commits: SharedLog.empty<Commit>() }),
    copy: ({ has, commits }) => ({ has: has.slice(), commits }),
    forget: ({ commits }, zxid) => forgetUpTo(commits, zxid, zxidOfCommit),
    knows: course,
    observe(ghost, seen, states, { committed: { committed } }) {
      const { process, row } = seen;
      const observation = seen.data as ZabObservation;
      switch (observation.kind) {
        case 'committed':
          noteCommit(ghost, observation);
          return null;
        case 'applied': {
          const { at, record } = observation;
          const link = committed.at(at);
          if (link?.record.hash === record.hash) setCount(ghost, process, at + 1);
          return null;
        }
        case 'leaderEstablished':
        case 'learnerReady':
          setCount(ghost, process, commonWith(committed, process, states));
          return null;
        case 'diskLoaded':
        case 'stateChanged':
          keepOnly(ghost, committed, process, states);
          return null;
        case 'truncated':
          return cut(ghost, committed, process, row, observation, states);
        case 'databaseReplaced': {
          const { mode, before, common } = observation;
          const had = Math.min(ghost.has[process] ?? 0, before);
          keepOnly(ghost, committed, process, states);
          if (common >= had) return mode === 'SNAP' && before > 0 ? HELD : null; // A TRUNC counts as `truncated`.
          const link = committed.at(common);
          const rows = link === undefined ? [row] : [link.row, row];
          return { rows, values: { server: process, mode, zxid: link?.record.zxid } };
        }
        default:
          return null;
      }
    },
  }),
} as const satisfies PropertyRecord;

/** None is always written as undefined: `zablab explore` must see equal ghosts as one state. */
function setCount({ has }: Ghost, server: number, count: number): void {
  setFor(has, server, count === 0 ? undefined : count);
}

function noteCommit(
  ghost: Ghost,
  { zxid, voters }: Extract<ZabObservation, { readonly kind: 'committed' }>,
): void {
  if (zxid > (ghost.commits.last()?.zxid ?? 0)) ghost.commits = ghost.commits.append({ zxid, voters });
}

const zxidOfCommit = ({ zxid }: Commit): Zxid => zxid;

/** @returns How much of what is committed a server has in memory. */
function commonWith(committed: Chain, server: number, states: ProcessStates<ZabProcess>): number {
  const tree = treeOf(server, states);
  return tree === null ? 0 : commonLength(tree, committed);
}

/** What a boot replays, or a role that ends leaves behind, may be less than what was there; more of it is not known to be committed. */
function keepOnly(ghost: Ghost, committed: Chain, server: number, states: ProcessStates<ZabProcess>): void {
  const had = ghost.has[server] ?? 0;
  if (had > 0) setCount(ghost, server, Math.min(had, commonWith(committed, server, states)));
}

/** What was logged twice may go once: only what lies after the last record that is left is gone. */
function cut(
  ghost: Ghost,
  committed: Chain,
  server: number,
  row: number,
  { removed }: Extract<ZabObservation, { readonly kind: 'truncated' }>,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const last = asServer(states.stateOf(server))?.log.last()?.record.zxid ?? 0;
  for (const zxid of removed) {
    const index = linksUpTo(committed, zxid) - 1;
    const link = committed.at(index);
    if (zxid <= last || link?.record.zxid !== zxid) continue;
    const commit = ghost.commits.at(countUpTo(ghost.commits, zxid, zxidOfCommit) - 1);
    const isOwn = commit?.zxid === zxid && commit.voters.includes(server);
    if (isOwn || index < (ghost.has[server] ?? 0))
      return { rows: [link.row, row], values: { server, mode: 'TRUNC', zxid } };
  }
  return removed.length > 0 ? HELD : null;
}
