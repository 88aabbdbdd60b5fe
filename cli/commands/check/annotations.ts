/** Failures as GitHub shows them beside the changed lines. */
import type { CheckResult } from './checkResult.ts';
import type { Context } from '../../terminal/context.ts';
import type { Output } from '../../terminal/io.ts';
import { problemsOf, repositoryPath, subjectText } from './problems.ts';

/** @returns A workflow command for each failure and each warning. */
export function annotations(done: readonly CheckResult[], context: Context): readonly string[] {
  return done.flatMap((checked) => {
    const { shown, folder, subject } = checked;
    const file = folder === null ? {} : { file: repositoryPath(shown, context.io) };
    const title = `${subjectText(subject, context)} ${shown}`;
    return problemsOf(checked).map(({ level, text, position }) => {
      const place = position === null ? {} : { line: String(position.line), col: String(position.column) };
      return command(level, { ...file, ...place, title }, text);
    });
  });
}

function command(name: string, values: Readonly<Record<string, string>>, text: string): string {
  const properties = Object.entries(values).map(
    ([key, value]) => `${key}=${data(value).replaceAll(':', '%3A').replaceAll(',', '%2C')}`,
  );
  return `::${name} ${properties.join(',')}::${data(text)}`;
}

const data = (text: string): string =>
  text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');

/** The runner obeys `##[command]` anywhere in a line, so the text of a story could contain one. */
export const withoutCommands = (output: Output): Output => ({
  isTTY: output.isTTY,
  columns: output.columns,
  write: (text) => output.write(text.replaceAll('##[', '##\u200B[')),
});
