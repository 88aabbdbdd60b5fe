/** Checks the options of `zablab fuzz`. */
import {
  type Bug,
  type BugMode,
  bugModes,
  bugNamed,
  bugNames,
  type Release,
  releaseNamed,
  releases,
} from '../../model/index.ts';
import {
  type Account,
  drawStory,
  drawSwarm,
  type FuzzOptions,
  type ProfileName,
  profileNames,
  type Scenario,
  ScenarioError,
  type SearchName,
  searchNames,
  suggest,
  unknownRelease,
} from '../../api/index.ts';
import { readTime } from '../../scenarios/story/syntax/time.ts';
import { optionsOfBug } from '../../search/fuzz/swarm.ts';
import { InputError } from '../terminal/errors.ts';
import { defaultWorkers } from './pool.ts';
import { type Changes, forGeneratedStory, keyAndValue, numberOf, wordsOf } from '../files/changes.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import { partOf, type Shard, shardOf, WHOLE } from './shard.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { harmToFind } from '../files/findOption.ts';

/** The options that determine a campaign, as typed. */
export type CampaignOptions = Changes & {
  readonly [Key in
    | 'profile'
    | 'runs'
    | 'for'
    | 'only'
    | 'shard'
    | 'workers'
    | 'bug'
    | 'search'
    | 'find']?: string;
} & { readonly full?: boolean };

/** The runs that all shards of a campaign are to do together. */
export interface Plan {
  readonly from: number;
  /** Null: as many as fit into a time. */
  readonly runs: number | null;
  readonly shard: Shard;
}

export interface FuzzSetting {
  readonly options: SubjectOptions;
  /** Null: a file is searched. */
  readonly profile: ProfileName | 'clients' | null;
  /** As typed; null: the model is searched. */
  readonly file: string | null;
  /** The story in that file, with the changes. */
  readonly story: Scenario | null;
  /** What is wrong with a configuration, whatever the runs show. */
  readonly objections?: Account;
  /** It has one list of members and loses no disk, and the search is for a split brain. */
  readonly isForOverlaps?: boolean;
  /** The file is a module that exports an invariant. */
  readonly isInvariant?: boolean;
  /** The harm that is aimed at. */
  readonly find: HarmName | null;
  readonly seed: string;
  readonly bug: Bug | null;
  readonly release: Release;
  readonly bugs: BugMode;
  readonly variants: readonly string[];
  readonly settings: readonly string[];
  readonly servers: number | null;
  readonly first: number;
  /** By `--only`. */
  readonly isChosen?: boolean;
  /** Infinity: no limit, only `forMs` counts. */
  readonly runs: number;
  /** Wall time in milliseconds; Infinity: no limit. */
  readonly forMs: number;
  readonly workers: number;
  /** `workers` is only a limit. */
  readonly savesThreads: boolean;
  readonly plan: Plan;
  /** The words after `zablab fuzz` that determine the runs, with the seed. */
  readonly drawOptions: readonly string[];
}

const DEFAULT_RUNS = 1_000;
/** A search for a harm ends when it has found it. */
const RUNS_TO_FIND = 5_000;
/** Where the protocol rules a split brain out, more runs add nothing to the overlaps of leaders. */
const RUNS_FOR_OVERLAPS = 200;
export const RUNS_MAX = 1_000_000_000;
/** The limit of `FuzzOptions`. */
const SERVERS_MAX = 9;
export const WORKERS_MAX = 256;
/** A run's seed is the campaign's seed, a slash and up to ten digits, and must fit into 64 characters. */
const SEED_CHARACTERS_MAX = 53;

