/** What the reports of `zablab check` say about a file. */
import { relative, resolve, sep } from 'node:path';
import { type CheckResult, commandOf, type Problem, type Subject } from './checkResult.ts';
import type { Context } from '../../terminal/context.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { checkMessage } from './texts.ts';

export function problemsOf(
  checked: CheckResult,
  context: Context,
): readonly (Problem & { readonly level: 'error' | 'warning' })[] {
  switch (checked.kind) {
    case 'passed':
    case 'failed':
    case 'unchecked': {
      const { kind, failures, warnings, story, summary } = checked;
      const errors =
        kind === 'unchecked'
          ? [{ text: context.text(checkMessage('check.unchecked', { summary })), position: null }]
          : failures;
      return [
        ...errors.map((failure) => ({ level: 'error', ...failure }) as const),
        ...warnings.map(
          (text, index) => ({ level: 'warning', text, position: story?.warnedAt[index] ?? null }) as const,
        ),
      ];
    }
    case 'wrong':
      return [{ level: 'error', text: checked.error, position: checked.position }];
    case 'fault':
      return [{ level: 'error', text: String(checked.error), position: null }];
    case 'skipped':
      return [];
  }
}

export const errorsOf = (checked: CheckResult, context: Context): readonly Problem[] =>
  problemsOf(checked, context).filter(({ level }) => level === 'error');

/** @returns The command that repeats it, as it is typed. */
export const repeatOf = (checked: CheckResult): string =>
  shellWords(['zablab', ...('command' in checked ? checked.command : commandOf(checked))]);

/** @returns `stories/a.yaml:4:3`; null if the position is not known. */
export const placeOf = ({ shown }: CheckResult, { file = shown, position }: Problem): string | null =>
  position === null ? null : `${file}:${position.line}:${position.column}`;

/** For a report that has no other place for the command. */
export const withRepeat = (text: string, checked: CheckResult, context: Context): string =>
  `${text}\n${context.text(checkMessage('check.repeat', { command: repeatOf(checked) }))}`;

/** @returns The file as code hosts name it: from the root of the repository, where it is known, with slashes. */
export function repositoryPath(shown: string, { env, directory }: Context['io']): string {
  const path = resolve(directory, shown);
  const root = env['GITHUB_WORKSPACE'] ?? env['CI_PROJECT_DIR'] ?? directory;
  const below = relative(root, path);
  return (below.startsWith('..') ? relative(directory, path) : below).split(sep).join('/');
}

export const subjectText = (subject: Subject, context: Context): string =>
  context.text(checkMessage(`check.subject.${subject}`));
