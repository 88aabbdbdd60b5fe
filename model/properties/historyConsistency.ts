import { type Finding, HELD, type ProcessStates } from '../../sim/index.ts';
import type { StoredRecord } from '../server/database/database.ts';
import { firstBeyond, newestSnapshot } from './reference/standing.ts';
import type { LogRecord } from '../server/database/record.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import {
  areComparable,
  type Chain,
  emptyChain,
  firstDifference,
  forgetLinks,
  indexInChain,
  isOutOfReach,
  isSameRecord,
  keptFrom,
  linked,
  linksUpTo,
  rebased,
} from './chain.ts';
import { type ByProcess, setFor } from './byProcess.ts';
import { check, type PropertyRecord } from './record.ts';
import { synchronizationGuards } from './guards/synchronization.ts';

/** The history of one leader's epoch: what it had when it proposed the epoch, then what it proposed. A list, the newest first. */
interface EpochHistory {
  readonly leader: number;
  readonly epoch: number;
  readonly chain: Chain;
  readonly older: EpochHistory | undefined;
  /** The chain is that of the epoch before. */
  readonly isUnknown?: true;
}

/** The epoch that a server works in, and how much of its history the server has logged. */
interface Place {
  readonly leader: number;
  readonly epoch: number;
  readonly logged: number;
}

interface Ghost {
  newest: EpochHistory | undefined;
  readonly places: ByProcess<Place>;
}

/**
 * The leader's own history is the longest, so it is what the others are compared with: what they have in memory when they accept NEWLEADER, what
 * their logs have beyond that, and what they append from then on. It notices what is wrong before any client can.
 *
 * Source: `processConsistency` of the specifications of ZooKeeper's recovery (invariant I-10); ZOOKEEPER-2845 and 4712 break it.
 */
export const historyConsistency = {
  name: 'history consistency',
  mood: 'always',
  sentence:
    'If two servers have accepted the leader of the same epoch, the log of one is a prefix of the log of the other. The leader sends each learner what it lacks.',
  protects: 'synchronisation',
  harm: 'disagree',
  damage: (p) => {
    const isLog = p.values['where'] === 'log';
    if (!p.has('zxid')) return 'Server {server} has another history than its leader, {leader}';
    if (p.values['server'] === p.values['leader'])
      return 'Leader {server} has {entry} in its log, but not in the history that it sends';
    return `Server {server} has {entry} in its ${isLog ? 'log' : 'tree'} at a position where the history of its leader, {leader}, ${p.has('expected') ? 'has {expected:zxid}' : 'does not have it'}`;
  },
  guards: synchronizationGuards,
  check: check<Ghost>({
    watches: [
      'epochProposed',
      'proposed',
      'newLeaderAckSent',
      'appended',
      'stateChanged',
      'start',
      'exit',
      'kill',
      'powerOff',
    ],
    init: () => ({ newest: undefined, places: [] }),
    copy: ({ newest, places }) => ({ newest, places: places.slice() }),
    forget(ghost, zxid) {
      // The next epoch is made of the newest, so that cannot be one that failed long ago.
      while (ghost.newest !== undefined && !holds(ghost.newest.chain, zxid))
        ghost.newest = ghost.newest.older;
      for (let one = ghost.newest; one !== undefined; one = one.older) forgetLinks(one.chain, zxid);
    },
    observe(ghost, { kind, process, row, data }, states) {
      const observation = data as ZabObservation;
      switch (observation.kind) {
        case 'epochProposed':
          beginEpoch(ghost, process, observation.epoch, row, states);
          return accept(ghost, process, process, observation.epoch, row, states);
        case 'newLeaderAckSent':
          return accept(ghost, process, observation.leader, observation.epoch, row, states);
        case 'proposed':
          extend(ghost, process, observation, row);
          return null;
        case 'appended':
          return append(ghost, process, observation.record, row);
        default:
          if (kind !== 'appended' && ghost.places[process] !== undefined)
            setFor(ghost.places, process, undefined);
          return null;
      }
    },
  }),
} as const satisfies PropertyRecord;

const holds = (chain: Chain, zxid: number): boolean =>
  chain.at(linksUpTo(chain, zxid) - 1)?.record.zxid === zxid;

