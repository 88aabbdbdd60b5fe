/**
 * An ensemble that stays without a leader, although a quorum was started and no fault hinders it. The property "a leader is
 * established" does not see this: it owes nothing to servers that have wrong addresses or end themselves, and most stories end
 * before its deadline.
 */
import { containsQuorum, isVoter, recoveryBoundMs, type Server } from '../../../model/index.ts';
import { namedIn } from '../../../model/properties/disturbances.ts';
import { votersAmong } from '../../../model/properties/calmServers.ts';
import { harmlessUs, isBearableLoss, STRETCH_MAX, stretchOf } from '../../../model/properties/hindrances.ts';
import { configFilesOn } from '../../../model/protocol/membership/files.ts';
import { isStoppedByDamage } from '../../../model/server/database/damage.ts';
import { hasBothQuorums, pendingOf } from '../../../model/server/roles/reconfigState.ts';
import { isStandalone } from '../../../model/server/server.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Expectation, RunDescription, Whose } from '../../story/resolve/resolved.ts';
import type { Leaderless } from '../../text/account.ts';
import { chronicleOf } from '../chronicle.ts';
import { type Failure, LEADERLESS } from '../failure.ts';
import type { ZabRun } from '../runWith.ts';
import { establishedLeader, serverAt, type ZabStates } from '../serverFacts.ts';
import { askedVoters } from './askedMembers.ts';
import { type Conditions, conditionsOf, refusesData, type Slowing, slowingsOf } from './conditions.ts';
import type { Fault } from '../../../sim/faults/fault.ts';
import type { SeenObservation } from '../../../sim/kernel/seenObservation.ts';
import { continued } from '../continuation.ts';
import { eventsOfElection } from './loop.ts';
import { inEachLanguage } from '../../text/translated.ts';
import { say } from '../../text/message.ts';

/** Servers that need more events for an election are in a loop. */
const EVENTS_MAX = 200_000;

/** TCP gives up a dead connection after a quarter of an hour, and only then does a server dial again. */
export const DEAD_CONNECTION_US = 20 * 60_000_000;

/**
 * @param of - `model`: the story was drawn, so a damaged disk or a dead connection in its past is reason enough.
 * @returns Running servers that should be able to elect a leader. Null if there is one, or a fault is left that may be the reason.
 */
function unhinderedIn(description: RunDescription, run: ZabRun, of: 'user' | 'model') {
  const { ensemble } = description;
  const ids = ensemble.servers.map(({ id }) => id);
  const known = conditionsOf(run);
  const states = run.world.states();
  if (known === undefined || hasLeader(ids, states)) return null;
  const started = ids.filter((id) => known.started.includes(id));
  const sides = sidesOf(awakeOf(started, known, run), states);
  const able = sides.find((side) => hasQuorum(side, ensemble, run, of === 'model' ? 'trusted' : 'all'));
  const meant = able === undefined && of === 'user' ? meantQuorum(description, run, sides, known) : undefined;
  const group = able ?? meant?.side;
  if (group === undefined) return null;
  const running = serversOf(group, states);
  const voters = votersAmong(running);
  const needed = group.filter((id) => running.every((server) => server.id !== id || voters.includes(server)));
  const slowings = slowingsOf(needed, known, states);
  if (
    isSlowed(slowings, ensemble) ||
    needed.some((id) => hasFarWrongClock(id, states) || refusesData(id, states))
  )
    return null;
  const mayWait = slowings.some(({ isPast }) => isPast);
  if (of === 'model' && (mayWait || group.some((id) => known.damaged.includes(id)))) return null;
  return { known, started, meant, group, mayWait };
}

const hasFarWrongClock = (id: ProcessId, states: ZabStates): boolean =>
  Math.max(stretchOf(id, states), 1 / stretchOf(id, states)) > STRETCH_MAX;

/** @returns Null unless the ensemble is known to stay without a leader. */
export function staysLeaderless(description: RunDescription, ended: ZabRun): Leaderless | null {
  const found = leaderlessAfter(description, ended);
  return found === 'unknown' ? null : found;
}

