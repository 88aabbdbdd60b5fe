/** The JSON document that `check --json` prints. */
import {
  type KnownBug,
  type Language,
  resultDocument,
  type ResultDocument,
} from '../../../scenarios/index.ts';
import type { CheckResult, Subject } from './checkResult.ts';
import { problemsOf } from './problems.ts';

export interface CheckDocument {
  readonly stories: readonly StoryEntry[];
  readonly programs: readonly Entry[];
  readonly capsules: readonly Entry[];
  /** Random runs; null without `--fuzz`. */
  readonly search: Entry | null;
  /** With `--fuzz`: the search of each story in the folder. */
  readonly storySearches: readonly Entry[];
  /** Of all of these. */
  readonly passed: number;
  readonly failed: number;
  readonly wrong: number;
  readonly ok: boolean;
}

interface Entry {
  readonly file: string;
  readonly ok: boolean;
  /** What was not as expected, one line each. */
  readonly failures: readonly string[];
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

interface StoryEntry {
  /** Name of a built-in story, or the file. */
  readonly story: string;
  readonly ok: boolean;
  readonly failures: readonly string[];
  /** The result as `run --json` prints it; null if the story could not run. */
  readonly result: ResultDocument | null;
  readonly line?: number;
  readonly column?: number;
}

export function checkDocument(done: readonly CheckResult[], language: Language): CheckDocument {
  const passed = done.filter(({ kind }) => kind === 'passed').length;
  const wrong = done.filter(({ kind }) => kind === 'wrong').length;
  const searches = done.filter(({ subject }) => subject === 'search');
  const entriesOf = (subject: Subject): readonly Entry[] =>
    done.filter((one) => one.subject === subject).map(entryOf);
  return {
    stories: done.filter(({ subject }) => subject === 'story').map((one) => storyEntryOf(one, language)),
    programs: entriesOf('program'),
    capsules: entriesOf('capsule'),
    search: searches.filter(({ folder }) => folder === null).map(entryOf)[0] ?? null,
    storySearches: searches.filter(({ folder }) => folder !== null).map(entryOf),
    passed,
    failed: done.length - passed - wrong,
    wrong,
    ok: passed === done.length,
  };
}

const failuresOf = (checked: CheckResult): readonly string[] =>
  problemsOf(checked).flatMap(({ level, text }) => (level === 'error' ? [text] : []));

const entryOf = (checked: CheckResult): Entry => ({
  file: checked.shown,
  ok: checked.kind === 'passed',
  failures: failuresOf(checked),
  details: 'details' in checked ? checked.details : null,
  command: 'command' in checked ? ['zablab', ...checked.command] : null,
  ...('knownBug' in checked ? { knownBug: checked.knownBug } : {}),
  ...('position' in checked ? checked.position : null),
});

function storyEntryOf(checked: CheckResult, language: Language): StoryEntry {
  const story = 'story' in checked ? checked.story : null;
  return {
    story: checked.shown,
    ok: checked.kind === 'passed',
    failures: failuresOf(checked),
    result: story === null ? null : resultDocument(story.result, language, story.warnedAt),
    ...('position' in checked ? checked.position : null),
  };
}
