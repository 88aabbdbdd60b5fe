/** Whether an expectation holds at its moment. */
import { resolveTarget } from '../../../model/server/targets.ts';
import {
  electedLeader,
  isMember,
  isVoter,
  dataAt,
  type Server,
  serverMode,
  znodeAt,
} from '../../../model/index.ts';
import type { ProcessId, PropertyVerdict } from '../../../sim/index.ts';
import { type Chronicle, sessionOf } from '../chronicle.ts';
import { claimOf, isWait } from './claim.ts';
import type { AuthoredSessionState } from '../../story/authored/authoredService.ts';
import type {
  Expectation,
  ExpectationOf,
  ExpectedEpochs,
  ExpectedLog,
  RunDescription,
  Whose,
} from '../../story/resolve/resolved.ts';
import { firstQuorum } from './firstQuorum.ts';
import type { Outage } from '../outages/outages.ts';
import {
  epochsOf,
  establishedLeader,
  isLogged,
  lastLogged,
  modeOf,
  serverAt,
  type ZabStates,
} from '../serverFacts.ts';
import { JOIN_US, startTimes } from './startTimes.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import type { ExpectationMessage } from '../../text/words.ts';
import { writableLeader } from '../outages/service.ts';
import { isQuickStart } from '../outages/firstElection.ts';
import { passingServers } from './gates.ts';

/** What can be looked at when an expectation is judged. */
export interface Instant {
  readonly atUs: number;
  readonly states: ZabStates;
  readonly chronicle: Readonly<Chronicle>;
  verdicts(): readonly PropertyVerdict[];
  outages(): readonly Outage[];
}

/** @returns How long the longest outage lasted, up to this instant. */
export function longestOutageUs(
  { atUs, ...instant }: Instant,
  { atLeastUs }: ExpectationOf<'outage'>,
): number {
  const all = instant.outages();
  // "No outage" must be possible, although the servers first have to elect a leader.
  const counted = atLeastUs === null && isQuickStart(all[0]) ? all.slice(1) : all;
  return Math.max(0, ...counted.map(({ fromUs, untilUs }) => (untilUs ?? atUs) - fromUs));
}

/** Judges an expectation. One that says nothing about this run is not unmet. */
export function isMet(expectation: Expectation, run: RunDescription, instant: Instant): boolean {
  if (claimOf(expectation, run, instant.atUs).unjudged !== null) return true;
  const { states, chronicle } = instant;
  switch (expectation.kind) {
    case 'leader':
      return isLeaderMet(expectation, run, states);
    case 'established':
      return isNamed(establishedLeader(states), expectation.leader);
    case 'state':
      return expectation.states.every(({ server, state }) =>
        serversMeant(server, states).every((id) => (serverMode(serverAt(states, id)) ?? 'down') === state),
      );
    case 'mode':
      return expectation.modes.every(({ server, mode }) =>
        serversMeant(server, states).every((id) => modeOf(serverAt(states, id)) === mode),
      );
    case 'followers':
      return followersExpected(expectation, run, instant).every((server) => followsLeader(server, states));
    case 'value':
      return serversMeant(expectation.at, states).every((id) => isValueMet(expectation, id, states));
    case 'zxid':
      return expectation.zxids.every(({ server, zxid }) =>
        serversMeant(server, states).every((id) => serverAt(states, id)?.database.lastProcessedZxid === zxid),
      );
    case 'epoch':
      return expectation.epochs.every((epochs) =>
        serversMeant(epochs.server, states).every((id) => areEpochsMet(epochs, id, states)),
      );
    case 'log':
      return expectation.logs.every((log) =>
        serversMeant(log.server, states).every((id) => isLogMet(log, id, states)),
      );
    case 'sync':
      return isSyncMet(expectation, chronicle);
    case 'answered':
    case 'unanswered':
      return areWritesMet(expectation, chronicle);
    case 'outage': {
      const longestUs = longestOutageUs(instant, expectation);
      const { atMostUs, atLeastUs } = expectation;
      return (atMostUs === null || longestUs <= atMostUs) && (atLeastUs === null || longestUs >= atLeastUs);
    }
    case 'node':
      return serversMeant(expectation.at, states).every((id) => isNodeMet(expectation, id, states));
    case 'session':
      return expectation.sessions.every(({ client, state }) => sessionStateOf(client, chronicle) === state);
    case 'serving':
      return isWaitOver(expectation, states);
    case 'reconfigured': {
      const membership = serverAt(states, writableLeader(states) ?? -1)?.config.membership;
      return (
        membership !== undefined && expectation.roles.every(([id, role]) => roleIn(membership, id) === role)
      );
    }
    case 'reached':
    case 'breaks':
    case 'holds':
      return arePropertiesMet(expectation, instant.verdicts());
  }
}

