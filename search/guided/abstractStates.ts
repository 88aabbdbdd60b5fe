/**
 * The abstract states of an ensemble: numbers that are equal for moments that differ only in ids, times and counts. They describe the
 * protocol, and no bug. With some thousand of them, each is continued several times in one search.
 */
import { containsQuorum, type ZabObservation } from '../../model/index.ts';
import type { QuorumSystem } from '../../model/configuration/quorum.ts';
import type { ProcessId, SeenObservation } from '../../sim/index.ts';
import { serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { hasQuorums, MODE, type Standing, standingOf, votes } from './standing.ts';
import { mapped } from '../../sim/data/mapped.ts';

/**
 * - `server`: what lasts in the server that has acted, compared with the others
 * - `pair`: how it stands to another server
 * - `rule`: what it has just decided, and why (`decisions.ts`)
 * - `needed`: how a server stands without which it would have no quorum
 * - `quorums`: how many servers trust a configuration whose quorum need not meet one of the newest
 * - `rivals`: the same, once these servers are a quorum by themselves
 * - `copies`: whether the servers that lack an applied transaction could elect a leader
 * - `steady`: how many vote, observe and are down while all that run serve one leader
 */
export const families = [
  'server',
  'pair',
  'rule',
  'needed',
  'quorums',
  'rivals',
  'copies',
  'steady',
] as const;
export type Family = (typeof families)[number];

/** After these, the state of a server is looked at. Votes and single messages are too many. */
const NOTEWORTHY: ReadonlySet<string> = new Set<
  ZabObservation['kind'] | 'start' | 'kill' | 'powerOff' | 'exit'
>([
  'start',
  'kill',
  'powerOff',
  'exit',
  'diskLoaded',
  'stateChanged',
  'finalizeWaitStarted',
  'leaderStarts',
  'learnerRegistered',
  'epochProposed',
  'ackEpochSent',
  'epochRefused',
  'ackEpochReceived',
  'learnerAhead',
  'epochEstablished',
  'syncDecided',
  'syncReceived',
  'truncated',
  'databaseReplaced',
  'newLeaderAckSent',
  'newLeaderAckReceived',
  'leaderEstablished',
  'learnerReady',
  'proposed',
  'logSynced',
  'committed',
  'snapshotTaken',
  'steppedDown',
  'leaderLost',
  'learnerDropped',
  'configurationSeen',
  'configurationActivated',
  'configurationWritten',
  'handedOver',
]);

export const noteworthyIn = (
  seen: readonly SeenObservation[],
  ids: readonly ProcessId[],
): SeenObservation | undefined =>
  seen.find(({ kind, process }) => NOTEWORTHY.has(kind) && ids.includes(process));

const compared = (a: number, b: number): number => (a < b ? 0 : a > b ? 2 : 1);

/** @returns One number for flags and for numbers that are less than 8. Tuned: a flag takes one bit, since a map finds a small integer faster. */
export function packed(...parts: readonly (number | boolean)[]): number {
  let key = 0;
  for (let index = 0; index < parts.length; index++) {
    const part = parts[index];
    key = typeof part === 'number' ? key * 8 + part : key * 2 + (part === true ? 1 : 0);
  }
  return key;
}

/** Calls `reach` with each abstract state that the ensemble is in after an observation. */
export function abstractStates(
  { process }: SeenObservation,
  ids: readonly ProcessId[],
  states: ZabStates,
  reach: (family: Family, key: number) => void,
): void {
  const all = mapped(ids, (id) => standingOf(states, id));
  const own = all[ids.indexOf(process)] as Standing;
  let acceptedEpoch = 0;
  let currentEpoch = 0;
  let version = 0;
  let logged = 0;
  for (const one of all) {
    acceptedEpoch = Math.max(acceptedEpoch, one.acceptedEpoch);
    currentEpoch = Math.max(currentEpoch, one.currentEpoch);
    version = Math.max(version, one.version);
    logged = Math.max(logged, one.logged);
  }
  const near = ids.filter(
    (id) => states.stateOf(id) !== null && (id === process || states.isLinked(process, id)),
  );
  const reaches = (quorum: QuorumSystem | null): boolean => quorum !== null && containsQuorum(quorum, near);
  const isPending = own.pending !== null;
  reach(
    'server',
    packed(
      own.mode < MODE.elected ? own.mode : own.mode < MODE.joining ? MODE.leading : MODE.serving,
      own.isObserving,
      isPending,
      own.isPendingStored,
      own.isAheadOfFiles,
      votes(own, own.active),
      votes(own, own.pending),
      own.acceptedEpoch > own.currentEpoch,
      aloneAhead(own, all),
      own.acceptedEpoch < acceptedEpoch,
      own.currentEpoch < currentEpoch,
      own.version < version,
      own.logged < logged,
      reaches(own.active),
      reaches(own.pending),
    ),
  );
  // A learner passes through too many states while it joins.
  for (const other of all)
    if (other !== own && own.mode !== MODE.joining && other.mode !== MODE.joining)
      reach('pair', pairOf(own, other));
  if (own.mode !== MODE.down && own.mode < MODE.joining && hasQuorums(own, near))
    for (const other of all)
      if (other !== own && near.includes(other.id) && !hasQuorums(own, others(near, [other.id])))
        reach('needed', neededBy(own, other));
  const steady = steadyOf(all, near);
  if (steady !== null)
    reach('steady', packed(steady, serverAt(states, process)?.config.reconfigEnabled === true));
  const quorums = quorumsOf(all);
  if (quorums !== null) reach(quorums.areRivals ? 'rivals' : 'quorums', quorums.key);
  const copies = copiesOf(all);
  if (copies !== null) reach('copies', copies);
}

/** By how many epochs its promise exceeds that of each other server: none, one, or more. */
const aloneAhead = (own: Standing, all: readonly Standing[]): number =>
  all.reduce(
    (by, one) => (one === own ? by : Math.max(0, Math.min(by, own.acceptedEpoch - one.acceptedEpoch))),
    2,
  );

function steadyOf(all: readonly Standing[], near: readonly ProcessId[]): number | null {
  const leader = all.find(({ mode }) => mode === MODE.leading);
  const serves = (one: Standing): boolean =>
    (one === leader || one.mode === MODE.serving) && one.pending === null && near.includes(one.id);
  if (leader === undefined || !all.every((one) => one.mode === MODE.down || serves(one))) return null;
  const count = (fits: (one: Standing) => boolean): number => Math.min(7, all.filter(fits).length);
  return packed(
    count(() => true),
    count((one) => votes(one, leader.active)),
    count(({ isObserving }) => isObserving),
    count(({ mode }) => mode === MODE.down),
    count((one) => one.mode === MODE.down && votes(one, leader.active)),
  );
}

const pairOf = (one: Standing, other: Standing): number =>
  packed(
    one.mode,
    other.mode,
    one.pending !== null,
    other.pending !== null,
    compared(one.acceptedEpoch, other.acceptedEpoch),
    compared(one.currentEpoch, other.currentEpoch),
    compared(one.logged, other.logged),
    compared(one.version, other.version),
  );

const neededBy = (one: Standing, other: Standing): number =>
  packed(
    one.mode === MODE.looking,
    other.mode === MODE.looking,
    other.isObserving,
    one.mode === MODE.leading ? Math.min(2, Math.max(0, one.proposed - one.applied)) : 0,
    one.pending !== null,
    other.pending !== null,
    votes(other, one.active),
    votes(other, one.pending),
    votes(other, other.active),
    compared(one.logged, other.logged),
    compared(one.version, other.version),
  );

/** None, one, or more. */
function few(some: readonly Standing[], fits: (one: Standing) => boolean): number {
  let count = 0;
  for (const one of some) if (count < 2 && fits(one)) count++;
  return count;
}

const holdQuorum = (some: readonly Standing[]): boolean =>
  some.some(
    ({ active }) =>
      active !== null &&
      containsQuorum(
        active,
        some.filter((one) => votes(one, active)).map(({ id }) => id),
      ),
  );

function quorumsOf(all: readonly Standing[]): { readonly key: number; readonly areRivals: boolean } | null {
  const { active: newest } = all.reduce((a, b) =>
    b.active !== null && (a.active === null || (b.version - a.version || b.currentEpoch - a.currentEpoch) > 0)
      ? b
      : a,
  );
  const apart = all.filter((one) => votes(one, one.active) && needNotMeet(one.active, newest));
  if (apart.length === 0) return null;
  const key = packed(
    few(apart, ({ pending }) => pending === null),
    few(apart, ({ pending, isPendingStored }) => pending !== null && isPendingStored),
    few(apart, ({ pending, isPendingStored }) => pending !== null && !isPendingStored),
    few(apart, ({ mode }) => mode === MODE.down),
    few(apart, ({ mode }) => mode > MODE.looking),
    few(all, ({ mode }) => mode === MODE.leading),
  );
  return { key, areRivals: holdQuorum(apart.filter(({ pending }) => pending === null)) };
}

/** More servers in both are not tried. */
const SHARED_MAX = 10;

const meetings = new WeakMap<QuorumSystem, WeakMap<QuorumSystem, boolean>>();

/** @returns Whether a quorum of the one and a quorum of the other can have no server in common. */
export function needNotMeet(one: QuorumSystem | null, other: QuorumSystem | null): boolean {
  if (one === null || other === null || one === other) return false;
  const ofOne = meetings.get(one) ?? new WeakMap<QuorumSystem, boolean>();
  const known = ofOne.get(other);
  if (known !== undefined) return known;
  const shared = one.voters.filter((id) => other.voters.includes(id));
  const side = ({ voters }: QuorumSystem, bits: number): readonly number[] =>
    voters.filter((id) => !shared.includes(id) || ((bits >> shared.indexOf(id)) & 1) === 1);
  let isApart = false;
  for (let bits = 0; !isApart && shared.length <= SHARED_MAX && bits < 1 << shared.length; bits++)
    isApart = containsQuorum(one, side(one, bits)) && containsQuorum(other, side(other, ~bits));
  meetings.set(one, ofOne.set(other, isApart));
  return isApart;
}

function copiesOf(all: readonly Standing[]): number | null {
  let applied = 0;
  for (const one of all)
    if (one.mode === MODE.leading || one.mode === MODE.serving) applied = Math.max(applied, one.applied);
  if (applied === 0) return null;
  const voters = all.filter((one) => one.active === null || votes(one, one.active));
  const lacking = voters.filter(({ logged }) => logged < applied);
  if (lacking.length === 0) return null;
  const holding = voters.filter(({ logged }) => logged >= applied);
  const epoch = Math.max(0, ...holding.map(({ currentEpoch }) => currentEpoch));
  return packed(
    holdQuorum(lacking),
    few(holding, () => true),
    few(holding, ({ mode }) => mode === MODE.down),
    few(lacking, ({ currentEpoch }) => currentEpoch >= epoch),
    few(lacking, ({ mode }) => mode === MODE.joining),
    few(lacking, ({ mode }) => mode === MODE.looking || mode === MODE.elected),
  );
}