/** A search of the model. @throws InputError about the first wrong option. */
export function fuzzSetting(options: CampaignOptions): FuzzSetting {
  const typed = forGeneratedStory(options);
  const { set: settings = [] } = typed;
  const bug = typed.bug === undefined ? null : bugOf(typed.bug);
  // `all` mixes the searches. A single one belongs to a named profile.
  const profile = profileOf(
    typed.profile ?? (typed.search === undefined ? 'all' : (bug?.profile ?? 'everything')),
  );
  const isMixed = profile === 'all' || profile === 'reconfig';
  if (typed.search !== undefined && (isMixed || profile === 'clients'))
    throw new InputError({
      id: 'wrong.together',
      params: { one: `--profile ${profile}`, other: '--search' },
    });
  if (typed.until !== undefined) throw new InputError({ id: 'wrong.untilOfPrograms', params: {} });
  const ofStories = (['full', 'find'] as const).find((name) => typed[name] !== undefined);
  if (ofStories !== undefined && profile === 'clients')
    throw new InputError({
      id: 'wrong.together',
      params: { one: '--profile clients', other: `--${ofStories}` },
    });
  const find = typed.find === undefined ? null : harmToFind(typed.find);
  const release = typed.release === undefined ? bug?.release : releaseOf(typed.release);
  const servers = numberOf('--servers', typed.servers, 1, SERVERS_MAX);
  const limits = limitsOf(typed);
  requireForEveryRun(settings, bug);
  // A harm is sought in the software that the user runs.
  const isAsReleased = find !== null && typed.release !== undefined;
  const bugs = typed.bugs === undefined ? (isAsReleased ? 'as-released' : null) : bugModeOf(typed.bugs);
  const ofBug = isMixed && bug !== null ? optionsOfBug(bug) : null;
  const variants = ofBug?.variants ?? bug?.variants ?? [];
  const drawn: Omit<FuzzOptions, 'profile'> = {
    ...(settings.length === 0 ? {} : { settings }),
    ...(servers === null ? {} : { servers }),
    ...(release === undefined ? {} : { release }),
    ...(ofBug?.isAlsoInNewest === true && typed.release === undefined && { isAlsoInNewest: true }),
    ...(bugs === null ? {} : { bugs }),
    ...(variants.length === 0 ? {} : { variants }),
    ...(typed.search === undefined ? {} : { search: searchOf(typed.search) }),
    // A single run is repeated to look at it: it may have failed late, in a campaign of whole runs.
    ...(typed.full === true || typed.only !== undefined ? {} : { stopsEarly: true }),
    ...(typed.full === true && isMixed && { isFull: true }),
  };
  const isLimited = ['runs', 'for', 'only', 'shard', 'results', 'queue'].some((key) => key in typed);
  // A setting or an open bug may cause a failure, too.
  const isAlone = settings.length === 0 && bugs !== 'as-released';
  const endsAtBug = profile === 'all' && find === null && isAlone && !isLimited && bug?.name;
  return {
    ...limits,
    options:
      profile === 'clients'
        ? { profile, ...drawn }
        : { profile, ...drawn, ...(find !== null && { find }), ...(endsAtBug && { endsAtBug }) },
    find,
    profile,
    file: null,
    story: null,
    bug,
    release: release ?? newestRelease,
    bugs: bugs ?? 'fixed',
    variants,
    settings,
    servers,
    drawOptions: drawOptions(typed, profile, bug, limits.seed),
  };
}

/** Which runs are done, and by how many threads. @throws InputError about the first wrong option. */
export function limitsOf(
  typed: CampaignOptions,
  isForOverlaps = false,
): Pick<FuzzSetting, 'seed' | 'first' | 'runs' | 'forMs' | 'workers' | 'savesThreads' | 'plan'> {
  const seed = seedOf(typed.seed);
  const limits = runLimitsOf(
    typed,
    typed.find === undefined ? DEFAULT_RUNS : isForOverlaps ? RUNS_FOR_OVERLAPS : RUNS_TO_FIND,
  );
  const workers = numberOf('--workers', typed.workers, 1, WORKERS_MAX) ?? defaultWorkers();
  return {
    seed,
    ...limits,
    workers: Math.min(workers, limits.runs),
    savesThreads: typed.workers === undefined,
  };
}

const newestRelease: Release = releases[releases.length - 1] ?? '3.9.5';

function profileOf(word: string): ProfileName | 'clients' {
  const known = [...profileNames, 'clients' as const];
  const profile = known.find((name) => name === word);
  if (profile !== undefined) return profile;
  throw new InputError({ id: 'wrong.profile', params: { word, suggestion: suggest(word, known), known } });
}

function searchOf(word: string): SearchName {
  const search = searchNames.find((name) => name === word);
  if (search !== undefined) return search;
  const params = { word, suggestion: suggest(word, searchNames), known: searchNames };
  throw new InputError({ id: 'wrong.search', params });
}

