/**
 * The step `waitFor`: what its words mean after the steps above it. `all` names its servers here, before the run. If it meant the servers that
 * run, a procedure would go on after a fault had stopped one.
 */
import type { Action } from '../../../sim/index.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredStep, AuthoredWait } from '../authored/authoredStep.ts';
import { micros } from '../syntax/latencyText.ts';
import type { Expectation } from './resolved.ts';
import { afterStart, reconfigRequestOf, rolesAfter } from './resolveMembership.ts';
import { type Cast, membersNamed, requireServer } from './servers.ts';
import { caught } from '../../../sim/data/thrown.ts';

/** A server that looks for a leader may repeat its vote only once a minute. */
const AT_MOST = '2m';

/** @param first - The cast before the first step. */
export function resolveWait(
  { waitFor, atMost = AT_MOST, gate = 'serving' }: AuthoredWait,
  above: readonly AuthoredStep[],
  first: Cast,
): Action<Expectation> {
  const path = ['steps', above.length];
  const condition = conditionOf(waitFor, above, first, [...path, 'waitFor']);
  if (gate !== 'serving' && condition.kind !== 'serving')
    throw new ScenarioError([...path, 'gate'], { id: 'error.gateOfReconfig', params: {} });
  const expectation = gate === 'serving' ? condition : { ...condition, gate };
  return { do: 'expect', expectation, wait: { atMostUs: micros(atMost), name: above.length } };
}

function conditionOf(
  waitFor: AuthoredWait['waitFor'],
  above: readonly AuthoredStep[],
  cast: Cast,
  path: Path,
): Expectation {
  if (waitFor === 'running') return { kind: 'serving', servers: waitFor, unless: null };
  if (waitFor === 'reconfig') {
    const last = above.findLast((step) => 'reconfig' in step);
    const roles = last
      ? rolesAfter(reconfigRequestOf(last.reconfig, cast, path), cast.servers)
      : rolesOfLastList(above, cast, path);
    if (roles === null) throw new ScenarioError(path, { id: 'error.nothingToAwait', params: { waitFor } });
    return { kind: 'reconfigured', roles: [...new Map(roles)], unless: null };
  }
  const use = waitFor === 'all' ? useOf(above, cast) : { servers: [waitFor].flat(), removed: [], stopped: 0 };
  const { servers, removed, stopped } = use;
  if (servers.length === 0)
    throw new ScenarioError(path, { id: 'error.nothingToAwait', params: { waitFor: 'all' } });
  for (const server of servers) requireServer(server, cast, path);
  const ofRun = { ...(removed.length > 0 && { ifMembers: removed }), ...(stopped > 0 && { stopped }) };
  return { kind: 'serving', servers, unless: null, ...ofRun };
}

/** @returns What each server is in the last list with which a step starts one; null if no step has a list. */
function rolesOfLastList(above: readonly AuthoredStep[], first: Cast, path: Path) {
  const step = above.findLast((one) =>
    'start' in one || 'restart' in one ? (one.members ?? one.zooCfg) !== undefined : false,
  );
  if (step === undefined || !('start' in step || 'restart' in step)) return null;
  const cast = above.reduce(afterStart, first);
  const server = Number(startedIn(step));
  const listed = step.members
    ? membersNamed(step.members, cast, path)
    : cast.readZooCfg(
        step.zooCfg ?? server,
        server,
        ['steps', above.indexOf(step), 'zooCfg'],
        cast.releases?.[server],
      ).servers;
  return cast.servers.map((id) => [id, listed?.find((one) => one.id === id)?.role ?? null] as const);
}

/**
 * The operator's idea of "all servers": a server that a fault has stopped still counts.
 *
 * @returns The servers that these steps have started, and have neither removed nor stopped by id. After `start: all` and `kill: 3`, 1 and 2.
 */
export const serversInUse = (steps: readonly AuthoredStep[], first: Cast): readonly number[] =>
  useOf(steps, first).servers;

/** @returns The members that these steps have stopped for good, or have never started. No list and no `reconfig` has dropped them. */
export function absentMembers(steps: readonly AuthoredStep[], first: Cast): readonly number[] {
  const roles = new Map([
    ...first.spare.map((id) => [id, null] as const),
    ...(rolesOfLastList(steps, first, []) ?? []),
    ...steps.flatMap((step) => rolesAskedIn(step, first)),
  ]);
  const inUse = serversInUse(steps, first);
  return first.servers.filter((id) => roles.get(id) !== null && !inUse.includes(id));
}

interface Use {
  readonly steps: readonly AuthoredStep[];
  readonly cast: Cast;
  readonly stopped: number;
  readonly started: ReadonlySet<number>;
  readonly removed: ReadonlySet<number>;
}

/** By the first cast. Each wait asks about the steps above it, so the next one goes on from there. */
const lastUses = new WeakMap<Cast, readonly Use[]>();

const isBeginningOf = ({ steps: first }: Use, steps: readonly AuthoredStep[]): boolean =>
  first.at(-1) === steps[first.length - 1] && first.every((step, index) => step === steps[index]);

/** The steps of a roll are copied when it is complete, so the next roll goes on from where that one began. */
const USES_KEPT = 64;

/** @returns Those servers; the started ones that a `reconfig` is to remove; and how many a step has stopped by their role. */
function useOf(steps: readonly AuthoredStep[], first: Cast) {
  const uses = lastUses.get(first) ?? [];
  const before = uses.findLast((use) => isBeginningOf(use, steps));
  let cast = before?.cast ?? first;
  let stopped = before?.stopped ?? 0;
  const started = new Set(before?.started);
  const removed = new Set(before?.removed);
  const idsIn = (named: unknown): readonly number[] =>
    cast.servers.filter((id) => (named === 'all' ? !cast.spare.includes(id) : [named].flat().includes(id)));
  for (const step of steps.slice(before?.steps.length)) {
    for (const id of idsIn(startedIn(step))) {
      started.add(id);
      removed.delete(id);
    }
    for (const id of idsIn(stoppedIn(step))) started.delete(id);
    for (const [id, role] of rolesAskedIn(step, cast)) removed[role === null ? 'add' : 'delete'](id);
    stopped += [stoppedIn(step)].flat().filter((one) => typeof one === 'string' && one !== 'all').length;
    if (startedIn(step) === 'all') stopped = 0;
    else if ('start' in step)
      stopped = Math.max(0, stopped - idsIn(step.start).filter((id) => !cast.spare.includes(id)).length);
    cast = afterStart(cast, step);
  }
  if (before?.steps.length !== steps.length)
    lastUses.set(first, [
      ...uses.slice(1 - USES_KEPT),
      { steps: [...steps], cast, stopped, started, removed },
    ]);
  const all = cast.servers.filter((id) => started.has(id));
  return {
    servers: all.filter((id) => !removed.has(id)),
    removed: all.filter((id) => removed.has(id)),
    stopped,
  };
}

const startedIn = (step: AuthoredStep): unknown =>
  'start' in step ? step.start : 'restart' in step ? step.restart : [];

function stoppedIn(step: AuthoredStep): unknown {
  if ('kill' in step && step.for === undefined) return step.kill;
  return 'powerOff' in step && step.for === undefined ? step.powerOff : [];
}

/** A wrong `reconfig` is refused at its own step. */
function rolesAskedIn(step: AuthoredStep, cast: Cast): ReturnType<typeof rolesAfter> {
  if (!('reconfig' in step) || step.error !== undefined) return [];
  const request = caught(ScenarioError, () => reconfigRequestOf(step.reconfig, cast, []));
  return request instanceof ScenarioError ? [] : rolesAfter(request, cast.servers);
}