function beginEpoch(
  ghost: Ghost,
  leader: number,
  epoch: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): void {
  const tree = asServer(states.stateOf(leader))?.database.tree;
  if (tree === undefined) return;
  const before = ghost.newest?.chain ?? emptyChain();
  const overlaps = !isOutOfReach(tree, before) && keptFrom(tree, before) <= before.length;
  const chain = overlaps ? rebased(before, tree, row) : before;
  // No chain can be made for a leader that has lost more than the checks remember. The properties of loss judge that leader.
  const isKnown = overlaps && (keptFrom(tree, chain) === 0 || areComparable(tree, chain));
  ghost.newest = { leader, epoch, chain, older: ghost.newest, ...(!isKnown && { isUnknown: true }) };
}

function historyOf(ghost: Ghost, leader: number, epoch: number): EpochHistory | undefined {
  let history = ghost.newest;
  while (history !== undefined && (history.leader !== leader || history.epoch !== epoch))
    history = history.older;
  return history?.isUnknown === true ? undefined : history;
}

function extend(
  ghost: Ghost,
  leader: number,
  { record, epoch }: Extract<ZabObservation, { readonly kind: 'proposed' }>,
  row: number,
): void {
  const history = historyOf(ghost, leader, epoch);
  if (history === undefined) return;
  const longer = { leader, epoch, chain: linked(history.chain, record, row), older: history.older };
  ghost.newest = replaced(ghost.newest, history, longer);
}

/** The one that grows is the newest, or near it. */
function replaced(newest: EpochHistory | undefined, one: EpochHistory, other: EpochHistory): EpochHistory {
  if (newest === undefined || newest === one) return other;
  return { ...newest, older: replaced(newest.older, one, other) };
}

/** Its memory is a beginning of the leader's history, and what its log has beyond that continues there. */
function accept(
  ghost: Ghost,
  server: number,
  leader: number,
  epoch: number,
  row: number,
  states: ProcessStates<ZabProcess>,
): Finding | null {
  const history = historyOf(ghost, leader, epoch);
  const state = asServer(states.stateOf(server));
  if (history === undefined || state === null) return null;
  const { tree } = state.database;
  const { chain } = history;
  if (tree.history.length > chain.length || !areComparable(tree, chain)) {
    const index = firstDifference(tree, chain);
    const found = { zxid: tree.history.at(index)?.zxid, expected: chain.at(index)?.record.zxid };
    return { rows: [row], values: { server, leader, epoch, where: 'memory', ...found } };
  }
  let logged = tree.history.length;
  for (const record of loggedBeyond(state)) {
    const known = chain.at(logged);
    if (logged >= chain.start && (known === undefined || !isSameRecord(known.record, record)))
      return {
        rows: [row],
        values: { server, leader, epoch, where: 'log', zxid: record.zxid, expected: known?.record.zxid },
      };
    logged++;
  }
  setFor(ghost.places, server, { leader, epoch, logged });
  return server !== leader && logged > 0 ? HELD : null;
}

/**
 * @returns The records of the log that memory has not got, oldest first; a restart would replay them. What lies before a snapshot counts no more,
 * and what was logged twice (as some releases do) counts once. What is appended and not yet written is on its way.
 */
function loggedBeyond({ log, database, snapshots, syncProcessor }: Readonly<Server>): readonly LogRecord[] {
  const known = Math.max(database.tree.history.last()?.zxid ?? 0, newestSnapshot(snapshots)?.zxid ?? 0);
  const records: LogRecord[] = [];
  let last = known;
  const add = ({ record }: { readonly record: LogRecord }): void => {
    if (record.zxid > last) records.push(record);
    last = Math.max(last, record.zxid);
  };
  for (let index = firstBeyond(log, known); index < log.length; index++) add(log.at(index) as StoredRecord);
  for (const appended of syncProcessor.batch) add(appended);
  return records;
}

function append(ghost: Ghost, server: number, record: LogRecord, row: number): Finding | null {
  const place = ghost.places[server];
  if (place === undefined) return null;
  const { leader, epoch, logged } = place;
  const chain = historyOf(ghost, leader, epoch)?.chain;
  const known = chain?.at(logged);
  if (chain === undefined) return null;
  if (logged < chain.start || (known !== undefined && isSameRecord(known.record, record))) {
    setFor(ghost.places, server, { leader, epoch, logged: logged + 1 });
    return server === leader ? null : HELD;
  }
  const index = indexInChain(chain, record);
  if (index >= 0 && index < logged) return null; // Logged again, as some releases do.
  const expected = known?.record.zxid;
  return { rows: [row], values: { server, leader, epoch, where: 'log', zxid: record.zxid, expected } };
}
