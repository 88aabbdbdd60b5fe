/** The profile `all`: ensemble, workload, schedule and kinds of faults of a run are drawn independently of each other. */
import { RandomChoices } from '../../run/randomChoices.ts';
import type { AuthoredServerList } from '../../story/authored/authoredEnsemble.ts';
import { DISTURBANCE_MS } from './disturbances/context.ts';
import { type DisturbanceName, disturbancesOfPhases } from './disturbances/disturbances.ts';
import { drawSessionSettings, REQUEST_KINDS } from './drawSessions.ts';
import type { SwarmSettings } from './swarmSettings.ts';

type Parts = Omit<SwarmSettings, 'kinds'> & { readonly kinds: readonly DisturbanceName[] };

/** A leader is replaced within a round, a recovery takes some ten milliseconds, and little happens besides. */
export const OF_ROUNDS = {
  tickTime: 200,
  syncLimit: 3,
  maxNotificationInterval: 400,
  latency: '500us..2ms',
  disk: { append: '20us', write: '100us', save: '1ms', sync: '1ms..5ms' },
  busyMs: 20_000,
  disturbances: 1,
  startsApart: false,
  steadyMs: null,
  bursts: 0,
} as const;

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);

/** Large ensembles cost much and seldom show what three servers do not. */
const SIZES = [...Array<number>(38).fill(3), 1, 2, 4, 4, 4, 5, 5, 5, 5, 5, 5, 7];

/** @param drawn - Its latencies, limits and kinds of faults are kept. @param given - The number of voters, if it is not drawn. */
export function drawParts(drawn: Parts, given: number | undefined, seed: string): Parts {
  const choices = new RandomChoices(seed, 'parts');
  const servers = given ?? (drawn.groups !== null && choices.chance(30) ? drawn.servers : choices.pick(SIZES));
  const isSame = servers === drawn.servers;
  const observers = servers > 1 && choices.chance(20) ? 1 : 0;
  const hasZnodes = choices.chance(50);
  const schedule = drawSchedule(choices, drawn, servers, hasZnodes);
  const ids = upTo(servers + observers);
  const isWeighted = isSame && schedule.search === undefined && drawn.groups !== null;
  return {
    ...drawn,
    servers,
    observers,
    groups: isWeighted ? drawn.groups : null,
    weights: isWeighted ? drawn.weights : null,
    core: !isWeighted && servers > 2 && choices.chance(15) ? others(ids, choices.between(1, servers)) : ids,
    clients: hasZnodes ? choices.between(2, 4) : drawn.clients,
    znodes: hasZnodes ? drawZnodes(choices) : null,
    ensemble: {
      ...drawSettings(choices, ids, servers),
      ...(hasZnodes ? drawSessionSettings(choices) : {}),
    },
    ...schedule,
  };
}

const others = (ids: readonly number[], without: number): readonly number[] => ids.filter((id) => id !== without);

/** Faults at drawn times and after events, in each phase of a recovery, or in rounds that build on each other. */
function drawSchedule(choices: RandomChoices, drawn: Parts, servers: number, hasZnodes: boolean): Partial<Parts> {
  // With fewer than three servers, no quorum has what a damaged log has lost.
  const kinds = drawn.kinds.filter((kind) => servers > 2 || (kind !== 'flipByte' && kind !== 'loseDisk'));
  const way = servers < 3 ? 0 : choices.below(100);
  const brief = {
    busyMs: DISTURBANCE_MS + choices.pick([1_500, 3_000, 5_000]),
    tickTime: choices.pick([200, 200, 400]),
    initLimit: choices.between(3, 5),
    syncLimit: choices.between(2, 3),
  };
  if (way < 25) return { ...brief, kinds: kinds.length > 0 ? kinds : ['restart'] };
  const snapCount = choices.pick(hasZnodes ? [null, 6, 15] : [null, null, 6, 15]);
  const ofPhases = { search: 'phases', snapCount, snapshotSizeFactor: choices.pick([null, null, -1, 100]) } as const;
  if (way < 45)
    return { ...brief, ...ofPhases, kinds: [...disturbancesOfPhases, ...choices.some(kinds, 30)], disturbances: choices.between(3, 8) };
  const kind = choices.pick<DisturbanceName>(
    hasZnodes && choices.chance(60)
      ? ['clientAheadOfServer', 'shortSessions']
      : ['changingMajorities', 'successions', 'successions', 'rejoinsDuringWrites'],
  );
  const isOfClients = kind === 'clientAheadOfServer' || kind === 'shortSessions';
  return {
    ...ofPhases,
    ...OF_ROUNDS,
    kinds: [kind],
    ...(isOfClients && { snapCount: choices.pick([6, 15]), busyMs: 10_000 }),
    // A leader outlasts a delay that a session does not.
    ...(kind === 'shortSessions' && { syncLimit: 8, maxSessionTimeout: choices.pick([400, 1_000, 4_000]) }),
  };
}

/** Few paths and few kinds of requests, so that the same ones meet again and again. */
function drawZnodes(choices: RandomChoices): NonNullable<Parts['znodes']> {
  const paths = choices.pick([['/a'], ['/a', '/a/a'], ['/a', '/a/a', '/a/b'], ['/a', '/b', '/a/a']]);
  const all = upTo(REQUEST_KINDS).map((number) => number - 1);
  const kinds = choices.some(all, choices.pick([30, 60, 100]));
  return { paths, kinds: kinds.length > 0 ? kinds : all, visits: choices.between(4, 20) };
}

function drawSettings(choices: RandomChoices, ids: readonly number[], servers: number): Partial<AuthoredServerList> {
  // What a quorum has logged before the run is committed; a single server may have more.
  // A leader keeps 500 transactions in memory.
  const logged = choices.between(1, 5) + (choices.chance(5) ? 495 : 0);
  const ahead = choices.pick(ids);
  const disks = ids.map((id) => ({ id, zxid: `1.${logged + (id === ahead && id <= servers ? choices.below(3) : 0)}` }));
  return {
    ...(ids.length === 1 && choices.chance(70) && { standalone: true }),
    ...(servers > 1 && choices.chance(10) && { servers: disks }),
    ...(servers > 2 && choices.chance(4) && { leaderServes: false }),
    ...(choices.chance(8) && { startup: choices.pick(['20ms', '300ms']) }),
  };
}
