/**
 * A sentence states the fields of its own trace entry. Each further clause is a remark, and is printed only if its predicate holds.
 * The predicates here are tested at the end of the event of their entry.
 */
import { containsQuorum, type QuorumSystem } from '../../../model/configuration/quorum.ts';
import {
  type Server,
  type Tree,
  type ZabObservation,
  type ZabStored,
  type Zxid,
} from '../../../model/index.ts';
import { wouldCommit } from '../../../model/protocol/leading/commit.ts';
import { pendingOf } from '../../../model/server/roles/reconfigState.ts';
import type { DiskContents, ProcessId, SharedLog } from '../../../sim/index.ts';
import type { Observation, RemarksOf, RemarksOfThePast } from '../../text/narration/words.ts';
import { epochsOf, lastLogged, serverAt, type ZabStates } from '../serverFacts.ts';

type History = Tree['history'];
/** A server without its bugs: no remark may depend on which of them are on. */
type Self = Omit<Readonly<Server>, 'config'> & { readonly config: Omit<Server['config'], 'variants'> };
type Predicate<Seen> = (seen: Seen, self: Self, world: ZabStates) => boolean;

const isOnOwnDisk: Predicate<{ readonly zxid: Zxid }> = ({ zxid }, { id }, world) =>
  isDurable(world, id, zxid);

const predicates: {
  readonly [Kind in keyof RemarksOf]: Record<
    Exclude<RemarksOf[Kind], RemarksOfThePast>,
    Predicate<Observation<Kind>>
  >;
} = {
  roundAdopted: { keepsCandidate: (_seen, { id, proposal }) => proposal?.leader === id },
  ackEpochSent: {
    stored: ({ epoch }, { id }, world) => Number(world.diskOf(id).durable.cells['acceptedEpoch']) >= epoch,
  },
  ackEpochReceived: {
    notNewer({ learner }, { role }, world) {
      if (role.kind !== 'leading') return false;
      const [{ current }, { currentEpoch, zxid }] = [epochsOf(world, learner), role.stateSummary];
      return current < currentEpoch || (current === currentEpoch && lastLogged(world, learner) <= zxid);
    },
  },
  epochEstablished: {
    promised: ({ epoch, voters }, _self, world) =>
      voters.every((id) => epochsOf(world, id).accepted >= epoch),
  },
  truncated: {
    leaderLacks({ removed }, { role }, world) {
      const history = 'leader' in role ? historyOf(world, role.leader) : undefined;
      return history !== undefined && !removed.some((zxid) => includes(history, zxid));
    },
  },
  leaderEstablished: {
    haveHistory: ({ voters, zxid }, { database, config }, world) =>
      containsQuorum(config.quorum, voters) &&
      voters.every((id) => hasHistory(world, id, database.tree.history, zxid)),
  },
  learnerReady: {
    upToDate({ leader }, { database }, world) {
      const [own, its] = [database.tree.history, historyOf(world, leader)];
      return own.length === its?.length && agreeUpTo(own, its, own.length);
    },
  },
  logSynced: { onDisk: isOnOwnDisk },
  ackSent: {
    onDisk: isOnOwnDisk,
    notSynced: ({ zxid }, { config, log }) => !config.forceSync && includes(log, zxid),
  },
  committed: {
    onDisk: ({ zxid, voters }, _self, world) => voters.every((id) => isDurable(world, id, zxid)),
    notSynced: ({ zxid, voters }, { config }, world) =>
      !config.forceSync && voters.every((id) => includes(logOf(world, id), zxid)),
    onNoOtherDisk: ({ zxid, voters }, _self, world) =>
      world.servers.filter((id) => mayBeDurable(world, id, zxid)).length < voters.length,
  },
  configurationSeen: {
    needsBoth: ({ active: { quorum: old }, pending }, self) =>
      self.role.kind === 'leading' &&
      pending !== null &&
      needs(self, old, pending.quorum) &&
      needs(self, pending.quorum, old),
  },
  configurationWritten: {
    onlyInMemory: ({ file }, self) => file === 'nextDeleted' && pendingOf(self) !== null,
  },
  sessionExpired: { leads: (_seen, { role }) => role.kind === 'leading' },
};

