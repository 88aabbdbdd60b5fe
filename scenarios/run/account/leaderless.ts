/**
 * An ensemble that stays without a leader, although its servers were started and no fault is left. The property "a leader is
 * established" does not see this: it owes nothing to servers that have wrong addresses or end themselves, and most stories end
 * before its deadline.
 */
import { recoveryBoundMs, type Server } from '../../../model/index.ts';
import { hasBothQuorums } from '../../../model/membership/reconfigState.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Expectation, RunDescription } from '../../story/resolve/resolved.ts';
import { accountInEnglish } from '../../text/account.ts';
import { chronicleOf } from '../chronicle.ts';
import { type Failure, LEADERLESS } from '../failure.ts';
import type { ZabRun } from '../runWith.ts';
import { establishedLeader, serverAt, type ZabStates } from '../serverFacts.ts';
import { conditionsOf } from './conditions.ts';

/** Servers that need more events for an election are in a loop. */
const EVENTS_MAX = 200_000;

export interface Leaderless {
  /** Virtual time up to which the run was continued. */
  readonly untilUs: number;
  /** The servers that have ended themselves. */
  readonly exited: readonly ProcessId[];
  /** Those whose `zoo.cfg` has a wrong address or port for another. */
  readonly misaddressing: readonly ProcessId[];
}

/** Continues a copy of the run for as long as an election may take. @returns Null if a leader is there or comes, or a fault is left. */
export function staysLeaderless({ ensemble }: RunDescription, run: ZabRun): Leaderless | null {
  const ids = ensemble.servers.map(({ id }) => id);
  const known = conditionsOf(run);
  if (known === undefined || hasLeader(ids, run.world.states())) return null;
  const started = ids.filter((id) => known.started.includes(id));
  const troubled = [...known.stopped, ...known.damaged, ...known.wrongClocks];
  if (
    known.slowing.length > 0 ||
    started.some((id) => troubled.includes(id)) ||
    !areUndisturbed(started, run)
  )
    return null;
  const running = serversOf(started, run.world.states());
  if (running.some(({ config }) => config.reconfigEnabled) && hasLostMember(run)) return null;
  const voters = ensemble.servers.filter(({ isSpare }) => isSpare !== true).length;
  const haveQuorum =
    running.length === 0
      ? started.length * 2 > voters
      : running.every((server) => hasBothQuorums(server, started));
  if (!haveQuorum) return null;
  const untilUs =
    run.world.states().underWayUntilUs() +
    Math.max(0, ...running.map(({ config }) => recoveryBoundMs(config))) * 1_000;
  const world = run.world.fork();
  for (let events = 0; events < EVENTS_MAX && world.step(untilUs); events++) {
    // A link that flaps, or the fault of a trigger.
    if (world.seen.some(({ kind }) => kind === 'linkCut' || kind === 'fault')) return null;
    if (hasLeader(ids, world.states())) return null;
  }
  const left = serversOf(started, world.states());
  return {
    untilUs: world.nextUs > untilUs ? untilUs : world.nowUs,
    exited: started.filter((id) => !world.isUp(id)),
    misaddressing: left.flatMap(({ id, config }) =>
      config.misaddressed.length + config.wrongQuorumPorts.length > 0 ? [id] : [],
    ),
  };
}

export function leaderlessIn(description: RunDescription, run: ZabRun): Failure | null {
  const found = staysLeaderless(description, run);
  if (found === null) return null;
  const { eventCount: event, nowUs: atUs } = run.world;
  return {
    property: LEADERLESS,
    own: true,
    event,
    atUs,
    message: accountInEnglish['account.leaderless'](found),
  };
}

/** A server that is restarted before it has learnt that it is a member exits, until an operator gives it the configuration. */
const hasLostMember = (run: ZabRun): boolean =>
  chronicleOf(run).exits.some(({ server, refusal }) => refusal === 'notAMember' && !run.world.isUp(server));

const serversOf = (ids: readonly ProcessId[], states: ZabStates): readonly Readonly<Server>[] =>
  ids.flatMap((id) => serverAt(states, id) ?? []);

const hasLeader = (ids: readonly ProcessId[], states: ZabStates): boolean =>
  establishedLeader(states) !== null || ids.some((id) => serverAt(states, id)?.role.kind === 'standalone');

function areUndisturbed(ids: readonly ProcessId[], { world }: ZabRun): boolean {
  const states = world.states();
  return ids.every(
    (from) =>
      !states.isPaused(from) &&
      ids.every((to) => to === from || (states.isLinked(from, to) && !states.isHindered(from, to))),
  );
}

/** Whether an expectation says that there is no leader, or what follows from that. */
export function expectsNoLeader(expectation: Expectation): boolean {
  switch (expectation.kind) {
    case 'leader':
    case 'established':
      return expectation.leader === 'none';
    case 'state':
      return (
        expectation.states.some(({ state }) => state === 'LOOKING') ||
        expectation.states.every(({ state }) => state === 'down')
      );
    case 'mode':
      return expectation.modes.every(({ mode }) => mode === 'looking' || mode === 'down');
    case 'outage':
      return expectation.atLeastUs !== null;
    default:
      return expectation.kind === 'unanswered';
  }
}
