/** The run that puts two clients around a fault, after the user's steps: one is cut off from the news, and the other makes some. */
import type { Account } from '../../scenarios/run/account/account.ts';
import { failureOf } from '../../scenarios/run/failure.ts';
import {
  type ClientGuarantee,
  clientGuarantees,
  propertyOfClients,
} from '../../scenarios/run/harm/ofClients.ts';
import { servingServers, writableLeader } from '../../scenarios/run/outages/service.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import type { AuthoredAction } from '../../scenarios/story/authored/authoredStep.ts';
import { duration } from '../../scenarios/text/format.ts';
import type { ProcessId } from '../../sim/index.ts';
import { endingIn } from '../added/faults.ts';
import type { Frame } from '../added/frame.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { Branch, type Point, startOf } from '../guided/branch.ts';
import { Counts, drawnOf, outcomeOfBranches } from '../guided/guidedRuns.ts';
import type { Outcome } from '../subject.ts';
import type { Example } from './counterexamples.ts';

interface Scene {
  readonly branch: Branch;
  readonly frame: Frame;
  readonly leader: ProcessId;
  readonly tickUs: number;
}

/** Adds its faults. @param us - How long they last. */
type Separation = (scene: Scene, us: number) => void;

const [OLD, NEW] = [0, 1];
/** The shortest and the longest session that a server grants by default. */
const SESSION_TICKS = { 'two-lock-holders': 2, 'stale-read': 20 } as const;
/** Whether the old leader answers a request before it notices its loss can depend on the order of its threads. */
const SEEDS = 4;
/** Beyond the time in which followers give up their leader. An old release may wait 5 s for a silent election port. */
const SPARE_US = [5_000_000, 15_000_000];
const STEP_US = 100_000;
/** For each server. With more, the servers are in a loop. */
const STRETCH_EVENTS = 1_000;

function addFault({ branch, frame }: Scene, action: AuthoredAction, us: number): void {
  branch.act(() => endingIn(frame, action, Math.ceil((branch.run.world.nowUs + 1) / 1_000), us / 1_000));
}

const pauseLeader: Separation = (scene, us) => addFault(scene, { pause: scene.leader }, us);

const isolateLeader: Separation = (scene, us) =>
  addFault(scene, { partition: [[scene.leader], others(scene.frame.ids, [scene.leader])] }, us);

/** A follower that starts again does not wait for the timeout of its leader. */
const isolateAndRestart: Separation = (scene, us) => {
  isolateLeader(scene, us);
  addFault(scene, { restart: others(scene.frame.ids, [scene.leader]) }, us);
};

const pauseHolder: Separation = ({ branch }, us) =>
  branch.act(() => [{ pauseClient: { by: clientOf(branch, OLD) }, for: duration(us) }]);

/** The fewest faults first. */
const SEPARATIONS: Readonly<Record<ClientGuarantee, readonly Separation[]>> = {
  'two-lock-holders': [pauseHolder, pauseLeader, isolateLeader, isolateAndRestart],
  'stale-read': [pauseLeader, isolateLeader, isolateAndRestart],
};

const clientOf = ({ root }: Branch, which: number): number => root.clients[which] ?? 1;

/** @param names - The guarantees to try. None is tried if no leader serves after the user's steps. */
export function playClients(
  frame: Frame,
  seed: string,
  account: Account,
  names: readonly ClientGuarantee[] = clientGuarantees,
): Outcome {
  const [counts, counterexamples] = [new Counts(), [] as Example[]];
  const roots = Array.from({ length: SEEDS }, (_, index) => afterOwnSteps(frame, `${seed}.${index}`));
  let [withClients, faultsMax] = [0, 0];
  for (const name of names)
    for (const { from, branch } of tries(name, frame, roots)) {
      counts.add(from, branch);
      // The limits of the search may have refused each of these faults.
      withClients += Number(branch.faults > from.faults);
      faultsMax = Math.max(faultsMax, branch.faults);
      const failure = failureOf(branch.run, propertyOfClients[name]);
      if (failure === null) continue;
      const broken = { name, faults: branch.faults, needsFailingDisk: false };
      counterexamples.push({ broken, failure, drawn: { ...drawnOf(branch, seed), isNotContinued: true } });
      break;
    }
  const tried = { singleFaults: 0, combinations: 0, faultsMax, withClients };
  return { ...outcomeOfBranches(counts, null, seed, account), verdicts: [], counterexamples, tried };
}

