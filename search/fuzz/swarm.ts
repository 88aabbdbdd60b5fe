/**
 * The configuration of one run, drawn before the run and then fixed. Each run has few kinds of faults and
 * many of each, rather than a few of every kind: a fault that hides a bug in one run is missing in another
 * (swarm testing).
 */
import {
  type Bug,
  type BugMode,
  DEFAULT_RELEASE,
  type NamedRelease,
  type Release,
  releaseMeant,
} from '../../model/index.ts';
import { rulesOf } from '../../model/bugs/ownRules.ts';
import type { AuthoredDisk, AuthoredLatency } from '../../scenarios/story/authored/scenario.ts';
import { applySettings } from '../../scenarios/story/settings.ts';
import { drawHierarchy } from './drawHierarchy.ts';
import { drawRareSettings } from './drawRareSettings.ts';
import { changesMembers, drawMembers } from './drawMembers.ts';
import { drawParts, upTo } from './drawParts.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { DEFAULT_BUGS } from '../../scenarios/story/resolve/bugMode.ts';
import { type DisturbanceName, disturbancesOf } from './disturbances/disturbances.ts';
import type { ProfileName, SwarmSettings, SearchName } from './swarmSettings.ts';
import { drawHalfway } from './drawHalfway.ts';
import { withAge } from './drawAge.ts';

/** The options of a campaign. */
export interface FuzzOptions {
  readonly profile: ProfileName;
  /** How many servers vote, 1 … 9; drawn for each run by default. */
  readonly servers?: number;
  /** The newest release by default. */
  readonly release?: NamedRelease;
  /** Half of the runs have the newest release instead, where the variants are the only bugs. */
  readonly isAlsoInNewest?: boolean;
  /** Bugs that every run has. */
  readonly variants?: readonly string[];
  /** `fixed`: with zablab's fixes of the bugs that are still open. By default each run has its release as it was shipped. */
  readonly bugs?: BugMode;
  /** How faults are drawn: `swarm` by default. The profiles `all` and `reconfig` mix the ways, and refuse it. */
  readonly search?: SearchName;
  /** A run continues to the end of its story after its servers have recovered. */
  readonly isFull?: boolean;
  /** Settings that every run has instead of drawn ones, such as `tickTime=500`. */
  readonly settings?: readonly string[];
}

/** The configuration of one run. Plain data, frozen. */
export interface Swarm extends SwarmSettings {
  readonly kinds: readonly DisturbanceName[];
}

/** @returns The configuration of the run with this seed: the same for the same options. */
export function drawSwarm(options: FuzzOptions, seed: string): Swarm {
  const { profile, servers, search } = options;
  const drawn = drawBasics(options, seed);
  const halfway = profile === 'all' ? drawHalfway(drawn, servers, seed) : null;
  if (halfway !== null) return deepFreeze(withSettings(halfway, options));
  const isChanging = profile === 'all' ? changesMembers(drawn, seed) : profile === 'reconfig';
  const parts = drawParts(drawn, { servers, search }, seed, isChanging ? 'changing' : 'fixed');
  const whole = isChanging ? drawMembers(parts, drawn.kinds, servers, seed) : drawRareSettings(parts, seed);
  return deepFreeze(withSettings(withAge(whole, seed), options));
}

/** Each schedule keeps some of these values, and replaces the others. */
function drawBasics(options: FuzzOptions, seed: string): Swarm {
  const choices = new RandomChoices(seed, 'swarm');
  const { profile, variants = [], bugs = DEFAULT_BUGS } = options;
  const servers = options.servers ?? choices.pick([3, 3, 3, 3, 4, 5, 5, 7]);
  const observers = choices.chance(25) ? choices.between(1, 2) : 0;
  const hierarchy = servers > 2 && choices.chance(12) ? drawHierarchy(choices, upTo(servers)) : null;
  return {
    profile,
    release: releaseOf(options, seed),
    variants,
    bugs,
    servers,
    observers,
    groups: hierarchy?.groups ?? null,
    weights: hierarchy?.weights ?? null,
    ...drawTimes(choices),
    ...drawLimits(choices),
    ...drawLatencies(choices),
    ...drawWrites(choices),
    startsApart: choices.chance(30),
    ...drawFaults(choices, profile),
    core:
      hierarchy === null && choices.chance(40)
        ? drawCore(choices, servers, observers)
        : upTo(servers + observers),
  };
}

export const releaseOf = (
  { release, isAlsoInNewest }: Pick<FuzzOptions, 'release' | 'isAlsoInNewest'>,
  seed: string,
): Release =>
  isAlsoInNewest === true && new RandomChoices(seed, 'release').chance(50)
    ? DEFAULT_RELEASE
    : releaseMeant(release);

/** @returns What `--bug` alone means for a search. */
export const optionsOfBug = ({
  release,
  variants,
  needs,
  needsRelease,
}: Bug): Pick<FuzzOptions, 'release' | 'variants' | 'isAlsoInNewest'> => ({
  release,
  variants: needs === undefined ? variants : [...variants, needs],
  isAlsoInNewest: release !== DEFAULT_RELEASE && variants.length > 0 && needsRelease !== true,
});

