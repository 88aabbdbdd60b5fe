/** Turns the options of `zablab fuzz` into the subject and the plan of a search. */
import { availableParallelism } from 'node:os';
import {
  type Bug,
  type BugMode,
  bugModes,
  DEFAULT_RELEASE,
  type Release,
  type NamedRelease,
  releaseNamed,
} from '../../model/index.ts';
import type { Account } from '../../scenarios/run/account/account.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { unknownRelease } from '../../scenarios/story/words/wordProblem.ts';
import { drawStory } from '../../search/fuzz/drawStory.ts';
import { isMixed, type ProfileName } from '../../search/fuzz/swarmSettings.ts';
import { type StandIn, standInFor } from '../../scenarios/story/resolve/standIns.ts';
import { DEFAULT_BUGS } from '../../scenarios/story/resolve/bugMode.ts';
import { drawSwarm, type FuzzOptions, optionsOfBug } from '../../search/fuzz/swarm.ts';
import { namesOfBug } from '../../search/subjects/asking.ts';
import { InputError } from '../terminal/errors.ts';
import { type Changes, forGeneratedStory, keyAndValue, numberOf } from '../files/changes.ts';
import type { SubjectOptions } from './subjectOptions.ts';
import { partOf, type Shard, WHOLE } from './shard.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { Options, Values } from '../arguments/declaration.ts';
import { conflict, oneOf, type ReadValues, requireTaken, valuesOf, wordsFor } from '../arguments/values.ts';
import { storyOptions } from '../arguments/sharedOptions.ts';
import { RUNS_MAX, searchOptions } from './searchOptions.ts';
import type { SearchPlan } from '../../search/driver.ts';
import { ScenarioError, type ScenarioWarning } from '../../scenarios/text/mistakes/scenarioError.ts';
import { acceptedBugs } from './acceptOption.ts';
import type { Gaps } from '../../search/overlap/premises.ts';
import { type ClientGuarantee, isClientGuarantee } from '../../search/guarantees/guarantee.ts';
import type { Listed } from '../../search/subject.ts';
import { guidedMessage } from './guidedTexts.ts';
import { faultLimitsOf } from './faultOptions.ts';

/** The options that determine a campaign, as typed. */
export type CampaignOptions = Changes & Omit<Values<typeof searchOptions>, keyof Changes>;

type Given = ReadValues<typeof searchOptions>;

/** The runs that all shards of a campaign are to do together. */
export interface Plan {
  readonly from: number;
  /** Null: as many as fit into a time. */
  readonly runs: number | null;
  readonly shard: Shard;
}

/** Which runs are done, and by how many threads. */
export interface Limits extends Omit<SearchPlan, 'find'> {
  /** Wall time in milliseconds; Infinity: no limit. */
  readonly forMs: number;
  readonly workers: number;
  /** `workers` is only a limit. */
  readonly savesThreads: boolean;
  readonly plan: Plan;
  readonly accept: readonly string[];
}

export interface FuzzSetting extends Limits {
  readonly options: SubjectOptions;
  /** Null: a file is searched. */
  readonly profile: ProfileName | 'clients' | null;
  /** As typed; null: the model is searched. */
  readonly file: string | null;
  /** The story in that file, with the changes. */
  readonly story: Scenario | null;
  /** What is wrong with a configuration, whatever the runs show. */
  readonly objections?: Account;
  /** In a search of a story for a split brain: what keeps the protocol from ruling one out. */
  readonly gaps?: Gaps | undefined;
  /** Of a file, in milliseconds. Generated ensembles each have their own. */
  readonly tickTime?: number;
  /** The file is a module that exports an invariant. */
  readonly isInvariant?: boolean;
  /** Of the run of the story as it is written. */
  readonly warnings?: readonly ScenarioWarning[];
  /** The harm that is aimed at. */
  readonly find: HarmName | null;
  /** The guarantee of clients that `--find` asks about. */
  readonly findOfClients?: ClientGuarantee | null;
  readonly bug: Bug | null;
  readonly release: Release;
  readonly standIns?: readonly StandIn[] | undefined;
  readonly bugs: BugMode;
  readonly variants: readonly string[];
  readonly settings: readonly string[];
  /** Those of `--do`, as typed. */
  readonly addedSteps?: readonly string[] | undefined;
  readonly assumed?: Readonly<Record<string, boolean>> | undefined;
  readonly servers: number | null;
  /** The words after `zablab fuzz` that determine the runs, with the seed. */
  readonly drawOptions: readonly string[];
}

