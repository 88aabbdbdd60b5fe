/**
 * Whether the faults that a search has added leave no sound quorum. Only that stops the time of a wait. If each added fault set the time back
 * to zero, a fault on an unused link would hide a slow failover.
 */
import { containsQuorum, type Server } from '../../../model/index.ts';
import { pendingOf } from '../../../model/server/roles/reconfigState.ts';
import type { Fault, Injected, Thing } from '../../../sim/faults/fault.ts';
import { allInForce, thing } from '../../../sim/faults/inForce.ts';
import { obstacleOf, runningAt } from '../outages/service.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';

type Quorum = Server['config']['quorum'];

export interface AddedFaults {
  /** What they hinder. `untilUs`: the fault has ended, and what it has delayed arrives by then. */
  readonly things: readonly { readonly on: Thing; readonly by?: Injected; readonly untilUs?: number }[];
  /** As the servers knew them when any last ran. */
  readonly quorums: readonly Quorum[];
}

/** @param begun - An added fault that happens now, as the plan and as its row have it. */
export function addedAt(
  before: AddedFaults,
  states: ZabStates,
  atUs: number,
  begun?: readonly Fault[],
): AddedFaults {
  const [inForce, [asked, fault] = []] = [allInForce(states), begun];
  const things = [...new Set([...before.things, ...inForce.filter(({ by }) => by.asked === asked)])];
  if (fault?.kind === 'restart') things.push({ on: thing('down', Number(fault.process)) });
  const left = things.flatMap((one: AddedFaults['things'][number]) => {
    if (inForce.some(({ by }) => by === one.by)) return one;
    const { kind, process: id, peer } = one.on;
    const { untilUs = ['delay', 'loss', 'slow', 'fail'].includes(kind) ? states.underWayUntilUs() : 0 } = one;
    const isFelt = OF_LINKS.includes(kind) ? states.isHindered(id, peer) : !canLog(id, states);
    return isFelt || atUs <= untilUs ? { on: one.on, untilUs } : [];
  });
  const running = states.servers.flatMap((id) => serverAt(states, id) ?? []);
  const quorums = running.flatMap((one) => [one.config.quorum, (pendingOf(one) ?? one.config).quorum]);
  return { things: left, quorums: running.length === 0 ? before.quorums : [...new Set(quorums)] };
}

const OF_LINKS = ['cut', 'port', 'delay', 'loss', 'hold', 'forget'];

const canLog = (id: number, states: ZabStates): boolean =>
  runningAt(states, id) !== null && obstacleOf(id, states) === null;

export function takeLastQuorum({ things, quorums }: AddedFaults, states: ZabStates): boolean {
  if (things.length === 0) return false;
  const added = things.map(({ on }) => on);
  const own = allInForce(states).flatMap(({ on, by }) => (things.some((one) => one.by === by) ? [] : on));
  const isHit = (id: number): boolean => added.some((on) => on.process === id && !OF_LINKS.includes(on.kind));
  const ids = states.servers.filter((id) => isHit(id) || canLog(id, states));
  // A story that slows every link has no sound quorum to lose, but one that works.
  const stopping = own.filter(({ kind }) => ['down', 'pause', 'cut'].includes(kind));
  return [own, stopping].some((given) =>
    quorums.some((quorum) => !hasSound(quorum, ids, [...given, ...added]) && hasSound(quorum, ids, given)),
  );
}

/** Whether some of these servers are a quorum in which no server and no link is hindered. */
function hasSound(quorum: Quorum, ids: readonly number[], hindered: readonly Thing[]): boolean {
  if (!containsQuorum(quorum, ids)) return false;
  const ends = hindered.map(({ kind, process, peer }) => [process, OF_LINKS.includes(kind) ? peer : process]);
  const [first] = ends.find((pair) => pair.every((id) => ids.includes(id))) ?? [];
  if (first === undefined) return true;
  // The quorum lacks either that server, or all that it cannot reach.
  const peers = ends.flatMap(([from, to]) => (from === first ? to : []));
  const choices = peers.includes(first) ? [[first]] : [[first], peers];
  const without = (gone: readonly unknown[]) => ids.filter((id) => !gone.includes(id));
  return choices.some((gone) => hasSound(quorum, without(gone), hindered));
}
