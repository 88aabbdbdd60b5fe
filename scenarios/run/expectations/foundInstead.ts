/** What was found instead of an expectation that is not met, in the sentences that expectations have. */
import { dataAt, electedLeader, serverMode, znodeAt } from '../../../model/index.ts';
import type { ProcessId } from '../../../sim/index.ts';
import { type Instant, longestOutageUs, notServing, serversMeant, sessionStateOf } from './expectation.ts';
import { probeFailure } from './gates.ts';
import type { Expectation, ExpectationOf, RunDescription, Whose } from '../../story/resolve/resolved.ts';
import type { ExpectationMessage } from '../../text/words.ts';
import { clientLabel } from '../narration/processes.ts';
import {
  epochsOf,
  establishedLeader,
  isLogged,
  lastLogged,
  modeOf,
  serverAt,
  type ZabStates,
} from '../serverFacts.ts';
import { outageText } from '../outages/outageText.ts';
import { writableLeader } from '../outages/service.ts';

/** @returns A sentence that is true at this instant; null if the expectation already says all there is to say. */
export function foundInstead(
  expectation: Expectation,
  run: Pick<RunDescription, 'ensemble'>,
  instant: Instant,
): ExpectationMessage | null {
  const { states } = instant;
  const all = run.ensemble.servers.map(({ id }) => id);
  switch (expectation.kind) {
    case 'leader': {
      const leader = electedLeader(states);
      return leader === null ? statesOf(all, states) : { id: 'expect.leader', params: { leader } };
    }
    case 'established': {
      const leader = establishedLeader(states);
      return leader === null ? statesOf(all, states) : { id: 'expect.established', params: { leader } };
    }
    case 'followers':
      return statesOf(all, states);
    case 'state':
      return statesOf(named(expectation.states, states), states);
    case 'mode':
      return modesOf(named(expectation.modes, states), states);
    case 'value':
      return valueOf(expectation, states);
    case 'zxid':
      return zxidsOf(named(expectation.zxids, states), states);
    case 'epoch':
      return epochsFound(expectation, states);
    case 'log':
      return logsFound(expectation, states);
    case 'sync':
      return syncOf(expectation, instant);
    case 'answered':
    case 'unanswered':
      return writesOf(expectation, instant);
    case 'outage':
      return outageFound(expectation, run, instant);
    case 'node':
      return nodeFound(expectation, states);
    case 'session': {
      const sessions = expectation.sessions.flatMap(({ client }) => {
        const state = sessionStateOf(client, instant.chronicle);
        return state === null ? [] : [{ client: clientLabel({ run }, client), state }];
      });
      return sessions.length === 0 ? null : { id: 'expect.sessions', params: { sessions } };
    }
    case 'serving':
      return awaitedServers(expectation, states) ?? statesOf(all, states);
    case 'reconfigured': {
      const voters = serverAt(states, writableLeader(states) ?? -1)?.config.quorum.voters;
      return voters === undefined ? statesOf(all, states) : { id: 'found.voters', params: { voters } };
    }
    case 'reached':
    case 'breaks':
    case 'holds':
      return propertiesOf(expectation, instant);
  }
}

/** @returns What keeps each server from passing the gate of a wait; null if the wait lacks no server. */
function awaitedServers(wait: ExpectationOf<'serving'>, states: ZabStates): ExpectationMessage | null {
  const { gate } = wait;
  const missing = notServing(wait, states);
  if (missing.length === 0) return null;
  const down = missing.filter((id) => serverAt(states, id) === null);
  const running = missing.filter((id) => !down.includes(id));
  if (gate === undefined) return { id: 'found.notServing', params: { down, idle: running } };
  const probed = byValue(running, (id) => probeFailure(gate, id, states)).flatMap(
    ({ value: why, servers }) => (why === null ? [] : { why, servers }),
  );
  return { id: 'found.notServing', params: { down, idle: [], probed } };
}

/** The servers that an expectation names, each once. */
const named = (expected: readonly { readonly server: Whose }[], states: ZabStates): readonly ProcessId[] => [
  ...new Set(expected.flatMap(({ server }) => serversMeant(server, states))),
];

/** @returns Each value that was found, with the servers that have it. */
function byValue<Value>(
  servers: readonly ProcessId[],
  valueAt: (id: ProcessId) => Value,
): readonly { readonly value: Value; readonly servers: readonly ProcessId[] }[] {
  const values = [...new Set(servers.map(valueAt))];
  return values.map((value) => ({ value, servers: servers.filter((id) => valueAt(id) === value) }));
}

function statesOf(servers: readonly ProcessId[], states: ZabStates): ExpectationMessage {
  const found = byValue(servers, (id) => serverMode(serverAt(states, id)) ?? 'down');
  return {
    id: 'expect.states',
    params: { states: found.map(({ value, servers: same }) => ({ state: value, servers: same })) },
  };
}

function modesOf(servers: readonly ProcessId[], states: ZabStates): ExpectationMessage {
  const found = byValue(servers, (id) => modeOf(serverAt(states, id)));
  return {
    id: 'expect.modes',
    params: { modes: found.map(({ value, servers: same }) => ({ mode: value, servers: same })) },
  };
}

function zxidsOf(servers: readonly ProcessId[], states: ZabStates): ExpectationMessage {
  const down = servers.filter((id) => serverAt(states, id) === null);
  if (down.length > 0) return modesOf(down, states);
  const found = byValue(servers, (id) => serverAt(states, id)?.database.lastProcessedZxid ?? 0);
  return {
    id: 'expect.zxids',
    params: { zxids: found.map(({ value, servers: same }) => ({ zxid: value, servers: same })) },
  };
}