const DEFAULT_RUNS = 1_000;
/** A search for a harm ends when it has found it. */
const RUNS_TO_FIND = 5_000;
/** Where the protocol rules a split brain out, more runs add nothing to the overlaps of leaders. */
const RUNS_FOR_OVERLAPS = 200;
/** Each tries the same faults, with other delays. */
const RUNS_FOR_CLIENTS = 50;
/** The default table of a `zoo.cfg` has fewer single faults. A further thread would list them again, and add 200 MB of memory. */
const FAULTS_OF_ONE_THREAD = 12_000;
/** The limit of `FuzzOptions`. */
const SERVERS_MAX = 9;

/**
 * What the searches of the model and of a file read alike.
 * @throws InputError about the first wrong option.
 */
export function readSearch(typed: CampaignOptions) {
  const given = valuesOf(searchOptions, typed);
  const { bug = null, find: asked = null, set: settings = [], full, seed = '1' } = given;
  const [find, findOfClients] = isClientGuarantee(asked) ? [null, asked] : [asked, null];
  if (findOfClients !== null && (bug !== null || given.runs === 'all'))
    throw conflict(`--find ${findOfClients}`, bug === null ? '--runs all' : '--bug');
  const isEach = given.runs === 'all';
  if (bug !== null && settings.some((setting) => keyAndValue(setting)[0] === 'variants'))
    throw conflict('--bug', '--set variants');
  const declared: Options = searchOptions;
  const isPassed = ([key]: [string, unknown]): boolean =>
    declared[key]?.determines === 'run' && !(key in storyOptions) && !['bug', 'faults', 'find'].includes(key);
  const passed: Pick<Given, 'search'> = Object.fromEntries(Object.entries(given).filter(isPassed));
  return {
    ...given,
    seed,
    bug,
    find,
    findOfClients,
    settings,
    /** The options of the subject, besides those that change its ensemble. */
    passed: {
      ...passed,
      ...(find !== null && { find }),
      ...faultLimitsOf(typed),
      ...(isEach && { isEachFault: true }),
      ...(bug !== null && { asked: namesOfBug(bug) }),
      ...(given.only !== undefined && { isChosen: true }),
      ...(given.only?.bug !== undefined && { chosenBug: given.only.bug }),
      ...(full === true && { isFull: true }),
      ...(typed.accept !== undefined && { accept: acceptedBugs(typed.accept) }),
    },
    words: (profile?: string) => [
      ...wordsFor('run', searchOptions, { ...typed, profile, bug: bug?.name, seed }),
      ...wordsFor('search', searchOptions, { accept: typed.accept, runs: isEach ? 'all' : undefined }),
    ],
  };
}

