/** What the reports of `zablab check` say about a file. */
import { relative, resolve, sep } from 'node:path';
import type { Position } from '../../../scenarios/index.ts';
import type { CheckResult, Subject } from './checkResult.ts';
import type { Context } from '../../terminal/context.ts';
import { checkMessage } from './texts.ts';

interface Problem {
  readonly level: 'error' | 'warning';
  readonly text: string;
  readonly position: Position | null;
}

export function problemsOf(checked: CheckResult): readonly Problem[] {
  switch (checked.kind) {
    case 'passed':
    case 'failed': {
      const { failures, warnings, position, story } = checked;
      return [
        ...failures.map((text) => ({ level: 'error', text, position }) as const),
        ...warnings.map(
          (text, index) => ({ level: 'warning', text, position: story?.warnedAt[index] ?? null }) as const,
        ),
      ];
    }
    case 'wrong':
      return [{ level: 'error', text: checked.error, position: checked.position }];
    case 'fault':
      return [{ level: 'error', text: String(checked.error), position: null }];
  }
}

/** @returns The file as code hosts name it: from the root of the repository, where it is known, with slashes. */
export function repositoryPath(shown: string, { env, directory }: Context['io']): string {
  const path = resolve(directory, shown);
  const root = env['GITHUB_WORKSPACE'] ?? env['CI_PROJECT_DIR'] ?? directory;
  const below = relative(root, path);
  return (below.startsWith('..') ? relative(directory, path) : below).split(sep).join('/');
}

export const subjectText = (subject: Subject, context: Context): string =>
  context.text(checkMessage(`check.subject.${subject}`));
