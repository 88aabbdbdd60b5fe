/** The record as a list of errors and warnings, as most formats want it. */
import { relative, resolve, sep } from 'node:path';
import type { Position } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { LINK_CHARACTERS_MAX } from '../../files/link.ts';
import type { Context } from '../../terminal/context.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { withKnownBugText } from '../releaseText.ts';
import { headlinesOf } from './inquiry.ts';
import {
  type About,
  type Checked,
  commandOf,
  type FailureRecord,
  INTERRUPTED,
  type Note,
  type Subject,
} from './record.ts';
import { recordMessage } from './texts.ts';

export interface Problem {
  readonly level: 'error' | 'warning';
  /** One line. */
  readonly text: string;
  readonly file: string;
  readonly position: Position | null;
  /** Null for what was missed, a warning, or a file that could not run. */
  readonly failure: FailureRecord | null;
  readonly isMissed?: true;
}

/** Which of the lines about what was missed begin with "no verdict": one that is the first of its list, or each, where a line stands alone. */
type Marks = 'first' | 'each';

/** @returns Failures, then what was missed, then warnings. */
export function problemsOf(checked: Checked, context: Context, marks: Marks = 'first'): readonly Problem[] {
  const error = ({ sentence, file = checked.shown, position = null }: Note): Problem => ({
    level: 'error',
    text: sentence,
    file,
    position,
    failure: null,
  });
  switch (checked.kind) {
    case 'judged': {
      const { failures, missed, warnings } = checked;
      // An interruption takes no verdict from what has failed.
      const hasVerdict = failures.length > 0 && missed.some(({ name }) => name === INTERRUPTED.name);
      return [
        ...failures.map((failure) => ({ ...error(failure), text: lineOf(failure, context), failure })),
        ...missed
          .map((one): Problem => ({ ...error(one), isMissed: true }))
          .map((one, index) =>
            hasVerdict || (marks === 'first' && index + failures.length > 0)
              ? one
              : { ...one, text: context.text(recordMessage('record.noVerdict', one)) },
          ),
        ...warnings.map((one): Problem => ({ ...error(one), level: 'warning' })),
      ];
    }
    case 'wrong':
      return [error({ sentence: checked.error, position: checked.position })];
    case 'fault':
      return [error({ sentence: String(checked.error) })];
    case 'skipped':
      return [];
  }
}

/** The details of a failure with an inquiry name its bug. */
function lineOf(failure: FailureRecord, context: Context): string {
  const { sentence, condition = null, knownBug = null, inquiry } = failure;
  const headlines = headlinesOf(failure, context);
  const parts = new Set([
    ...headlines,
    ...(headlines[0]?.endsWith(sentence) ? [] : [sentence]),
    ...(condition === null ? [] : [condition]),
  ]);
  return withKnownBugText([...parts].join(' · '), inquiry === undefined ? knownBug : null, context);
}

export const errorsOf = (checked: Checked, context: Context, marks?: Marks): readonly Problem[] =>
  problemsOf(checked, context, marks).filter(({ level }) => level === 'error');

/** @returns The command that repeats it, or one of its failures, as it is typed. */
export const repeatOf = (checked: Checked, failure: FailureRecord | null = null): string =>
  failure?.commands?.repeat ?? shellWords(['zablab', ...commandOf(checked)]);

/** For a format that has no other place for the command. */
export const repeatText = (checked: Checked, failure: FailureRecord | null, context: Context): string =>
  context.text(recordMessage('record.toRepeat', { command: repeatOf(checked, failure) }));

/** A command or the model is not a file, but what failed in it may stand in one. */
export const isInFile = ({ shown, folder }: About, { file }: Problem): boolean =>
  folder !== null || file !== shown;

/** @returns `stories/a.yaml:4:3`; null if the position is not known. */
export const placeOf = (
  { shown }: Pick<About, 'shown'>,
  { file = shown, position = null }: Omit<Note, 'sentence'>,
): string | null => (position === null ? null : `${file}:${position.line}:${position.column}`);

/** @returns The line of a problem, after its place. That of a wrong file begins with its place already. */
export function placedText(checked: Checked, problem: Problem): string {
  const place = checked.kind === 'wrong' ? null : placeOf(checked, problem);
  return place === null ? problem.text : `${place}: ${problem.text}`;
}

/** @returns Null if there is none, or it is too long. */
export const linkOf = ({ link = null }: Pick<FailureRecord, 'link'>): string | null =>
  link === null || link.length > LINK_CHARACTERS_MAX ? null : link;

/** @returns The file as code hosts name it: from the root of the repository, where it is known, with slashes. */
export function repositoryPath(shown: string, { env, directory }: Context['io']): string {
  const path = resolve(directory, shown);
  const root = env['GITHUB_WORKSPACE'] ?? env['CI_PROJECT_DIR'] ?? directory;
  const below = relative(root, path);
  return (below.startsWith('..') ? relative(directory, path) : below).split(sep).join('/');
}

export const subjectText = (subject: Subject, context: Context): string =>
  context.text(recordMessage(`record.subject.${subject}`));