/** A search of the model. @throws InputError about the first wrong option. */
export function fuzzSetting(options: CampaignOptions): FuzzSetting {
  const typed = forGeneratedStory(options);
  const { bug, find, settings, search, ...given } = readSearch(typed);
  // `all` mixes the searches. A single one belongs to a named profile.
  const profile = given.profile ?? (search === undefined ? 'all' : (bug?.profile ?? 'writes'));
  if (search !== undefined && isMixed(profile)) throw conflict(`--profile ${profile}`, '--search');
  requireTaken(searchOptions, typed, profile === 'clients' ? profile : 'model', (option) =>
    profile === 'clients'
      ? conflict('--profile clients', option)
      : new InputError({ id: 'wrong.onlyOfPrograms', params: { option } }),
  );
  const release = typed.release === undefined ? bug?.release : releaseOf(typed.release);
  const servers = numberOf('--servers', typed.servers, 1, SERVERS_MAX);
  requireForEveryRun(settings);
  const bugs = typed.bugs === undefined ? null : oneOf(bugModes)(typed.bugs, '--bugs');
  const ofBug = isMixed(profile) && bug !== null ? optionsOfBug(bug) : null;
  const variants = ofBug?.variants ?? bug?.variants ?? [];
  const drawn: Omit<FuzzOptions, 'profile'> = {
    ...(settings.length === 0 ? {} : { settings }),
    ...(servers === null ? {} : { servers }),
    ...(release === undefined ? {} : { release }),
    ...(ofBug?.isAlsoInNewest === true && typed.release === undefined && { isAlsoInNewest: true }),
    ...(bugs === null ? {} : { bugs }),
    ...(variants.length === 0 ? {} : { variants }),
    ...given.passed,
  };
  const isLimited = ['runs', 'for', 'only', 'shard', 'results', 'queue'].some((key) => key in typed);
  // A setting may cause a failure, too.
  const isAlone = settings.length === 0;
  const endsAtBug = profile === 'all' && find === null && isAlone && !isLimited && bug !== null;
  return {
    ...limitsOf(typed),
    options:
      profile === 'clients' ? { profile, ...drawn } : { profile, ...drawn, ...(endsAtBug && { endsAtBug }) },
    find,
    profile,
    file: null,
    story: null,
    bug,
    release: release ?? DEFAULT_RELEASE,
    standIns: standInFor(typed.release as NamedRelease | undefined, ['ensemble', 'release']),
    bugs: bugs ?? DEFAULT_BUGS,
    variants,
    settings,
    servers,
    drawOptions: given.words(profile),
  };
}

/** @param listed - Of a story or a `zoo.cfg`. @throws InputError about the first wrong option. */
export function limitsOf(typed: CampaignOptions, isForOverlaps = false, listed?: Listed): Limits {
  const {
    seed = '1',
    only: chosen,
    shard = WHOLE,
    for: forMs = Infinity,
    find,
    workers,
  } = valuesOf(searchOptions, typed);
  const only = chosen?.run;
  const ofTable = listed?.defaultRuns ?? DEFAULT_RUNS;
  const usual =
    find === undefined ? ofTable : isForOverlaps ? RUNS_FOR_OVERLAPS : Math.max(ofTable, RUNS_TO_FIND);
  const each = typed.runs === 'all' ? listed : undefined;
  if (typed.runs === 'all' && !listed) throw new InputError(guidedMessage('each.needsStory'));
  if (each) numberOf('--only', only?.toString(), 0, each.runs - 1);
  else if (typed.runs !== undefined && only !== undefined) throw conflict('--runs', '--only');
  const all = each ? Math.max(each.runs, shard.count) : numberOf('--runs', typed.runs, shard.count, RUNS_MAX);
  const asked = only === undefined ? (all ?? (isClientGuarantee(find) ? RUNS_FOR_CLIENTS : usual)) : 1;
  const plan = { from: only ?? 0, runs: forMs === Infinity ? asked : null, shard };
  const part = partOf(plan.runs ?? RUNS_MAX, shard);
  const runs = plan.runs === null ? Infinity : part.runs;
  const accept = acceptedBugs(typed.accept);
  const isShortTable = listed !== undefined && plan.runs === ofTable && listed.faults <= FAULTS_OF_ONE_THREAD;
  const threads = {
    workers: Math.min(workers ?? (isShortTable ? 1 : availableParallelism()), runs),
    savesThreads: workers === undefined && !each,
  };
  return {
    seed,
    first: only ?? part.first,
    isChosen: only !== undefined,
    runs,
    forMs,
    plan,
    accept,
    ...(listed && { listed }),
    ...(each && { isEachFault: true }),
    ...threads,
  };
}

function releaseOf(word: string): Release {
  const release = releaseNamed(word);
  if (release !== null) return release;
  throw new ScenarioError(['--release'], unknownRelease(word));
}

/** @throws An input error about a value of `--set`, before a thread meets it. */
function requireForEveryRun(settings: readonly string[]): void {
  for (const [key] of settings.map(keyAndValue)) {
    if (key.startsWith('start.')) throw new InputError({ id: 'wrong.storySetting', params: { key } });
  }
  drawStory(drawSwarm({ profile: 'writes', settings }, '1'), '1');
}
