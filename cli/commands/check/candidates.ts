/** Lists what `zablab check` checks: built-in stories, the files of its paths, and random runs. */
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { applySettings } from '../../../scenarios/story/settings.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { checkCommand } from './declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError, inputErrorLine } from '../../terminal/errors.ts';
import {
  type Changes,
  forGeneratedStory,
  refuseChanges,
  SERVERS_MAX,
  settingsOf,
} from '../../files/changes.ts';
import { type CheckedFile, filesOf } from './checkedFiles.ts';
import { STORY_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { untilOf } from '../../live/programs/programStory.ts';
import { fileSetting } from '../../search/fileSetting.ts';
import { type CampaignOptions, fuzzSetting, limitsOf } from '../../search/fuzzOptions.ts';
import { type Shard, WHOLE } from '../../search/shard.ts';
import { casesIn, openInput } from '../../stories/storySource.ts';
import { LOCAL_PAGE, pageAddress } from '../../files/link.ts';
import { isRed } from '../../output/report/record.ts';
import { isReported } from '../../output/report/reports.ts';
import { capsuleCandidate } from './checkCapsule.ts';
import { homeworkMarks } from './checkHomework.ts';
import { type Candidate, skippedCandidate } from './checkResult.ts';
import { codeCandidate, hasProgram } from './checkProgram.ts';
import { searchCandidate } from './checkSearch.ts';
import { storyCandidate } from './checkStory.ts';
import { checkMessage } from './texts.ts';
import { valuesOf } from '../../arguments/values.ts';
import { acceptedBugs } from '../../search/acceptOption.ts';
import { guidedMessage } from '../../search/guidedTexts.ts';
import { faultLimitsOf } from '../../search/faultOptions.ts';
import { objectionsOf } from '../../stories/prepareRun.ts';

type SelectionOptions = OptionsOf<typeof checkCommand>;

interface Selection {
  /** There are fewer files than shards, and this one has none. */
  readonly isIdleShard: boolean;
  readonly candidates: readonly Candidate[];
  /** Paths of the files that are checked. */
  readonly files: readonly string[];
}

interface Setting {
  /** Without `until`, which is only for programs. */
  readonly changes: Changes;
  readonly until: string | undefined;
  /** Of each search; null: there is none. */
  readonly search: CampaignOptions | null;
  readonly page: string | null;
  readonly isDetailed: boolean;
}

/** @param paths - As typed; none: only what is built in. @throws InputError before anything runs. */
export async function selection(
  paths: readonly string[],
  typed: SelectionOptions,
  context: Context,
): Promise<Selection> {
  const { shard = WHOLE, fuzz } = valuesOf(checkCommand.options, typed);
  const {
    until,
    homework,
    noBuiltIn,
    builtIn: hasBuiltIn = paths.length === 0 && noBuiltIn !== true,
    ...options
  } = typed;
  const page = pageAddress(typed.page, context.io.env);
  const all = await filesOf(paths, typed.exclude ?? [], context.io);
  const files = all.filter((file) => 'subject' in file);
  requireUsed(paths, files, { ...options, builtIn: hasBuiltIn });
  if (untilOf(typed.until) !== null && !(await hasProgram(files, context)))
    throw new InputError({ id: 'wrong.onlyOfPrograms', params: { option: '--until' } });
  const lists = files.filter(({ subject }) => subject === 'homework');
  if (homework !== undefined && lists.length === 0) throw new InputError(checkMessage('wrong.noHomework'));
  const searched = files.filter(isChangeable).length + Number(hasBuiltIn);
  // With `--fuzz`, the seed is that of the search.
  const search =
    fuzz === undefined
      ? null
      : { ...(fuzz === 'all' && { maxFaults: '1' }), ...options, ...limitOfEach(fuzz, searched, shard) };
  const changes = search === null ? options : { ...options, seed: undefined };
  requireValid(changes);
  faultLimitsOf(typed);
  if (search !== null) limitsOf(fuzz === 'all' ? options : search);
  else if (paths.length > 0 && !files.some(isChangeable)) refuseChanges(changes, files[0]?.shown ?? '');
  const setting = { changes, until, search, page, isDetailed: typed.detail === true };
  const builtIn = hasBuiltIn
    ? builtInStories(
        paths.length === 0 && search === null ? changes : {},
        { page, isOnlyCounted: typed.detail !== true && !isReported(typed, context) },
        context,
      )
    : [];
  // Shards take turns with stories and files, and each does its part of every search.
  const isOwn = (index: number): boolean => index % shard.count === shard.index - 1;
  const candidates = builtIn.filter((_, index) => isOwn(index));
  const marksOf = homeworkMarks(lists, homework?.trim(), context);
  for (const file of all) {
    if (!('subject' in file)) {
      candidates.push(skippedCandidate({ ...file, subject: 'other' }, context.text(file.why)));
      continue;
    }
    const own = file.subject === 'homework' ? null : once(candidateOf(file, setting, context));
    if (
      isOwn(builtIn.length + files.indexOf(file)) ||
      (file.subject === 'program' && search !== null && fuzz !== 'all')
    )
      candidates.push(...(own === null ? marksOf(file) : [own]));
    const searches = storySearch(file, setting, context);
    candidates.push(...searches.map((one) => (own === null ? one : ifPassing(own, one, context))));
  }
  if (search !== null && fuzz !== 'all' && hasBuiltIn)
    candidates.push(
      searchCandidate(
        fuzzSetting(search),
        { folder: null, page: page ?? LOCAL_PAGE, isDetailed: setting.isDetailed },
        context,
      ),
    );
  const isIdleShard =
    search === null && files.length > 0 && !files.some((_, index) => isOwn(builtIn.length + index));
  return { candidates, files: files.map(({ path }) => path), isIdleShard };
}

function once({ about, run }: Candidate): Candidate {
  let result: ReturnType<typeof run> | undefined;
  return { about, run: (isInterrupted) => (result ??= run(isInterrupted)) };
}

/** No search can make a story pass. Each shard plays the story to learn that, and one of them reports it. */
const ifPassing = (story: Candidate, search: Candidate, context: Context): Candidate => ({
  about: search.about,
  run: async (isInterrupted) => {
    // A wrong file has been reported.
    const own = await story.run(isInterrupted).catch(() => undefined);
    if (own === null) return null;
    const skipped = skippedCandidate(search.about, context.text(checkMessage('check.redAnyway')));
    return await (own?.kind === 'judged' && isRed(own) ? skipped : search).run(isInterrupted);
  },
});

/** Capsules and homework are checked as they were recorded. */
const isChangeable = ({ subject }: CheckedFile): boolean => subject !== 'capsule' && subject !== 'homework';

/** @throws InputError about a path or an option that would change nothing. */
function requireUsed(
  paths: readonly string[],
  files: readonly CheckedFile[],
  { fuzz, maxFaults = '1', builtIn, exclude = [] }: SelectionOptions,
): void {
  if (paths.length === 0 && builtIn !== true) throw new InputError(checkMessage('wrong.noPaths'));
  if (paths.length > 0 && files.length === 0)
    throw new InputError(
      checkMessage(exclude.length > 0 ? 'wrong.allExcluded' : 'wrong.nothingToCheck', {
        folder: paths.join(', '),
      }),
    );
  if (fuzz === 'all' && !files.some(({ subject }) => subject === 'story'))
    throw new InputError(checkMessage('wrong.allOfStories'));
  if (fuzz === 'all' && Number(maxFaults) > 1) throw new InputError(guidedMessage('each.needsOne'));
  if (fuzz !== undefined && builtIn !== true && !files.some(isChangeable))
    throw new InputError({
      id: 'wrong.changedRecord',
      params: { option: '--fuzz', path: files[0]?.shown ?? '' },
    });
}

/** A value that no story takes is reported once, not for each file. */
function requireValid(changes: Changes): void {
  applySettings(
    { zablab: 3, ensemble: { servers: SERVERS_MAX }, steps: [{ at: '0s', start: 'all' }], until: '1000h' },
    settingsOf(changes),
  );
}

/** Their digests are pinned by the tests of zablab, so they run only once. */
const builtInStories = (
  changes: Changes,
  shown: { readonly page: string | null; readonly isOnlyCounted: boolean },
  context: Context,
): readonly Candidate[] =>
  stories.map((story) => {
    const find = () => openInput(story.name, STORY_KINDS, context.io);
    return storyCandidate(
      { shown: story.name, folder: null },
      find,
      { isRepeated: false, ...shown, changes },
      context,
    );
  });

function candidateOf(
  file: CheckedFile,
  { changes, until, search, page, isDetailed }: Setting,
  context: Context,
): Candidate {
  const { shown, folder } = file;
  switch (file.subject) {
    case 'story':
      return storyCandidate(
        { shown, folder },
        file.open,
        {
          isRepeated: true,
          isSearched: search !== null,
          page,
          changes,
          accept: acceptedBugs(search?.accept),
        },
        context,
      );
    case 'program':
      return codeCandidate(
        file,
        {
          // Code has no list of faults, so it is checked as it is without `--fuzz`.
          ...(search === null || search.runs === 'all'
            ? { limits: null, typed: {} }
            : { limits: limitsOf(search), typed: search }),
          changes: { ...forGeneratedStory(changes), until },
          page: page ?? LOCAL_PAGE,
          isDetailed,
        },
        context,
      );
    default:
      return capsuleCandidate(file, context);
  }
}

function storySearch(
  file: CheckedFile,
  { search, page, isDetailed }: Setting,
  context: Context,
): readonly Candidate[] {
  if (file.subject !== 'story' || search === null) return [];
  const about = { subject: 'search', shown: file.shown, folder: file.folder } as const;
  let isValid = false;
  try {
    const [found] = casesIn(file.open(), { set: search.set ?? [], release: search.release }, 'first');
    const { recorded, breaks = [] } = found.scenario;
    isValid = true;
    const skipped = (why: 'check.isRecorded' | 'check.breaksAnyway' | 'check.redAnyway') =>
      skippedCandidate(about, context.text(checkMessage(why)));
    if (recorded !== undefined) return [skipped('check.isRecorded')];
    if (breaks.length > 0) return [skipped('check.breaksAnyway')];
    // The runs would pass on files that they do not simulate.
    if (objectionsOf(found).length > 0) return [skipped('check.redAnyway')];
    // The commit that repairs a file must be able to pass, although servers have the old one until their turn.
    const repairs = found.repairs?.() ?? [];
    const set = [...repairs, ...(search.set ?? [])];
    // Making all cases of a story takes runs, which a red story can spare.
    const candidate = async () =>
      searchCandidate(
        await fileSetting(file.open(), repairs.length > 0 ? { ...search, set } : search, context.io),
        {
          folder: file.folder,
          page: page ?? LOCAL_PAGE,
          isDetailed,
          repairs,
          positionOf: (path) => found.positionOf({ path, within: null }),
        },
        context,
      );
    return [{ about, run: async (isInterrupted) => await (await candidate()).run(isInterrupted) }];
  } catch (error) {
    if (inputErrorLine(error, context.language) === null) throw error;
    // The own run of a file reports that it is wrong.
    return isValid ? [{ about, run: () => Promise.reject(error) }] : [];
  }
}

/** @param parts - What shares the time. @returns The limit of each search, as options of `zablab fuzz`. */
function limitOfEach(
  budget: { runs: number } | { ms: number } | 'all',
  parts: number,
  shard: Shard,
): CampaignOptions {
  if (budget === 'all') return { runs: budget };
  if ('ms' in budget)
    return { for: `${Math.max(0.001, budget.ms / Math.max(1, parts) / 1_000).toFixed(3)}s` };
  if (budget.runs >= shard.count) return { runs: String(budget.runs) };
  throw new InputError(checkMessage('wrong.budgetOfShards', { ...budget, shards: shard.count }));
}