/**
 * Continues the run through its pending steps, and then for as long as an election may take.
 *
 * @returns Null if a leader comes, or a fault may be the reason. `unknown`: a loop has used up the events before a step that may end it.
 */
export function leaderlessAfter(
  description: RunDescription,
  ended: ZabRun,
  of: 'user' | 'model' = 'user',
  events = EVENTS_MAX,
): Leaderless | 'unknown' | null {
  if (unhinderedIn(description, ended, of) === null) return null;
  const { ensemble } = description;
  const ids = ensemble.servers.map(({ id }) => id);
  const ahead = continued(ended, events + eventsOfElection(ids.length));
  const { world } = ahead;
  while (ahead.isFaultDue) {
    if (!ahead.step()) return 'unknown';
    if (hasLeader(ids, world.states())) return null;
  }
  const run = ahead.fork();
  const unhindered = unhinderedIn(description, run, of);
  if (unhindered === null) return null;
  const { known, started, meant, group, mayWait } = unhindered;
  const states = run.world.states();
  const running = serversOf(group, states);
  const noticedUs = states.underWayUntilUs() + (mayWait ? DEAD_CONNECTION_US : 0);
  const boundsMs = running.map(
    ({ id, config }) => recoveryBoundMs(config) * Math.max(1, stretchOf(id, states)),
  );
  const untilUs = noticedUs + Math.ceil(Math.max(0, ...boundsMs) * 1_000);
  const awake = awakeOf(started, known, run);
  ahead.stopWatching();
  while (ahead.step(untilUs))
    if (world.seen.some((seen) => isNewFault(seen, awake)) || hasLeader(ids, world.states())) return null;
  const watchedUntilUs = world.nextUs > untilUs ? untilUs : world.nowUs;
  if (mayWait && watchedUntilUs < noticedUs) return null;
  const exited = group.filter((id) => !world.isUp(id));
  const misaddressing = serversOf(group, world.states()).flatMap(({ id, config }) =>
    config.misaddressed.length + config.wrongQuorumPorts.length > 0 ? [id] : [],
  );
  const untrusted = hasQuorum(group, ensemble, run) ? [] : running.filter(({ isUntrusted }) => isUntrusted);
  const damaged = serversOf(group, world.states()).filter(isStoppedByDamage);
  // The voters that a fault keeps away might have made up for those.
  const isVoterAway = started.some(
    (id) => !group.includes(id) && running.every(({ config }) => isVoter(config.quorum, id)),
  );
  const unable = exited.length + misaddressing.length + untrusted.length + damaged.length;
  if (isVoterAway && unable > 0 && lostMembersOf(run).length === 0) return null;
  const { exits } = chronicleOf(run);
  const pending = running.map(pendingOf).find((one) => one !== null)?.quorum.voters;
  const moved = group.filter((id) => known.moved.includes(id));
  return {
    untilUs: watchedUntilUs,
    watchedUs: watchedUntilUs - ended.world.nowUs,
    exited: exited.map((server) => ({
      server,
      refusal: exits.findLast((exit) => exit.server === server)?.refusal ?? null,
    })),
    misaddressing,
    ...(pending !== undefined && { pending }),
    ...(meant !== undefined && { undone: meant.undone }),
    ...(untrusted.length > 0 && { untrusted: untrusted.map(({ id }) => id) }),
    ...(damaged.length > 0 && { damaged: damaged.map(({ id }) => id) }),
    ...(moved.length > 0 && { moved }),
    isFaultLeft: group.length < started.length || known.slowing.some(({ isPast }) => !isPast),
  };
}

/** A link between these servers that flaps, or the fault of a step that has waited for an event. */
function isNewFault(seen: SeenObservation, group: readonly ProcessId[]): boolean {
  if (seen.kind === 'linkCut') return namedIn(seen).every((id) => group.some((member) => member === id));
  return seen.kind === 'fault' && (seen.data as Fault).kind !== 'command';
}

