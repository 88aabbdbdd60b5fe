/** The answer to "what happened?": who led when, why each election began, the outages, and what to do. */
import type { LogOutage, OutageCause } from './outages.ts';
import type { Reign } from './reigns.ts';
import { isId } from './roles.ts';
import { clockOf, seconds, type Statement, stated, type Texts } from './statement.ts';
import type { Timeline } from './timeline.ts';
import { knownBugsOf, troublesOf, unexplainedOf } from './troubles.ts';
import { lastedMs, LONG_WAIT_MS, type Wait, waitsOf } from './waits.ts';
import { logText } from './texts.ts';

export interface LogReport {
  readonly verdict: Texts;
  /** No outage, no server that waits, and no message that needs an action. */
  readonly isHealthy: boolean;
  readonly leaders: readonly Statement[];
  readonly elections: readonly Statement[];
  readonly outages: readonly Statement[];
  readonly troubles: readonly Statement[];
  readonly knownBugs: readonly Statement[];
  readonly notes: readonly Statement[];
  readonly advice: readonly Texts[];
  /** The servers whose logs are missing and would say more. */
  readonly fetch: readonly number[];
}

type Clock = (at: number) => string;

export function reportOf(timeline: Timeline): LogReport {
  const clock = clockOf(timeline);
  const { reigns, outages } = timeline;
  const waits = waitsOf(timeline);
  const own = waits.filter((wait) => isOwn(wait, timeline));
  const elections = [
    ...outages
      .filter(({ cause }) => cause !== 'firstElection')
      .map((outage) => ({ at: outage.from, said: electionOf(outage, clock) })),
    ...own.map((wait) => ({ at: wait.from, said: waitOf(wait, clock) })),
  ]
    .toSorted((a, b) => a.at - b.at)
    .map(({ said }) => said);
  const troubles = troublesOf(timeline, waits);
  const knownBugs = knownBugsOf(timeline);
  const isHealthy =
    outages.length === 0 &&
    own.length === 0 &&
    troubles.length === 0 &&
    reigns.filter(({ to }) => to !== null).length === 0;
  const given = timeline.servers.map(({ id }) => id);
  const needed = [...elections, ...troubles]
    .flatMap(({ needs = [] }) => needs)
    .filter((id) => !given.includes(id));
  const fetch = isHealthy
    ? []
    : [...new Set(needed.length > 0 ? needed : timeline.voters.filter((id) => !given.includes(id)))];
  const advice = [...troubles.toReversed(), ...elections.toReversed(), ...knownBugs].flatMap(
    (one) => one.advice ?? [],
  );
  return {
    verdict: verdictOf(timeline, own, troubles.length, isHealthy),
    isHealthy,
    leaders: reigns.map((reign) => leaderOf(reign, clock)),
    elections,
    outages: outages.map((outage) => outageOf(outage, timeline, clock)),
    troubles,
    knownBugs,
    notes: [...unexplainedOf(timeline), ...notesOf(timeline, clock)],
    advice: [
      ...fetchAdvice(fetch, isHealthy, timeline),
      ...advice.filter(({ en }, index) => advice.findIndex((other) => other.en === en) === index),
    ],
    fetch,
  };
}

/** Whether a wait needs a statement of its own: no outage explains it, and it is more than a start. */
function isOwn(wait: Wait, { outages, tickTime, syncLimit }: Timeline): boolean {
  const { from, to, lost, stints } = wait;
  const slackMs = (syncLimit + 2) * tickTime;
  const isInOutage = outages.some(
    (one) =>
      from >= one.from - (one.before === null ? slackMs : 1_000) &&
      from <= Math.max(one.to ?? from, one.before?.to ?? 0) + 1_000,
  );
  if (isInOutage) return false;
  if (lost !== null) return lost.end?.reason !== 'bug4394' || lastedMs(wait) > LONG_WAIT_MS;
  return to === null && (stints.at(-1)?.end === null || lastedMs(wait) > LONG_WAIT_MS);
}

function fetchAdvice(fetch: readonly number[], isHealthy: boolean, { servers }: Timeline): readonly Texts[] {
  if (fetch.length > 0) return [logText('fetchLogs', { ids: fetch })];
  return isHealthy || servers.length > 1 ? [] : [logText('fetchOtherLogs')];
}

