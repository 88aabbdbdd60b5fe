/** The fields that only the document of `check --json` has. Failures are in the common field `checked`. */
import { resultDocument, type ResultDocument } from '../../../scenarios/run/resultDocument.ts';
import type { KnownBug } from '../../../scenarios/run/runResult.ts';
import type { Context } from '../../terminal/context.ts';
import { errorsOf } from '../../output/report/problems.ts';
import { countOf, isRed, type Subject } from '../../output/report/record.ts';
import type { CheckResult } from './checkResult.ts';

export interface CheckDocument {
  readonly stories: readonly StoryEntry[];
  readonly programs: readonly Entry[];
  readonly invariants: readonly Entry[];
  readonly capsules: readonly Entry[];
  /** Links that students have handed in; `file` is the student, and `path` the list. */
  readonly homework: readonly (Entry & Partial<CheckResult['row']>)[];
  /** Random runs; null without `--fuzz`. */
  readonly search: Entry | null;
  /** With `--fuzz`: the search of each story in the folder. */
  readonly storySearches: readonly Entry[];
  /** Files and searches that were left out. */
  readonly skipped: readonly { readonly file: string; readonly reason: string }[];
  /** Of all that was not left out. What had nothing to judge has failed. */
  readonly passed: number;
  readonly failed: number;
  readonly wrong: number;
}

interface Entry {
  readonly file: string;
  readonly ok: boolean;
  /** What was run: its seeds and digests. */
  readonly details: string | null;
  /** The words of a command that shows more. */
  readonly command: readonly string[] | null;
  /** Only of a capsule: the bug of the release behind its violation. */
  readonly knownBug?: KnownBug | null;
  /** The position of the error, if it is known. */
  readonly line?: number;
  readonly column?: number;
}

interface StoryEntry extends Omit<Entry, 'file' | 'details' | 'knownBug'> {
  /** Name of a built-in story, or the file. */
  readonly story: string;
  /** The result as `run --json` prints it; null if the story could not run. */
  readonly result: ResultDocument | null;
}

export function checkDocument(all: readonly CheckResult[], context: Context): CheckDocument {
  // A story that is not searched keeps its place among the searches.
  const done = all.filter(({ subject }) => subject !== 'other');
  const entriesOf = (
    subject: Subject,
    isWanted = (folder: string | null): boolean => folder !== null,
  ): readonly Entry[] =>
    done.filter((one) => one.subject === subject && isWanted(one.folder)).map((one) => entryOf(one, context));
  const passed = countOf(done, 'passed');
  return {
    stories: done.filter(({ subject }) => subject === 'story').map((one) => storyEntryOf(one, context)),
    programs: entriesOf('program'),
    invariants: entriesOf('invariant'),
    capsules: entriesOf('capsule'),
    homework: entriesOf('homework'),
    search: entriesOf('search', (folder) => folder === null)[0] ?? null,
    storySearches: entriesOf('search'),
    skipped: all.flatMap((one) => (one.kind === 'skipped' ? [{ file: one.shown, reason: one.why }] : [])),
    passed,
    failed: countOf(done, 'failed', 'noVerdict', 'fault'),
    wrong: countOf(done, 'wrong'),
  };
}

function sharedFields(checked: CheckResult, context: Context) {
  return {
    ok: !isRed(checked),
    command: 'command' in checked && checked.subject !== 'homework' ? ['zablab', ...checked.command] : null,
    ...errorsOf(checked, context).find(({ file }) => file === checked.shown)?.position,
  };
}

const entryOf = (checked: CheckResult, context: Context): Entry => ({
  file: checked.shown,
  ...sharedFields(checked, context),
  ...checked.row,
  details: 'details' in checked ? checked.details : checked.kind === 'skipped' ? checked.why : null,
  ...('knownBug' in checked ? { knownBug: checked.knownBug } : {}),
});

function storyEntryOf(checked: CheckResult, context: Context): StoryEntry {
  const story = checked.story ?? null;
  return {
    story: checked.shown,
    ...sharedFields(checked, context),
    result: story === null ? null : resultDocument(story.result, context.language, story.warnedAt),
  };
}
