/** Lists what `zablab check` checks: built-in stories, the files of a folder, and random runs. */
import { applySettings, stories } from '../../../scenarios/index.ts';
import type { OptionsOf } from '../arguments/declaration.ts';
import type { checkCommand } from './declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError, inputErrorLine } from '../../terminal/errors.ts';
import {
  type Changes,
  forGeneratedStory,
  refuseChanges,
  SERVERS_MAX,
  settingsOf,
} from '../../files/changes.ts';
import { type CheckedFile, checkedFilesOf } from './checkedFiles.ts';
import { STORY_KINDS } from '../../files/fileKinds.ts';
import { fileSetting } from '../../search/fileSetting.ts';
import { type CampaignOptions, fuzzSetting } from '../../search/fuzzOptions.ts';
import { shardOf, WHOLE } from '../../search/shard.ts';
import { openInput, storyIn } from '../../files/storySource.ts';
import { LOCAL_PAGE, pageAddress } from '../../files/link.ts';
import { type Budget, budgetOf } from './budget.ts';
import { capsuleCandidate } from './checkCapsule.ts';
import { type Candidate, plain } from './checkResult.ts';
import { programCandidate } from './checkProgram.ts';
import { searchCandidate } from './checkSearch.ts';
import { storyCandidate } from './checkStory.ts';
import { checkMessage } from './texts.ts';

type SelectionOptions = OptionsOf<typeof checkCommand>;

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
  const searched = files.filter(({ subject }) => subject !== 'capsule').length;
  const { seed = '1' } = options;
  const budget = options.fuzz === undefined ? null : budgetOf(options.fuzz, seed, searched + 1);
  // With `--fuzz`, the seed is that of the search.
  const changes = budget === null ? options : { ...options, seed: undefined };
  requireValid(changes);
  if (folder !== null && budget === null && files.every(({ subject }) => subject === 'capsule'))
    refuseChanges(changes, files[0]?.shown ?? folder);
  const all = [
    ...builtIn(folder === null && budget === null ? changes : {}, page, context),
    ...files.flatMap((file) => [
      candidateOf(file, folder ?? '', { budget, page, changes }, context),
      ...(budget === null
        ? []
        : storySearch(file, folder ?? '', { ...changes, ...limitOf(budget) }, page, context)),
    ]),
  ];
  const candidates = all.filter((_, index) => index % shard.count === shard.index - 1);
  const search =
    budget === null
      ? []
      : [searchCandidate(fuzzSetting({ ...options, ...limitOf(budget) }), null, page ?? LOCAL_PAGE, context)];
  return { candidates: [...candidates, ...search], files: files.map(({ path }) => path) };
}

/** A value that no story takes is reported once, not for each file. */
function requireValid(changes: Changes): void {
  applySettings(
    { zablab: 1, ensemble: { servers: SERVERS_MAX }, steps: [{ at: '0s', start: 'all' }], until: '1000h' },
    settingsOf(changes),
  );
}

function filesIn(folder: string, { io }: Context): readonly CheckedFile[] {
  if (folder === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: 'check' } });
  const files = checkedFilesOf(folder, io);
  if (files.length === 0) throw new InputError(checkMessage('wrong.nothingToCheck', { folder }));
  return files;
}

/** Their digests are pinned by the tests of zablab, so they run only once. */
const builtIn = (changes: Changes, page: string | null, context: Context): readonly Candidate[] =>
  stories.map((story) => {
    const find = () => openInput(story.name, STORY_KINDS, context.io);
    return storyCandidate(
      { shown: story.name, folder: null },
      find,
      { isRepeated: false, page, changes },
      context,
    );
  });

function candidateOf(
  file: CheckedFile,
  folder: string,
  {
    budget,
    page,
    changes,
  }: { readonly changes: Changes; readonly budget: Budget | null; readonly page: string | null },
  context: Context,
): Candidate {
  switch (file.subject) {
    case 'story':
      return storyCandidate(
        { shown: file.shown, folder },
        file.open,
        { isRepeated: true, page, changes },
        context,
      );
    case 'program':
      return programCandidate(file, folder, budget, forGeneratedStory(changes), context);
    case 'capsule':
      return capsuleCandidate(file, folder, context);
  }
}

const limitOf = ({ runs, ms, seed }: Budget): CampaignOptions => ({
  seed,
  ...(Number.isFinite(ms) ? { for: `${Math.max(0.001, ms / 1_000).toFixed(3)}s` } : { runs: String(runs) }),
});

/** @returns Nothing for a file that is wrong: its own run reports that. */
function storySearch(
  file: CheckedFile,
  folder: string,
  options: CampaignOptions,
  page: string | null,
  context: Context,
): readonly Candidate[] {
  if (file.subject !== 'story') return [];
  try {
    const { recorded, breaks = [] } = storyIn(file.open()).scenario;
    if (recorded === undefined && breaks.length === 0) {
      const { shard: _shard, ...whole } = options;
      return [searchCandidate(fileSetting(file.open(), whole), folder, page ?? LOCAL_PAGE, context)];
    }
    const summary = context.text(
      checkMessage(recorded === undefined ? 'check.breaksAnyway' : 'check.isRecorded'),
    );
    const ran = { ...plain, kind: 'passed', failures: [], summary, details: summary, endedAtUs: 0 } as const;
    const run = () => Promise.resolve({ ...ran, command: ['run', file.shown] });
    return [{ subject: 'search', shown: file.shown, folder, run }];
  } catch (error) {
    if (inputErrorLine(error, context.language) === null) throw error;
    return [];
  }
}
