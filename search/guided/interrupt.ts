/**
 * A request is disturbed while it is under way: a server lags before it, or a fault follows one of its steps, or the fewest servers that
 * can are left to finish it. So is a leader's proposal of a new epoch. Both take a few milliseconds, so random faults hardly ever hit them.
 */
import { pendingOf } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { establishedLeader, serverAt } from '../../scenarios/run/serverFacts.ts';
import type { AuthoredAction } from '../../scenarios/story/authored/authoredStep.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { bareQuorum } from './bareQuorum.ts';
import { type Branch, drawQuietUs, QUIET_US } from './branch.ts';
import { drawChange } from './drawChange.ts';
import { type Freedom, holding, OF_REJOINING, passing } from './freedom.ts';
import { drawClient, drawWrite, writeThrough } from './requests.ts';
import { standingOf } from './standing.ts';

interface Scene {
  readonly freedom: Freedom;
  readonly branch: Branch;
  readonly choices: RandomChoices;
  readonly leader: ProcessId;
}

/** After how many things of note a fault follows. A request has about a dozen. */
const STEPS = [0, 0, 1, 2, 3, 5, 8, 12];

/** @returns Whether the branch has ended with a recovery. */
export function interrupt(freedom: Freedom, branch: Branch, choices: RandomChoices): boolean {
  const { root, run } = branch;
  if (establishedLeader(run.world.states()) === null) {
    branch.act(() => freedom.fault(branch, { settle: root.cast.servers }, 0));
    branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
  }
  const leader = establishedLeader(run.world.states());
  if (leader === null || root.clients.length === 0) return false;
  const scene = { freedom, branch, choices, leader };
  if (choices.chance(8)) {
    leavePromiseAlone(scene);
    return true;
  }
  const lags = root.cast.servers.length > 1 && choices.chance(45);
  if (lags) letLag(scene);
  if (!propose(scene)) return false;
  for (let left = choices.pick([0, 0, 0, 0, 1, 2]); left > 0; left--)
    branch.act(() => [drawWrite(branch, choices) ?? []].flat());
  if (choices.chance(lags ? 25 : 45)) {
    leaveToFewest(scene);
    return true;
  }
  for (let left = choices.pick(lags ? [0, 1, 1] : [1, 1, 2]); left > 0; left--) {
    branch.play({ quietUs: QUIET_US.brief, count: choices.pick(STEPS) });
    branch.act(() => faults(scene, drawFault(scene)));
  }
  branch.play({ quietUs: drawQuietUs(branch, choices), awaitsOwed: choices.chance(70) });
  // A restart shows what has reached the disks.
  if (choices.chance(35)) {
    const { servers: ids } = root.cast;
    branch.act(() => faults(scene, { restart: choices.chance(50) ? ids : choices.pick(ids) }));
    branch.play({ quietUs: QUIET_US.brief, count: choices.pick([8, 16, 40]) });
  }
  return false;
}

const faults = ({ freedom, branch }: Scene, action: AuthoredAction): readonly AuthoredAction[] =>
  freedom.fault(branch, action, 2 * branch.root.timeoutUs);

/** This server, and perhaps some more, are cut off from the rest. */
function apart({ branch, choices }: Scene, id: ProcessId): AuthoredAction {
  const { servers: ids } = branch.root.cast;
  const side = [id, ...choices.some(choices.shuffled(others(ids, [id])).slice(1), 30)].toSorted(
    (a, b) => a - b,
  );
  return side.length < ids.length ? { partition: [side, others(ids, side)] } : { restart: id };
}

/** A server is in the middle of joining, gets its packets late, has a slow disk, or is cut off. */
function letLag(scene: Scene): void {
  const { freedom, branch, choices, leader } = scene;
  const id = choices.pick(others(branch.root.cast.servers, [leader]));
  const us = choices.pick([60_000, 150_000]);
  const joins = (): void => {
    branch.act(() => [
      ...holding(freedom, branch, [leader, id], us, choices.pick(OF_REJOINING)),
      ...faults(scene, { restart: id }),
    ]);
    branch.play({ quietUs: 10_000 });
  };
  const slowDisk = choices.chance(70) ? id : leader;
  choices.pick([
    joins,
    joins,
    () => branch.act(() => holding(freedom, branch, [leader, id], us)),
    () => branch.act(() => passing(freedom, branch, { slowDisk, latency: '50ms' }, us)),
    () => branch.act(() => faults(scene, apart(scene, choices.chance(60) ? leader : id))),
  ])();
  branch.actor = id;
}

