/** Ensemble, workload, schedule and kinds of faults of a run are drawn independently of each other. */
import { losesData } from '../../scenarios/story/verbs/faults.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredServerList } from '../../scenarios/story/authored/authoredEnsemble.ts';
import { DISTURBANCE_MS } from './disturbances/context.ts';
import { type DisturbanceName, disturbancesOf, disturbancesOfPhases } from './disturbances/disturbances.ts';
import { drawSessionSettings, REQUEST_KINDS } from './drawSessions.ts';
import { isMixed, type ProfileName, type SearchName, type SwarmSettings } from './swarmSettings.ts';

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

export const upTo = (count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => index + 1);

/** Large ensembles cost much and seldom show what three servers do not. */
const SIZES = [...Array<number>(38).fill(3), 1, 2, 4, 4, 4, 5, 5, 5, 5, 5, 5, 7];

/** Of 100 runs: faults at drawn times and after events, in each phase of a recovery, or in rounds that build on each other. */
const SHARES = {
  timed: 16,
  phases: 6,
  comeback: 22,
  changingMajorities: 12,
  rejoinsDuringWrites: 9,
  changesDuringSnapshots: 10,
  movingClients: 6,
  shortSessions: 5,
  clientAheadOfServer: 3,
  interruptedElections: 4,
  neededDisk: 4,
  readOnlyServer: 1,
  lateJoiner: 2,
} as const;

type Schedule = keyof typeof SHARES;

/** A run whose members change gets another schedule, and keeps limits and requests of this one. */
const SHARES_BEFORE_CHANGES = {
  timed: 20,
  phases: 8,
  comeback: 24,
  changingMajorities: 13,
  rejoinsDuringWrites: 12,
  changesDuringSnapshots: 11,
  movingClients: 5,
  shortSessions: 4,
  clientAheadOfServer: 3,
} as const;

const schedulesOf = (shares: Partial<Record<Schedule, number>>): readonly Schedule[] =>
  Object.entries(shares).flatMap(([name, share]) => Array<Schedule>(share).fill(name as Schedule));

const SCHEDULES = { fixed: schedulesOf(SHARES), changing: schedulesOf(SHARES_BEFORE_CHANGES) };
const OF_CLIENTS: readonly Schedule[] = [
  'changesDuringSnapshots',
  'movingClients',
  'shortSessions',
  'clientAheadOfServer',
  'readOnlyServer',
];

/** Of the profiles that are not mixed, only the named one has these schedules. */
const OWN_SCHEDULES: Readonly<Partial<Record<Schedule, ProfileName>>> = {
  ...Object.fromEntries(OF_CLIENTS.map((way) => [way, 'sessions'])),
  interruptedElections: 'elections',
  neededDisk: 'disk',
};

function hasSchedule(profile: ProfileName, search: SearchName, way: Schedule): boolean {
  if (isMixed(profile)) return true;
  if (way === 'timed') return search !== 'phases';
  const owner = OWN_SCHEDULES[way];
  return owner === undefined
    ? search === 'phases'
    : owner === profile && (search === 'swarm' || search === 'phases');
}

interface Asked {
  /** The number of voters, if it is not drawn. */
  readonly servers: number | undefined;
  readonly search: SearchName | undefined;
}

/** @param drawn - Its latencies, limits and kinds of faults are kept. */
export function drawParts(
  drawn: Parts,
  { servers: given, search = 'swarm' }: Asked,
  seed: string,
  members: keyof typeof SCHEDULES,
): Parts {
  const choices = new RandomChoices(seed, 'parts');
  const { profile } = drawn;
  // Most faults of a profile need links, or a quorum without the server that they hit.
  const sizes = SIZES.filter((size) => size > 2 || isMixed(profile));
  const size = given ?? (drawn.groups !== null && choices.chance(30) ? drawn.servers : choices.pick(sizes));
  const ways = SCHEDULES[members].filter((way) => hasSchedule(profile, search, way));
  const way = size > 2 ? choices.pick(ways) : search === 'phases' ? 'phases' : 'timed';
  const isOfClients = OF_CLIENTS.includes(way);
  const isSmall = members === 'fixed' && given === undefined && isOfClients;
  const servers = isSmall ? 3 : size;
  const isSame = servers === drawn.servers;
  const observers = servers > 1 && choices.chance(isOfClients ? 10 : way === 'comeback' ? 75 : 30) ? 1 : 0;
  const hasZnodes = isMixed(profile)
    ? isOfClients || choices.chance(way === 'timed' ? 55 : way === 'phases' ? 35 : 10)
    : profile === 'sessions';
  const schedule =
    way === 'timed'
      ? drawTimed(choices, drawn, servers, search)
      : drawPhased(choices, drawn, servers, way, members);
  const ids = upTo(servers + observers);
  const isWeighted = isSame && way === 'timed' && drawn.groups !== null;
  return {
    ...drawn,
    servers,
    observers,
    groups: isWeighted ? drawn.groups : null,
    weights: isWeighted ? drawn.weights : null,
    core: !isWeighted && servers > 2 && choices.chance(15) ? others(ids, choices.between(1, servers)) : ids,
    clients: hasZnodes ? choices.between(2, 4) : drawn.clients,
    znodes: hasZnodes ? drawZnodes(choices, isOfClients ? [0, 4] : [4, 16]) : null,
    ensemble: {
      ...drawSettings(choices, ids, servers, way === 'comeback'),
      ...(hasZnodes ? drawSessionSettings(choices) : {}),
    },
    ...schedule,
    // Each rollover is an election, which ends what the clients of these schedules have begun.
    ...(members === 'fixed' && isOfClients && { counterMax: null }),
  };
}