function isWaitOver(wait: ExpectationOf<'serving'>, states: ZabStates): boolean {
  if (wait.gate === 'none') return true;
  // Tuned: this is asked after each event, and most often one of the servers has not joined yet.
  const hasNoMode = (id: ProcessId): boolean => ['looking', 'down'].includes(modeOf(serverAt(states, id)));
  if (
    wait.gate === undefined &&
    wait.stopped === undefined &&
    wait.servers !== 'running' &&
    wait.servers.some(hasNoMode)
  )
    return false;
  return running(states).length > 0 && notServing(wait, states).length === 0;
}

/** @returns The servers for which a wait still waits. */
export function notServing(
  { servers, gate, ifMembers = [], stopped = 0 }: ExpectationOf<'serving'>,
  states: ZabStates,
): readonly ProcessId[] {
  const passing = passingServers(gate ?? 'serving', states);
  const members = ifMembers.filter(
    (id) => establishedLeader(states) !== null && isListedByEachLeader(id, states),
  );
  const meant = [...(servers === 'running' ? running(states) : servers), ...members];
  const down = meant.filter((id) => serverAt(states, id) === null);
  return meant.filter((id) => !passing.includes(id) && !(down.length <= stopped && down.includes(id)));
}

const isListedByEachLeader = (id: ProcessId, states: ZabStates): boolean =>
  states.servers.every((one) => {
    const server = serverAt(states, one);
    return server?.role.kind !== 'leading' || isMember(server.config.membership, id);
  });

const roleIn = (membership: Server['config']['membership'], id: ProcessId) =>
  isMember(membership, id) ? (isVoter(membership.quorum, id) ? 'participant' : 'observer') : null;

function isLeaderMet(
  { leader: expected }: ExpectationOf<'leader'>,
  run: RunDescription,
  states: ZabStates,
): boolean {
  const leader = electedLeader(states);
  if (expected !== 'first quorum') return isNamed(leader, expected);
  const quorum = firstQuorum(run);
  return !('id' in quorum) && leader === quorum.leader;
}

function isNamed(leader: ProcessId | null, expected: ProcessId | 'none' | 'any'): boolean {
  if (expected === 'none') return leader === null;
  return expected === 'any' ? leader !== null : leader === expected;
}

export function serversMeant(server: Whose, states: ZabStates): readonly ProcessId[] {
  if (typeof server === 'number') return [server];
  const meant = resolveTarget(server, states);
  return running(states).filter((id) => meant?.includes(id) ?? true);
}

const running = (states: ZabStates): readonly ProcessId[] =>
  states.servers.filter((id) => serverAt(states, id) !== null);

/** Named ones, or all that run, less the leader and those that have only just started. */
function followersExpected(
  { servers }: ExpectationOf<'followers'>,
  run: RunDescription,
  { states, atUs }: Instant,
): readonly ProcessId[] {
  if (servers !== 'everyone else') return servers;
  const { starts } = startTimes(run);
  const latest = starts.filter((start) => start.atUs > atUs - JOIN_US).map(({ server }) => server);
  const leader = electedLeader(states);
  return running(states).filter((id) => id !== leader && !latest.includes(id) && !states.isPaused(id));
}

function followsLeader(id: ProcessId, states: ZabStates): boolean {
  const leader = electedLeader(states);
  const server = serverAt(states, id);
  if (leader === null || server === null) return false;
  const { kind } = server.role;
  return (kind === 'following' || kind === 'observing') && server.currentVote.vote.leader === leader;
}

/** What memory has, whether or not the server serves it to anybody. A server that is down has none. */
function isValueMet({ path, is }: ExpectationOf<'value'>, id: ProcessId, states: ZabStates): boolean {
  const server = serverAt(states, id);
  return server === null ? is === null : dataAt(server, path) === is;
}

function isNodeMet(
  { path, exists, data, version, children }: ExpectationOf<'node'>,
  id: ProcessId,
  states: ZabStates,
): boolean {
  const server = serverAt(states, id);
  const node = server === null ? undefined : znodeAt(server, path);
  if (node === undefined) return server !== null && !exists;
  return (
    exists &&
    (data === null || textOf(node.data ?? '') === data) &&
    (version === null || node.version === version) &&
    (children === null || node.children.keys().join('\n') === children.toSorted(byText).join('\n'))
  );
}

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

export const sessionStateOf = (
  client: ProcessId,
  chronicle: Readonly<Chronicle>,
): AuthoredSessionState | null => sessionOf(chronicle, client)?.state ?? null;

function areEpochsMet(expected: ExpectedEpochs, id: ProcessId, states: ZabStates): boolean {
  const { current, accepted } = epochsOf(states, id);
  return (
    (expected.current === null || expected.current === current) &&
    (expected.accepted === null || expected.accepted === accepted)
  );
}