export function bugOf(word: string): Bug {
  const bug = bugNamed(word);
  if (bug !== null) return bug;
  throw new InputError({ id: 'wrong.bug', params: { word, suggestion: suggest(word, bugNames) } });
}

function releaseOf(word: string): Release {
  const release = releaseNamed(word);
  if (release !== null) return release;
  throw new ScenarioError(['--release'], unknownRelease(word));
}

function bugModeOf(word: string): BugMode {
  const mode = bugModes.find((known) => known === word);
  if (mode !== undefined) return mode;
  throw new InputError({ id: 'wrong.bugMode', params: { word, known: bugModes } });
}

function seedOf(word = '1'): string {
  const found = Array.from(word).length;
  if (found >= 1 && found <= SEED_CHARACTERS_MAX) return word;
  throw new InputError({ id: 'wrong.campaignSeed', params: { found, max: SEED_CHARACTERS_MAX } });
}

function runLimitsOf(
  typed: CampaignOptions,
  usual: number,
): Pick<FuzzSetting, 'first' | 'runs' | 'forMs' | 'plan' | 'isChosen'> {
  const given = (['runs', 'for', 'only', 'shard'] as const).filter((option) => typed[option] !== undefined);
  const [one, other] = given;
  if (one !== undefined && other !== undefined && !(other === 'shard' && one !== 'only'))
    throw new InputError({ id: 'wrong.together', params: { one: `--${one}`, other: `--${other}` } });
  const only = numberOf('--only', typed.only, 0, RUNS_MAX);
  if (only !== null)
    return {
      first: only,
      isChosen: true,
      runs: 1,
      forMs: Number.POSITIVE_INFINITY,
      plan: { from: only, runs: 1, shard: WHOLE },
    };
  const shard = typed.shard === undefined ? WHOLE : shardOf(typed.shard);
  if (typed.for !== undefined) {
    const forMs = wallTime(typed.for);
    if (forMs === null) throw new InputError({ id: 'wrong.wallTime', params: { word: typed.for } });
    const { first } = partOf(RUNS_MAX, shard);
    return { first, runs: Number.POSITIVE_INFINITY, forMs, plan: { from: 0, runs: null, shard } };
  }
  const runs = numberOf('--runs', typed.runs, shard.count, RUNS_MAX) ?? usual;
  return { ...partOf(runs, shard), forMs: Number.POSITIVE_INFINITY, plan: { from: 0, runs, shard } };
}

/** @throws An input error about a value of `--set`, before a thread meets it. */
function requireForEveryRun(settings: readonly string[], bug: Bug | null): void {
  for (const [key] of settings.map(keyAndValue)) {
    if (key.startsWith('start.')) throw new InputError({ id: 'wrong.storySetting', params: { key } });
    if (key === 'variants' && bug !== null)
      throw new InputError({ id: 'wrong.together', params: { one: '--bug', other: '--set variants' } });
  }
  drawStory(drawSwarm({ profile: 'writes', settings }, '1'), '1');
}

/** A month: Node's timers overflow with longer times. */
const WALL_MS_MAX = 30 * 24 * 3_600_000;

/** @returns Milliseconds of a time such as `500ms`, `5m` or `2h`; null if it is not such a time. */
export function wallTime(word: string): number | null {
  const us = readTime(word);
  const ms = typeof us === 'number' ? Math.round(us / 1_000) : 0;
  return ms > 0 && ms <= WALL_MS_MAX ? ms : null;
}

function drawOptions(
  typed: CampaignOptions,
  profile: string,
  bug: Bug | null,
  seed: string,
): readonly string[] {
  return [
    '--profile',
    profile,
    ...(typed.find === undefined ? [] : ['--find', typed.find]),
    ...(typed.servers === undefined ? [] : ['--servers', typed.servers]),
    ...(bug === null ? [] : ['--bug', bug.name]),
    ...(typed.release === undefined ? [] : ['--release', typed.release]),
    ...(typed.bugs === undefined ? [] : ['--bugs', typed.bugs]),
    ...(typed.full === true ? ['--full'] : []),
    ...(typed.search === undefined ? [] : ['--search', typed.search]),
    ...wordsOf({ set: typed.set ?? [] }),
    '--seed',
    seed,
  ];
}