/** A follower that dials before its leader listens tries again after a pause, of a second in old releases. The leader must still wait then. */
export const initLimitMin = (release: Release, tickTime: number): number =>
  Math.ceil((2 * rulesOf(release).connectRetryMs) / tickTime);

/** The length of faults and the time allowed for recovery follow from the swarm, so it gets the values that are set. */
function withSettings(given: Swarm, { settings }: FuzzOptions): Swarm {
  const drawn = {
    ...given,
    initLimit: Math.max(given.initLimit, initLimitMin(given.release, given.tickTime)),
  };
  if (settings === undefined) return drawn;
  const { servers, tickTime, disk, handOver } = drawn;
  const plain = {
    zablab: 3,
    ensemble: { servers, tickTime },
    disk,
    handOver,
    steps: [{ at: '0s', start: 'all' }],
  } as const;
  const { ensemble, network, ...story } = applySettings(plain, settings);
  const set = Object.entries({ ...story, ...network, ...ensemble }).filter(([key]) => key in drawn);
  return { ...drawn, ...Object.fromEntries(set), settings: [...settings] };
}

/**
 * Short times, so that a run of a few seconds reaches every time-out, and the time allowed for recovery is
 * tens of seconds.
 */
function drawTimes(
  choices: RandomChoices,
): Pick<Swarm, 'tickTime' | 'initLimit' | 'syncLimit' | 'cnxTimeout' | 'maxNotificationInterval' | 'busyMs'> {
  const tickTime = choices.pick([100, 200, 200, 400]);
  return {
    tickTime,
    initLimit: tickTime > 200 ? choices.between(3, 5) : choices.between(3, 10),
    syncLimit: choices.between(2, 5),
    cnxTimeout: choices.pick([200, 500, 500, 1_000]),
    maxNotificationInterval: choices.pick([400, 1_000, 2_000]),
    busyMs: choices.pick([14_000, 20_000]),
  };
}

function drawLimits(choices: RandomChoices): Pick<Swarm, 'snapCount' | 'counterMax' | 'snapshotSizeFactor'> {
  return {
    snapCount: choices.chance(50) ? null : choices.between(6, 25),
    counterMax: choices.chance(80) ? null : choices.between(6, 15),
    snapshotSizeFactor: choices.pick([null, null, -1, 100]),
  };
}

/**
 * At most a tenth of the shortest time-out. With more latency ZooKeeper does not guarantee that a leader is
 * elected.
 */
function drawLatencies(choices: RandomChoices): Pick<Swarm, 'latency' | 'disk' | 'handOver'> {
  const disk: AuthoredDisk = {
    append: choices.pick(['20us', '10us..200us', '1ms']),
    write: choices.pick(['100us', '100us..5ms']),
    save: choices.pick(['1ms', '1ms..30ms']),
    sync: choices.pick(['100us..1ms', '500us..2ms', '100us..5ms', '100us..40ms', SLOW_NOW_AND_THEN]),
  };
  return {
    latency: choices.pick([
      '500us..2ms',
      '500us..2ms',
      '1ms',
      '100us..10ms',
      { bimodal: { fast: '500us..1ms', slow: '15ms..20ms', slowPercent: 3 } },
    ]),
    disk,
    handOver: choices.pick(['1us', '1us..20us', '1us..500us', '1us..5ms']),
  };
}

const SLOW_NOW_AND_THEN: AuthoredLatency = {
  bimodal: { fast: '200us..1ms', slow: '20ms..90ms', slowPercent: 5 },
};

function drawWrites(
  choices: RandomChoices,
): Pick<Swarm, 'clients' | 'steadyMs' | 'bursts' | 'burstMax' | 'windowMax'> {
  return {
    clients: choices.between(1, 3),
    steadyMs: choices.chance(30) ? choices.pick([150, 400, 1_000]) : null,
    bursts: choices.between(2, 12),
    burstMax: choices.pick([1, 3, 6]),
    windowMax: choices.pick([1, 2, 4]),
  };
}

/** One to six kinds. */
function drawFaults(
  choices: RandomChoices,
  profile: ProfileName,
): Pick<Swarm, 'kinds' | 'disturbances' | 'aimedPercent'> {
  const kinds = [...new Set(choices.shuffled(disturbancesOf(profile)).slice(0, choices.between(1, 6)))];
  return {
    kinds,
    disturbances: Math.max(choices.between(2, 10), kinds.length),
    aimedPercent: choices.pick([0, 50, 90]),
  };
}

/** A majority or more; observers belong to it in some runs. */
function drawCore(choices: RandomChoices, servers: number, observers: number): readonly number[] {
  const voters = upTo(servers);
  const size = choices.between((servers >> 1) + 1, servers);
  const chosen = choices.shuffled(voters).slice(0, size);
  const watching = choices.some(upTo(observers), 50).map((index) => servers + index);
  return [...chosen, ...watching].sort((a, b) => a - b);
}

/** @returns The same plain data, frozen at every level. */
function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    for (const part of Object.values(value)) deepFreeze(part);
  }
  return value;
}