function verdictOf(
  { outages, endAt, reigns, stints }: Timeline,
  waits: readonly Wait[],
  troubles: number,
  isHealthy: boolean,
): Texts {
  if (isHealthy) return reigns.length + stints.length === 0 ? logText('noElection') : logText('healthy');
  const lasted = seconds(outages.reduce((sum, { from, to }) => sum + (to ?? endAt) - from, 0));
  if (outages.at(-1)?.to === null) return logText('endsWithoutLeader');
  if (outages.length > 0) return logText('outages', { outages: outages.length, lasted });
  const open = waits.find(({ to }) => to === null);
  if (open !== undefined) return logText('endsWaiting', open);
  return troubles > 0 ? logText('needsAttention') : logText('electionOnly');
}

function leaderOf(reign: Reign, clock: Clock): Statement {
  const { proof, endProof } = reign;
  return stated(
    proof?.kind === 'established' ? 'shown' : 'inferred',
    [proof, endProof],
    logText('reign', { ...reign, clock }),
  );
}

/** How it is known what happened to the leader, and what to do. */
const causes: Readonly<Record<Exclude<OutageCause, 'firstElection'>, readonly [Statement['basis'], Texts?]>> =
  {
    stopped: ['inferred', logText('checkJournal')],
    closed: ['inferred'],
    silent: ['inferred'],
    paused: ['inferred', logText('checkPauses')],
    cutOff: ['inferred', logText('checkNetwork')],
    lostFollowers: ['shown'],
    rollover: ['shown'],
    restarted: ['inferred', logText('checkJournal')],
    unknown: ['shown'],
  };

function electionOf(outage: LogOutage, clock: Clock): Statement {
  const cause = outage.cause === 'firstElection' ? 'unknown' : outage.cause;
  const [basis, advice] = causes[cause];
  const id = outage.before?.id ?? null;
  const said = logText('election', { at: clock(outage.from), id, cause });
  return stated(basis, outage.proofs, said, { ...(advice && { advice }), needs: [id].filter(isId) });
}

function waitOf(wait: Wait, clock: Clock): Statement {
  const { lost, stints } = wait;
  return stated('shown', [lost?.end ?? stints[0]?.events[0]], logText('wait', { ...wait, clock }), {
    needs: [lost?.leader ?? stints.at(-1)?.leader].filter(isId),
  });
}

function outageOf(outage: LogOutage, { endAt }: Timeline, clock: Clock): Statement {
  const { from, to, proofs, after } = outage;
  const lasted = seconds((to ?? endAt) - from);
  return stated('inferred', [proofs[0], after?.proof], logText('outage', { ...outage, clock, lasted }));
}

function notesOf({ servers, outages, isLimitAssumed, logs }: Timeline, clock: Clock): readonly Statement[] {
  const ofServers = servers.flatMap((server) => {
    const { events, aheadMs } = server;
    const of = (kind: string) => events.filter((event) => event.kind === kind);
    const [restart, expired, truncated] = [
      of('start')
        .slice(events[0]?.kind === 'start' ? 1 : 0)
        .filter(({ lastAt, at }) => lastAt < at)
        .at(-1),
      of('expired'),
      of('truncated').at(-1),
    ];
    const sessions = expired.reduce((sum, { times }) => sum + times, 0);
    const [standalone] = of('standalone');
    const by =
      Math.abs(aheadMs) % 900_000 === 0 ? `${Math.abs(aheadMs) / 3_600_000} h` : seconds(Math.abs(aheadMs));
    return [
      aheadMs !== 0 &&
        stated('inferred', [of('election')[0] ?? events[0]], logText('clockOff', { server, by })),
      restart !== undefined &&
        stated('shown', [restart], logText('restarted', { server, at: clock(restart.at) })),
      standalone !== undefined && stated('shown', [standalone], logText('standalone', { server })),
      truncated !== undefined && stated('shown', [truncated], logText('truncated', { server })),
      sessions > 0 &&
        stated(
          'shown',
          [expired[0]],
          logText('expired', { sessions, at: clock(expired[0]?.at ?? 0), ms: expired[0]?.amount ?? 0 }),
        ),
    ];
  });
  const silence = outages.flatMap(({ proofs }) => proofs).find(({ reason }) => reason === 'silence');
  const cut = logs
    .find(({ isCut }) => isCut)
    ?.streams[0]?.events.find(({ kind }) => kind !== 'setting' && kind !== 'release');
  return [
    ...ofServers,
    isLimitAssumed && silence !== undefined && stated('inferred', [silence], logText('limitAssumed')),
    cut !== undefined && stated('shown', [cut], logText('logCut')),
  ].filter((note) => note !== false);
}
