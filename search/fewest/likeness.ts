/** Which servers and which states look alike, so that a fault is tried at only one of them. */
import type { Disk, ProcessId } from '../../sim/index.ts';
import type { QuorumSystem } from '../../model/configuration/quorum.ts';
import { packed } from '../guided/abstractStates.ts';
import type { Branch } from '../guided/branch.ts';
import { hasQuorums, lastOn, type Standing, standingOf, votes } from '../guided/standing.ts';
import { counterOf, epochOf, type ZabStored, type Zxid } from '../../model/index.ts';
import { answersIn } from '../../scenarios/run/harm/lostWrite.ts';
import { isInSnapshot } from '../../model/properties/committedOnDisks.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Frame } from '../added/frame.ts';
import { actionIn } from '../../scenarios/story/parts.ts';

export interface Look {
  readonly all: readonly Standing[];
  /** For each server, all that tells it from the others, except its id. */
  readonly marks: readonly string[];
  /** In how many ways the servers disagree on the members, with each other or with their own files. */
  readonly disagreement: number;
  /** 1: a server counts as having an answered write that its disk lacks. 2: that disk has later ones. */
  readonly gap: number;
  /** A voter has not got the last answered write. */
  readonly isOneBehind: boolean;
}

const WRITES_MAX = 4;

/** Tuned: a search looks at thousands of states, which share their configurations. */
const votersTexts = new WeakMap<QuorumSystem, string>();

function votersIn(quorum: QuorumSystem | null): string {
  if (quorum === null) return '';
  if (!votersTexts.has(quorum)) votersTexts.set(quorum, quorum.voters.join(' '));
  return votersTexts.get(quorum) ?? '';
}

function hasLogged(disk: Disk<unknown>, zxid: Zxid): boolean {
  const { log } = (disk as Disk<ZabStored>).durable;
  for (let index = log.length - 1; index >= 0; index--) {
    const one = log.at(index);
    if (typeof one === 'object' && one.type === 'stored' && one.record.zxid === zxid) return true;
  }
  return false;
}

const lacks = (disk: Disk<unknown>, zxid: Zxid): boolean =>
  !hasLogged(disk, zxid) && !isInSnapshot(disk, zxid);

/**
 * An orphan is a write that only one server has logged. Recovery must commit it or remove it.
 *
 * @returns How firmly a server holds one, by what a power failure keeps and by what a crash keeps. 0: none does. 1: in its log. 2: in its
 * tree, too. 3: in a snapshot.
 */
export function orphanDepths({ run }: Branch, { all }: Look): readonly number[] {
  const states = run.world.states();
  return (['durable', 'contents'] as const).map((kept) => {
    const diskOf = (id: ProcessId): Disk<unknown> => ({
      ...states.diskOf(id),
      durable: states.diskOf(id)[kept],
    });
    const depths = all.map(({ id, applied }) => {
      const disk = diskOf(id);
      const last = (disk as Disk<ZabStored>).durable.log.last();
      if (typeof last !== 'object' || last.type !== 'stored' || last.record.txn.type !== 'set') return 0;
      const { zxid } = last.record;
      if (all.some((other) => other.id !== id && hasLogged(diskOf(other.id), zxid))) return 0;
      return applied !== zxid && applied !== 0 ? 1 : isInSnapshot(disk, zxid) ? 3 : 2;
    });
    return Math.max(...depths);
  });
}

/** Servers have the same number if they have the same settings, and the same steps name them. */
export function rolesIn({ story }: Frame): ReadonlyMap<ProcessId, number> {
  const { servers } = resolveScenario(story).run.ensemble;
  const named = story.steps.map((step) => JSON.stringify(actionIn(step)).split(/\W+/).map(Number));
  const roles = servers.map(({ id, ...rest }) =>
    JSON.stringify([rest, named.map((ids) => ids.includes(id))]),
  );
  return new Map(servers.map(({ id }, at) => [id, roles.indexOf(roles[at] ?? '')]));
}

/** @param besides - What the story and the added faults do to a server. */
export function lookAt({ root, run }: Branch, besides: (id: ProcessId) => string): Look {
  const states = run.world.states();
  const all = root.cast.servers.map((id) => standingOf(states, id));
  const stored = ({ id }: Standing): number => lastOn(states.diskOf(id).durable);
  const answers = answersIn(run);
  const answered = answers.toArray(Math.max(0, answers.length - WRITES_MAX)).map(({ write }) => write.zxid);
  // In a sound run, a slow disk may lack the last writes, but none in between.
  const vouchedFor = (server: Standing): number => (run.breachCount === 0 ? stored(server) : server.logged);
  const unstored = all.filter((server) =>
    answered.some((zxid) => zxid <= vouchedFor(server) && lacks(states.diskOf(server.id), zxid)),
  );
  const marks = all.map((one) => {
    const onDisk = stored(one);
    const facts = packed(
      one.mode,
      votes(one, one.active),
      one.isPendingStored,
      one.isAheadOfFiles,
      one.acceptedEpoch > one.currentEpoch,
      unstored.includes(one),
      onDisk < one.logged && counterOf(one.logged) > 0,
      // A server does not notice a gap before the first transaction of an epoch.
      epochOf(onDisk) < one.currentEpoch,
      all.some(({ logged }) => logged > one.logged),
      all.some(({ currentEpoch }) => currentEpoch > one.currentEpoch),
    );
    return `${besides(one.id)},${facts},${votersIn(one.active)},${votersIn(one.pending)}`;
  });
  const lastAnswered = answers.last()?.write.zxid ?? 0;
  const newest = Math.max(...all.map(({ version }) => version));
  const ways = [
    all.some(({ pending }) => pending !== null),
    // One server has activated a change that no other has heard of as committed.
    all.some(({ pending }) => pending !== null) &&
      all.filter(({ version }) => version === newest).length === 1,
    new Set(all.flatMap(({ version, active }) => (version > 0 ? [votersIn(active)] : []))).size > 1,
    all.some(({ pending, isPendingStored }) => pending !== null && !isPendingStored),
  ];
  return {
    all,
    marks,
    isOneBehind: all.some((one) => votes(one, one.active) && one.logged < lastAnswered),
    gap: Math.max(0, ...unstored.map((one) => (stored(one) < one.logged ? 1 : 2))),
    disagreement: ways.filter(Boolean).length,
  };
}

/** Whether these servers and the others are each a quorum, by the active members of one of them. */
export const hasTwoQuorums = ({ all }: Look, side: readonly ProcessId[]): boolean =>
  [true, false].every((isIn) => {
    const own = all.filter(({ id }) => side.includes(id) === isIn);
    const ids = own.map(({ id }) => id);
    return own.some((one) => hasQuorums({ ...one, pending: null }, ids));
  });