const byKind = new Map(
  Object.entries(predicates).map(([kind, all]) => [
    kind,
    Object.entries(all as Record<string, Predicate<unknown>>),
  ]),
);

/** @returns The names of the remarks on an observation that hold now. */
export function remarksOn(observation: unknown, process: ProcessId, world: ZabStates): string[] | undefined {
  const all = byKind.get((observation as ZabObservation).kind);
  const self = all === undefined ? null : serverAt(world, process);
  return self === null
    ? undefined
    : all?.flatMap(([name, holds]) => (holds(observation, self, world) ? name : []));
}

/** Whether a leader would not commit with as many of the other voters as can answer without a quorum of these. */
function needs(self: Self, quorum: QuorumSystem, other: QuorumSystem): boolean {
  const voters = [...new Set([...other.voters, ...quorum.voters])].sort(
    (a, b) => Number(quorum.voters.includes(a)) - Number(quorum.voters.includes(b)),
  );
  while (voters.length > 0 && containsQuorum(quorum, voters)) voters.pop();
  return !wouldCommit(self as Server, voters);
}

const historyOf = (world: ZabStates, id: ProcessId): History | undefined =>
  serverAt(world, id)?.database.tree.history;

const logOf = (world: ZabStates, id: ProcessId) =>
  serverAt(world, id)?.log ?? (world.diskOf(id).contents as DiskContents<ZabStored>).log;

function agreeUpTo(one: History, other: History, length: number): boolean {
  for (let at = Math.max(one.start, other.start); at < length; at++)
    if (one.at(at)?.hash !== other.at(at)?.hash) return false;
  return true;
}

/** Before 3.8.7 a follower may have stored the end of a history, and not applied it yet. */
function hasHistory(world: ZabStates, id: ProcessId, history: History, last: Zxid): boolean {
  const own = historyOf(world, id);
  if (history.length === 0) return true;
  if (own === undefined) return isDurable(world, id, last);
  if (!agreeUpTo(own, history, Math.min(own.length, history.length))) return false;
  const unapplied = history.toArray(Math.min(history.length, Math.max(own.length, history.start)));
  return unapplied.every(({ zxid }) => isDurable(world, id, zxid));
}

/** The log and the snapshots that a power failure would leave, or that the server reads now. */
function listsOf(
  world: ZabStates,
  id: ProcessId,
  view: 'durable' | 'contents',
): readonly SharedLog<unknown>[] {
  const { log, files } = world.diskOf(id)[view];
  return [log, ...Object.values(files).flatMap((file) => (file as { tree?: Tree }).tree?.history ?? [])];
}

const isDurable = (world: ZabStates, id: ProcessId, zxid: Zxid): boolean =>
  (['durable', 'contents'] as const).every((view) =>
    listsOf(world, id, view).some((list) => includes(list, zxid)),
  );

/** `includes` can miss a record in a log that is out of order. */
const mayBeDurable = (world: ZabStates, id: ProcessId, zxid: Zxid): boolean =>
  listsOf(world, id, 'durable').some((list) => zxidOf(list.last()) >= zxid);

function zxidOf(entry: unknown): Zxid {
  const { zxid, record } = (entry ?? {}) as { zxid?: Zxid; record?: { zxid: Zxid } };
  return record?.zxid ?? zxid ?? 0;
}

function includes(list: SharedLog<unknown>, zxid: Zxid): boolean {
  let [low, high] = [list.start, list.length - 1];
  for (let at = high; low <= high; at = (low + high) >> 1) {
    const found = zxidOf(list.at(at));
    if (found === zxid) return true;
    if (found < zxid) low = at + 1;
    else high = at - 1;
  }
  return false;
}