/** The first server that has another value, or none. */
function valueOf({ at, path, is }: ExpectationOf<'value'>, states: ZabStates): ExpectationMessage | null {
  for (const server of serversMeant(at, states)) {
    const running = serverAt(states, server);
    if (running === null) return modesOf([server], states);
    const value = dataAt(running, path);
    if (value === is) continue;
    return value === null
      ? { id: 'expect.noValue', params: { server, path } }
      : { id: 'expect.value', params: { server, path, is: value } };
  }
  return null;
}

/** The first server that has something else there. */
function nodeFound({ at, path }: ExpectationOf<'node'>, states: ZabStates): ExpectationMessage | null {
  for (const server of serversMeant(at, states)) {
    const running = serverAt(states, server);
    if (running === null) return modesOf([server], states);
    const node = znodeAt(running, path);
    const found = { data: dataAt(running, path), version: node?.version ?? null };
    const children = node?.children.keys() ?? null;
    return {
      id: 'expect.node',
      params: { server, path, exists: node !== undefined, ...found, children },
    };
  }
  return null;
}

/** Only those of the two epochs that the expectation names. */
function epochsFound({ epochs }: ExpectationOf<'epoch'>, states: ZabStates): ExpectationMessage {
  const found = epochs.flatMap(({ server, current, accepted }) =>
    serversMeant(server, states).map((id) => {
      const own = epochsOf(states, id);
      return {
        servers: [id],
        current: current === null ? null : own.current,
        accepted: accepted === null ? null : own.accepted,
      };
    }),
  );
  return { id: 'expect.epochs', params: { epochs: found } };
}

/** Only what differs from the expectation. */
function logsFound({ logs }: ExpectationOf<'log'>, states: ZabStates): ExpectationMessage {
  const found = logs.flatMap(({ server, endsAt, holds, lacks }) =>
    serversMeant(server, states).map((id) => {
      const end = lastLogged(states, id);
      return {
        servers: [id],
        endsAt: endsAt === null || endsAt === end ? null : end,
        holds: lacks.filter((zxid) => isLogged(states, id, zxid)),
        lacks: holds.filter((zxid) => !isLogged(states, id, zxid)),
      };
    }),
  );
  const differing = found.filter((log) => log.endsAt !== null || log.holds.length + log.lacks.length > 0);
  return { id: 'expect.logs', params: { logs: differing } };
}

function syncOf({ learner }: ExpectationOf<'sync'>, { chronicle }: Instant): ExpectationMessage {
  const last = chronicle.syncs.findLast((sync) => sync.learner === learner);
  if (last === undefined) return { id: 'found.noSync', params: { learner } };
  return { id: 'expect.sync', params: { learner, mode: last.mode, rule: last.rule } };
}

/** The writes that make the expectation wrong. */
function writesOf(
  { kind, paths }: ExpectationOf<'answered' | 'unanswered'>,
  { chronicle: { writes } }: Instant,
): ExpectationMessage {
  const counts = new Map(writes);
  if (paths === 'all') {
    let [asked, answered] = [0, 0];
    for (const count of counts.values()) {
      asked += count.asked;
      answered += count.answered;
    }
    return { id: 'found.answeredOf', params: { asked, answered } };
  }
  const unknown = paths.filter((path) => !counts.has(path));
  if (unknown.length > 0) return { id: 'found.notAsked', params: { paths: unknown } };
  const isAnswered = (path: string): boolean => counts.get(path)?.asked === counts.get(path)?.answered;
  return kind === 'answered'
    ? { id: 'expect.unanswered', params: { paths: paths.filter((path) => !isAnswered(path)) } }
    : { id: 'expect.answered', params: { paths: paths.filter(isAnswered) } };
}

function propertiesOf(
  { kind, properties }: ExpectationOf<'reached' | 'breaks' | 'holds'>,
  instant: Instant,
): ExpectationMessage | null {
  if (kind === 'reached') return null;
  const verdicts = instant.verdicts();
  const wrong = properties.filter(
    (name) => verdicts.find((verdict) => verdict.name === name)?.held === (kind === 'breaks'),
  );
  return { id: kind === 'breaks' ? 'expect.holds' : 'expect.breaks', params: { properties: wrong } };
}

function outageFound(
  expectation: ExpectationOf<'outage'>,
  { ensemble }: Pick<RunDescription, 'ensemble'>,
  instant: Instant,
): ExpectationMessage {
  const longestUs = longestOutageUs(instant, expectation);
  const outage = instant.outages().find((one) => (one.untilUs ?? instant.atUs) - one.fromUs === longestUs);
  const why = outage && longestUs > 0 ? outageText(outage) : null;
  if (
    !why ||
    why.id === 'outage.notLogged' ||
    why.id === 'outage.onlyServer' ||
    why.id === 'outage.rivalLeaders'
  )
    return { id: 'found.outage', params: { longestUs } };
  const reason = { id: why.id, leader: 0, missing: [], ...why.params };
  // Followers wait this long for a silent leader.
  const limitUs = ensemble.syncLimit * ensemble.tickTime * 1_000;
  const isWait = reason.withoutQuorumUs === 0 && Math.abs(longestUs - limitUs) < limitUs / 2;
  return {
    id: 'found.outage',
    params: {
      longestUs,
      reason,
      ...(isWait && { limitUs }),
      ...(outage?.untilUs === null && { isOpen: true }),
    },
  };
}