/** @returns Servers that would be a quorum if the `reconfig` steps of the story had taken effect. The story has stopped the others all the same. */
function meantQuorum(
  description: RunDescription,
  run: ZabRun,
  sides: readonly (readonly ProcessId[])[],
  known: Conditions,
): { readonly side: readonly ProcessId[]; readonly undone: NonNullable<Leaderless['undone']> } | undefined {
  for (const side of sides) {
    const [newest] = serversOf(side, run.world.states()).toSorted(
      (a, b) => b.config.membership.version - a.config.membership.version,
    );
    if (newest === undefined) continue;
    const { voters, undone } = askedVoters(description, run, newest);
    const stopped = known.stopped.filter((id) => isVoter(newest.config.quorum, id)).toSorted((a, b) => a - b);
    const steps = undone.map(({ request, atUs }) => ({ request, atUs }));
    if (
      steps.length > 0 &&
      stopped.length > 0 &&
      2 * voters.filter((id) => side.includes(id)).length > voters.length
    )
      return { side, undone: { steps, stopped } };
  }
  return undefined;
}

const isSlowed = (slowings: readonly Slowing[], timeouts: Parameters<typeof harmlessUs>[0]): boolean =>
  slowings.some(({ us, lossPpm, isPast }) =>
    lossPpm === null
      ? !isPast && (us === null || us > harmlessUs(timeouts))
      : !isBearableLoss(lossPpm, timeouts),
  );

/** Whether some servers that run are a quorum, all reach each other, and no fault slows them. Then ZooKeeper must make progress. */
export function hasUnhinderedQuorum(
  known: Conditions,
  ids: readonly ProcessId[],
  states: ZabStates,
): boolean {
  const awake = ids.filter((id) => serverAt(states, id) !== null && !states.isPaused(id));
  return sidesOf(awake, states).some((side) => {
    const slowings = slowingsOf(side, known, states);
    const isFit = (server: Readonly<Server>): boolean =>
      (isStandalone(server) || hasBothQuorums(server, side)) &&
      !isSlowed(slowings, server.config) &&
      !known.wrongClocks.includes(server.id) &&
      !refusesData(server.id, states);
    // A claim can have a short limit, which a single lost packet exceeds.
    const losesPackets = slowings.some(({ isPast, lossPpm }) => isPast || lossPpm !== null);
    return !losesPackets && serversOf(side, states).every(isFit);
  });
}

/** @returns Those that no fault has stopped or paused. A disk that refuses data stops its server, too. */
const awakeOf = (started: readonly ProcessId[], known: Conditions, { world }: ZabRun): readonly ProcessId[] =>
  started.filter(
    (id) =>
      !known.stopped.includes(id) && !world.isPaused(id) && (world.isUp(id) || !known.refused.includes(id)),
  );

/** Whether a fault that has not ended leaves no quorum, or keeps a running server from the others. */
export function isHinderedByFault({ ensemble }: RunDescription, run: ZabRun): boolean {
  const known = conditionsOf(run);
  if (known === undefined) return false;
  const started = ensemble.servers.flatMap(({ id }) => (known.started.includes(id) ? [id] : []));
  const awake = awakeOf(started, known, run);
  return (
    isSlowed(slowingsOf(awake, known, run.world.states()), ensemble) ||
    started.some((id) => run.world.isPaused(id)) ||
    !hasQuorum(awake, ensemble, run, 'all') ||
    !sidesOf(awake, run.world.states()).some((side) => side.length === awake.length)
  );
}

/** @returns The sets of servers that all reach each other, and no other. ZooKeeper promises nothing where only some do. */
function sidesOf(ids: readonly ProcessId[], states: ZabStates): readonly (readonly ProcessId[])[] {
  const reaches = (from: ProcessId, to: ProcessId): boolean =>
    from === to || (states.isLinked(from, to) && !states.isHindered(from, to));
  const isApart = (a: ProcessId, b: ProcessId): boolean => !states.isLinked(a, b) && !states.isLinked(b, a);
  return ids
    .map((one) => ids.filter((other) => reaches(one, other)))
    .filter((side) =>
      side.every((from) => ids.every((to) => (side.includes(to) ? reaches(from, to) : isApart(from, to)))),
    );
}

