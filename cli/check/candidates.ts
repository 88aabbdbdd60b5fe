/** Lists what `zablab check` checks: built-in stories, the files of a folder, and random runs. */
import { stories } from '../../scenarios/index.ts';
import type { Context } from '../context.ts';
import { InputError } from '../errors.ts';
import { type CheckedFile, checkedFilesOf } from '../input/checkedFiles.ts';
import { fuzzSetting } from '../input/fuzzOptions.ts';
import { prepareStory } from '../input/prepareRun.ts';
import { shardOf, WHOLE } from '../input/shard.ts';
import { readStoryFile } from '../input/storySource.ts';
import { LOCAL_PAGE, pageAddress } from '../page/link.ts';
import { type Budget, budgetOf } from './budget.ts';
import { capsuleCandidate } from './checkCapsule.ts';
import type { Candidate } from './checkResult.ts';
import { programCandidate } from './checkProgram.ts';
import { searchCandidate } from './checkSearch.ts';
import { storyCandidate } from './checkStory.ts';

export interface SelectionOptions {
  readonly fuzz?: string;
  readonly seed?: string;
  readonly shard?: string;
  readonly page?: string;
}

interface Selection {
  readonly candidates: readonly Candidate[];
  /** Paths of all files in the folder. */
  readonly files: readonly string[];
}

/** @param folder - As typed; null: only what is built in. @throws InputError before anything runs. */
export function selection(folder: string | null, options: SelectionOptions, context: Context): Selection {
  const shard = options.shard === undefined ? WHOLE : shardOf(options.shard);
  const page = pageAddress(options.page, context.io.env);
  const files = folder === null ? [] : filesIn(folder, context);
  const programs = files.filter(({ subject }) => subject === 'program').length;
  const { seed = '1' } = options;
  const budget = options.fuzz === undefined ? null : budgetOf(options.fuzz, seed, programs + 1);
  const all = [
    ...builtIn(page, context),
    ...files.map((file) => candidateOf(file, folder ?? '', { budget, page }, context)),
  ];
  const candidates = all.filter((_, index) => index % shard.count === shard.index - 1);
  const search = budget === null ? [] : [randomRuns(budget, options, page, context)];
  return { candidates: [...candidates, ...search], files: files.map(({ path }) => path) };
}

function filesIn(folder: string, { io }: Context): readonly CheckedFile[] {
  if (folder === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: 'check' } });
  const files = checkedFilesOf(folder, io);
  if (files.length === 0) throw new InputError({ id: 'wrong.nothingToCheck', params: { folder } });
  return files;
}

/** Their digests are pinned by the tests of zablab, so they run only once. */
const builtIn = (page: string | null, context: Context): readonly Candidate[] =>
  stories.map((story) => {
    const find = () => prepareStory(story, { fallbackName: story.name });
    return storyCandidate({ shown: story.name, folder: null }, find, { isRepeated: false, page }, context);
  });

function candidateOf(
  { subject, path, shown }: CheckedFile,
  folder: string,
  { budget, page }: { readonly budget: Budget | null; readonly page: string | null },
  context: Context,
): Candidate {
  switch (subject) {
    case 'story': {
      const find = () => {
        const found = readStoryFile(path, shown);
        return prepareStory(found.scenario, found);
      };
      return storyCandidate({ shown, folder }, find, { isRepeated: true, page }, context);
    }
    case 'program':
      return programCandidate({ path, shown }, folder, budget, context);
    case 'capsule':
      return capsuleCandidate(shown, folder, context);
  }
}

function randomRuns(
  { runs, ms, seed }: Budget,
  { shard }: SelectionOptions,
  page: string | null,
  context: Context,
): Candidate {
  const limit = Number.isFinite(ms) ? { for: `${(ms / 1_000).toFixed(3)}s` } : { runs: String(runs) };
  const setting = fuzzSetting({ seed, ...limit, ...(shard === undefined ? {} : { shard }) });
  return searchCandidate(setting, page ?? LOCAL_PAGE, context);
}