/** Asks for a change of members where one may be added, and otherwise for a write. @returns Whether the leader has proposed it. */
function propose({ freedom, branch, choices, leader: through }: Scene): boolean {
  const by = drawClient(branch, choices);
  const leader = () => serverAt(branch.run.world.states(), through);
  const lastProposed = (): number => standingOf(branch.run.world.states(), through).proposed;
  const before = lastProposed();
  let isProposed = (): boolean => lastProposed() > before;
  branch.act(() => {
    const drawn = choices.chance(90) ? drawChange(branch, { through, by }, choices) : null;
    const change = drawn === null ? [] : freedom.fault(branch, drawn, 0);
    if (change.length === 0) return [writeThrough(branch, through, by)];
    isProposed = () => {
      const server = leader();
      return server !== null && pendingOf(server) !== null;
    };
    return change;
  });
  branch.play({ quietUs: QUIET_US.brief, until: () => isProposed() });
  return !branch.isOver && isProposed();
}

function drawFault(scene: Scene): AuthoredAction {
  const { branch, choices, leader } = scene;
  const { active, pending } = standingOf(branch.run.world.states(), leader);
  const voters = [active, pending].flatMap((quorum) => quorum?.voters ?? []);
  const id =
    branch.actor !== null && choices.chance(40)
      ? branch.actor
      : choices.pick([leader, ...voters.filter((one) => branch.root.cast.servers.includes(one))]);
  return choices.pick<AuthoredAction>([
    { kill: id },
    { kill: id },
    { restart: id },
    { restart: leader },
    { powerOff: id, unsynced: 'lost' },
    apart(scene, id),
    apart(scene, leader),
    { failDisk: id, operations: ['write'], failures: 1 },
  ]);
}

/** The leader goes, and the next election needs each server that is left. Those that do not vote yet are the last to be left out. */
function leaveToFewest(scene: Scene): void {
  const { branch, choices, leader } = scene;
  const { servers: ids } = branch.root.cast;
  const voters = standingOf(branch.run.world.states(), leader).active?.voters ?? [];
  branch.play({ quietUs: QUIET_US.brief, count: choices.pick(STEPS) });
  const left = bareQuorum(branch, ids, choices, (id) => Number(voters.includes(id)));
  leaveTo(
    scene,
    left,
    left.filter((id) => id === leader || choices.chance(30)),
  );
  branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
}

/** Elections end as soon as one server has promised a new epoch. The others then elect without it, and it returns. */
function leavePromiseAlone(scene: Scene): void {
  const { branch, choices } = scene;
  const { servers: ids } = branch.root.cast;
  const promiseOf = (id: ProcessId): number => standingOf(branch.run.world.states(), id).acceptedEpoch;
  const left = bareQuorum(branch, ids, choices);
  for (let elections = choices.between(1, 3); elections > 0; elections--) {
    const before = Math.max(...ids.map(promiseOf));
    leaveTo(scene, left, left);
    branch.play({ quietUs: QUIET_US.election, until: () => left.some((id) => promiseOf(id) > before) });
  }
  const rest = bareQuorum(branch, ids, choices, promiseOf);
  leaveTo(scene, rest, rest);
  branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
  leaveTo(scene, ids, []);
  branch.play({ quietUs: QUIET_US.election, awaitsOwed: true });
}

/** Some of the servers that are left start again. The others are kept away. */
function leaveTo(scene: Scene, left: readonly ProcessId[], restart: readonly ProcessId[]): void {
  const away = others(scene.branch.root.cast.servers, left);
  scene.branch.act(() => {
    const settle = faults(scene, { settle: left });
    return [
      ...(restart.length > 0 ? faults(scene, { restart }) : []),
      ...(settle.length > 0 || away.length === 0 ? settle : faults(scene, { kill: away })),
    ];
  });
}