const others = (ids: readonly number[], without: number): readonly number[] =>
  ids.filter((id) => id !== without);

/** With fewer than three servers, no quorum has what a damaged log has lost. */
const survivable = (kinds: readonly DisturbanceName[], servers: number): readonly DisturbanceName[] =>
  kinds.filter((kind) => servers > 2 || !losesData(kind));

const drawBrief = (choices: RandomChoices): Partial<Parts> => ({
  busyMs: DISTURBANCE_MS + choices.pick([1_000, 2_000, 4_000]),
  tickTime: choices.pick([200, 200, 400]),
  initLimit: choices.between(3, 5),
  syncLimit: choices.between(2, 3),
});

/** Two leaders overlap for longer than a session lasts only if the ticks are long. */
const OF_SPLIT_BRAIN = {
  busyMs: 60_000,
  tickTime: 800,
  syncLimit: 3,
  disturbances: 12,
  aimedPercent: 30,
  steadyMs: 1_000,
} as const;

function drawTimed(
  choices: RandomChoices,
  drawn: Parts,
  servers: number,
  search: SearchName,
): Partial<Parts> {
  const timed = {
    ...drawBrief(choices),
    ...(drawn.profile === 'split-brain' && OF_SPLIT_BRAIN),
    ...(search !== 'swarm' && { search }),
  };
  const ofProfile = disturbancesOf(drawn.profile);
  if (search === 'random')
    return { ...timed, kinds: survivable([...new Set(ofProfile)], servers), aimedPercent: 0 };
  // A server that crashes hides that its disk has failed, so some runs have nothing else.
  if (ofProfile.includes('failDisk') && choices.chance(15))
    return { ...timed, kinds: ['failDisk', 'fillDisk', 'slowDisk'], aimedPercent: 30 };
  const kinds = survivable(drawn.kinds, servers);
  return { ...timed, kinds: kinds.length > 0 ? kinds : ['restart'] };
}

function drawPhased(
  choices: RandomChoices,
  drawn: Parts,
  servers: number,
  way: Exclude<Schedule, 'timed'>,
  members: keyof typeof SCHEDULES,
): Partial<Parts> {
  const brief = drawBrief(choices);
  const snapCount = choices.pick([null, null, 2, 6, 15]);
  const ofPhases = {
    search: 'phases',
    snapCount,
    snapshotSizeFactor: choices.pick([null, -1, 1, 1]),
  } as const;
  if (way === 'phases')
    return {
      ...brief,
      ...ofPhases,
      kinds: [...disturbancesOfPhases, ...choices.some(survivable(drawn.kinds, servers), 30)],
      disturbances: choices.between(3, 8),
    };
  return {
    ...ofPhases,
    ...OF_ROUNDS,
    // Rounds have time for a sync that is slow now and then, not for disks that are always slow.
    ...(typeof drawn.disk.sync === 'object' && { disk: { ...OF_ROUNDS.disk, sync: drawn.disk.sync } }),
    kinds: [way],
    ...(OF_CLIENTS.includes(way) && { snapCount: choices.pick([2, 6, 15]), busyMs: 8_000 }),
    ...(way === 'changesDuringSnapshots' && {
      snapCount: choices.pick(members === 'fixed' ? [2, 2, 4] : [4, 8, 12]),
    }),
    ...(way === 'comeback' && {
      snapCount: choices.pick([null, null, null, 6]),
      counterMax: null,
      snapshotSizeFactor: choices.pick([null, 1, 1, -1]),
    }),
    ...(way === 'movingClients' && choices.chance(40) && { syncLimit: 12, maxSessionTimeout: 1_200 }),
    ...(way === 'rejoinsDuringWrites' && { busyMs: 14_000 }),
    // A leader outlasts a delay that a session does not.
    ...(way === 'shortSessions' && { syncLimit: 8, maxSessionTimeout: choices.pick([400, 400, 1_000]) }),
  };
}

/** Few paths and few kinds of requests, so that the same ones meet again and again. */
function drawZnodes(
  choices: RandomChoices,
  visits: readonly [min: number, max: number],
): NonNullable<Parts['znodes']> {
  const paths = choices.pick([['/a'], ['/a', '/a/a'], ['/a', '/a/a', '/a/b'], ['/a', '/b', '/a/a']]);
  const all = upTo(REQUEST_KINDS).map((number) => number - 1);
  const kinds = choices.some(all, choices.pick([30, 60, 100]));
  return { paths, kinds: kinds.length > 0 ? kinds : all, visits: choices.between(...visits) };
}

function drawSettings(
  choices: RandomChoices,
  ids: readonly number[],
  servers: number,
  isFresh: boolean,
): Partial<AuthoredServerList> {
  const disks = drawDisks(choices, ids, servers);
  return {
    ...(ids.length === 1 && choices.chance(70) && { standalone: true }),
    ...(servers > 1 && !isFresh && choices.chance(12) && { servers: disks }),
    ...(servers > 2 && choices.chance(4) && { leaderServes: false }),
    ...(choices.chance(8) && { startup: choices.pick(['20ms', '300ms']) }),
  };
}

/** Disks with a history. */
export function drawDisks(
  choices: RandomChoices,
  ids: readonly number[],
  servers: number,
): AuthoredServerList['servers'] {
  // What a quorum has logged before the run is committed; a single server may have more.
  // A leader keeps 500 transactions in memory.
  const logged = choices.between(1, 5) + (choices.chance(5) ? 495 : 0);
  const ahead = choices.pick(ids);
  return ids.map((id) => ({
    id,
    zxid: `1.${logged + (id === ahead && id <= servers ? choices.below(3) : 0)}`,
  }));
}