const isLogMet = ({ endsAt, holds, lacks }: ExpectedLog, id: ProcessId, states: ZabStates): boolean =>
  (endsAt === null || lastLogged(states, id) === endsAt) &&
  holds.every((zxid) => isLogged(states, id, zxid)) &&
  !lacks.some((zxid) => isLogged(states, id, zxid));

function isSyncMet({ learner, mode, rule }: ExpectationOf<'sync'>, { syncs }: Chronicle): boolean {
  const last = syncs.findLast((sync) => sync.learner === learner);
  return last !== undefined && last.mode === mode && (rule === null || last.rule === rule);
}

function areWritesMet(
  { kind, paths }: ExpectationOf<'answered' | 'unanswered'>,
  { writes }: Chronicle,
): boolean {
  if (paths === 'all') {
    const counts = [...writes].map(([, count]) => count);
    const isFit = ({ asked, answered }: { readonly asked: number; readonly answered: number }): boolean =>
      kind === 'answered' ? asked === answered : answered === 0;
    return counts.length > 0 && counts.every(isFit);
  }
  return paths.every((path) => {
    const count = writes.get(path);
    return count !== undefined && (count.asked === count.answered) === (kind === 'answered');
  });
}

function arePropertiesMet(
  { kind, properties }: ExpectationOf<'reached' | 'breaks' | 'holds'>,
  verdicts: readonly PropertyVerdict[],
): boolean {
  return properties.every((name) => {
    const held = verdicts.find((verdict) => verdict.name === name)?.held;
    return held === (kind !== 'breaks');
  });
}

/** These claim something about each entry of one list. */
const LISTS: readonly Expectation['kind'][] = [
  'state',
  'mode',
  'zxid',
  'epoch',
  'log',
  'session',
  'followers',
  'holds',
  'reached',
  'breaks',
];

const isEmptyList = (value: unknown): boolean => Array.isArray(value) && value.length === 0;

/** @returns Why an expectation that is met had nothing to judge; null if it had something. */
export function nothingToJudge(expectation: Expectation, instant: Instant): ExpectationMessage | null {
  const { states } = instant;
  if (isWait(expectation)) return null;
  if (expectation.kind === 'holds') {
    const properties = instant
      .verdicts()
      .flatMap(({ name, exercised, undecided }) =>
        (exercised === 0 || undecided === 'excused') && expectation.properties.includes(name) ? [name] : [],
      );
    return properties.length === 0 ? null : { id: 'unjudged.notExercised', params: { properties } };
  }
  if (Object.values(expectation).some(isEmptyList) && LISTS.includes(expectation.kind))
    return { id: 'unjudged.empty', params: {} };
  if (expectation.kind === 'answered') return onlyRefusals(expectation, instant.chronicle);
  if (
    expectation.kind === 'outage' &&
    expectation.atMostUs !== null &&
    instant.outages().at(-1)?.untilUs === null
  )
    return { id: 'unjudged.outageLasts', params: {} };
  if (
    expectation.kind === 'value' &&
    typeof expectation.at === 'number' &&
    serverAt(states, expectation.at) === null
  )
    return { id: 'unjudged.down', params: { server: expectation.at } };
  const isOfLeader = 'leader' in expectation && expectation.leader !== 'none';
  if (isOfLeader && running(states).every((id) => states.isPaused(id)))
    return { id: 'unjudged.noneRuns', params: {} };
  const empty = namedIn(expectation).find((server) => serversMeant(server, states).length === 0);
  if (empty === undefined) return null;
  return empty === 'leader' || empty === 'a follower'
    ? { id: 'unjudged.noRole', params: { isLeader: empty === 'leader' } }
    : { id: 'unjudged.noneRuns', params: {} };
}

/** A refusal is an answer, but it does not show that the ensemble can write. */
function onlyRefusals(
  { paths: named }: ExpectationOf<'answered' | 'unanswered'>,
  { writes }: Chronicle,
): ExpectationMessage | null {
  const all = named === 'all' ? [...writes].map(([path]) => path) : named;
  const paths = all.filter((path) => writes.get(path)?.refused === writes.get(path)?.answered);
  const isRefused = named === 'all' ? paths.length === all.length : paths.length > 0;
  return isRefused ? { id: 'unjudged.refused', params: { paths } } : null;
}

function namedIn(expectation: Expectation): readonly Whose[] {
  if ('at' in expectation) return [expectation.at];
  if (expectation.kind === 'followers') return expectation.servers === 'everyone else' ? ['running'] : [];
  // `states`, `modes`, `zxids`, `epochs` or `logs`.
  const parts: readonly unknown[] = Object.values(expectation).flat();
  return parts.flatMap((part) => (part as { readonly server?: Whose } | null)?.server ?? []);
}