const goesOn = { isEnd: () => false, noteworthy: () => null };

function afterOwnSteps(frame: Frame, seed: string): Point {
  const only = clientGuarantees.map((name) => propertyOfClients[name]);
  const beginning = { kept: frame.story.steps.length, clients: 2, watchesHarms: false, limits: frame, only };
  const branch = new Branch(startOf({ ...frame.story, seed }, beginning), goesOn);
  branch.playUntil(Math.ceil(frame.endMs / 1_000) * 1_000_000 - 1, frame.eventsMax);
  return branch.point();
}

function* tries(name: ClientGuarantee, frame: Frame, roots: readonly Point[]) {
  // A single server has nobody from whom it could be cut off.
  for (const separate of SEPARATIONS[name].slice(0, frame.ids.length > 1 ? undefined : 1))
    for (const spareUs of SPARE_US)
      for (const from of roots) {
        const leader = writableLeader(from.run.world.states());
        if (leader === null) continue;
        const branch = new Branch(from, goesOn);
        const scene = { branch, frame, leader, tickUs: from.root.ensemble.tickTime * 1_000 };
        play(name, scene, separate, Math.ceil((from.root.syncUs + spareUs) / 1_000_000) * 1_000_000);
        yield { from, branch };
      }
}

function play(name: ClientGuarantee, scene: Scene, separate: Separation, us: number): void {
  const { branch, leader, tickUs } = scene;
  const isLock = name === 'two-lock-holders';
  const path = isLock ? '/lock' : '/data';
  const old = { path, by: clientOf(branch, OLD) };
  const session = { through: serverFor(scene, leader), timeout: duration(SESSION_TICKS[name] * tickUs) };
  branch.act(() => [{ create: { ...old, ...session, ...(isLock ? { ephemeral: true } : { data: 'old' }) } }]);
  playFor(scene, 10 * STEP_US - 1);
  separate(scene, us);
  const endUs = branch.run.world.nowUs + us;
  const newLeader = separate === pauseHolder ? leader : awaitOtherLeader(scene, endUs);
  if (newLeader === null) return;
  const next = { path, by: clientOf(branch, NEW), through: serverFor(scene, newLeader) };
  if (isLock) {
    // The session of the holder expires at the first tick after its timeout.
    playFor(scene, (SESSION_TICKS[name] + 1) * tickUs);
    branch.act(() => [{ create: { ...next, ephemeral: true } }]);
    return playFor(scene, STEP_US);
  }
  branch.act(() => [{ set: { ...next, data: 'new' } }]);
  playFor(scene, STEP_US - 1);
  branch.act(() => [{ get: { ...old, sync: true } }]);
  playFor(scene, Math.max(0, endUs - branch.run.world.nowUs) + STEP_US);
}

/** With `leaderServes=no`, clients come to a follower. */
function serverFor({ branch }: Scene, leader: ProcessId): ProcessId {
  const states = branch.run.world.states();
  const isServing = serverAt(states, leader)?.config.leaderServes !== false;
  return isServing ? leader : (others(servingServers(states), [leader])[0] ?? leader);
}

function awaitOtherLeader(scene: Scene, endUs: number): ProcessId | null {
  const { world } = scene.branch.run;
  while (world.nowUs < endUs && !scene.branch.isOver) {
    playFor(scene, STEP_US - (world.nowUs % STEP_US) + STEP_US - 1);
    const leader = writableLeader(world.states());
    if (leader !== null && leader !== scene.leader) return leader;
  }
  return null;
}

function playFor({ branch, frame }: Scene, us: number): void {
  const untilUs = branch.run.world.nowUs + us;
  branch.playUntil(untilUs, STRETCH_EVENTS * frame.ids.length);
  branch.isOver ||= branch.run.world.nowUs < untilUs;
}