export function hasQuorum(
  side: readonly ProcessId[],
  { servers }: RunDescription['ensemble'],
  run: ZabRun,
  counted: 'trusted' | 'all' = 'trusted',
): boolean {
  const running = serversOf(side, run.world.states());
  // A server that does not trust its empty disk has no vote.
  const trusted = side.filter((id) => !running.some((server) => server.id === id && server.isUntrusted));
  if (running.length > 0)
    return running.every((server) => hasBothQuorums(server, counted === 'all' ? side : trusted));
  const [newest] = servers
    .flatMap(({ id }) => configFilesOn(run.world.states().diskOf(id).contents).dynamic?.membership ?? [])
    .toSorted((a, b) => b.version - a.version);
  const members = servers.filter(({ isSpare }) => isSpare !== true);
  return newest === undefined
    ? members.filter(({ id }) => side.includes(id)).length * 2 > members.length
    : containsQuorum(newest.quorum, side);
}

export function leaderlessIn(
  description: RunDescription,
  run: ZabRun,
  found = leaderlessAfter(description, run),
): Failure | null {
  if (found === null || found === 'unknown') return null;
  const { eventCount: event, nowUs: atUs } = run.world;
  const reason = inEachLanguage((language) => say({ id: 'account.leaderless', params: found }, language));
  return { property: LEADERLESS, own: true, event, atUs, message: reason.en, reason };
}

/**
 * A server that is restarted before it has learnt that it is a member exits, until an operator gives it the configuration.
 *
 * @returns Those that a running server counts as voters, now or after its pending change. If none runs, all of them.
 *
 * Source: `QuorumPeer.start`.
 */
export function lostMembersOf(run: ZabRun): readonly ProcessId[] {
  const { world } = run;
  const running = serversOf(world.ids, world.states());
  const voters = running.flatMap((server) =>
    server.config.reconfigEnabled
      ? [...server.config.quorum.voters, ...(pendingOf(server)?.quorum.voters ?? [])]
      : [],
  );
  const { exits } = chronicleOf(run);
  const refuses = (id: ProcessId): boolean =>
    !world.isUp(id) && exits.findLast(({ server }) => server === id)?.refusal === 'notAMember';
  return world.ids.filter((id) => (running.length === 0 || voters.includes(id)) && refuses(id));
}

const serversOf = (ids: readonly ProcessId[], states: ZabStates): readonly Readonly<Server>[] =>
  ids.flatMap((id) => serverAt(states, id) ?? []);

const hasLeader = (ids: readonly ProcessId[], states: ZabStates): boolean =>
  establishedLeader(states) !== null || ids.some((id) => serverAt(states, id)?.role.kind === 'standalone');

/**
 * Whether an expectation says that there is no leader, or what follows from that.
 *
 * @param stopped - That a fault has stopped these says nothing about the others.
 */
export function expectsNoLeader(expectation: Expectation, stopped: readonly ProcessId[] = []): boolean {
  const isAnyOther = (parts: readonly { readonly server: Whose }[]): boolean =>
    parts.some(({ server }) => typeof server === 'string' || !stopped.includes(server));
  switch (expectation.kind) {
    case 'leader':
    case 'established':
      return expectation.leader === 'none';
    case 'state':
      return (
        expectation.states.some(({ state }) => state === 'LOOKING') ||
        (isAnyOther(expectation.states) && expectation.states.every(({ state }) => state === 'down'))
      );
    case 'mode':
      return (
        isAnyOther(expectation.modes) &&
        expectation.modes.every(({ mode }) => mode === 'looking' || mode === 'down')
      );
    case 'outage':
      return expectation.atLeastUs !== null;
    default:
      return false;
  }
}
