/** The files that `zablab check` writes, and what it adds for GitHub Actions. */
import type { Context } from '../../terminal/context.ts';
import { openOutput, type OutputFile, useFile } from '../../files/files.ts';
import { junitReport } from './junit.ts';
import { markdownReport } from './summaryText.ts';
import { sarifReport } from './sarif.ts';
import type { CheckResult } from './checkResult.ts';
import type { Output } from '../../terminal/io.ts';
import { problemsOf, repositoryPath, subjectText, withRepeat } from './problems.ts';

const formats = { junit: junitReport, sarif: sarifReport, summary: markdownReport } as const;
type Format = keyof typeof formats;
const names = Object.keys(formats) as readonly Format[];

export type ReportOptions = { readonly [Name in Format]?: string } & { readonly detail?: boolean };

interface OpenReport {
  readonly format: Format;
  readonly file: OutputFile;
}

/** Opened before the first run, so that a path that cannot be written is reported at once. */
export class Reports {
  private readonly open: OpenReport[] = [];
  private readonly context: Context;
  private readonly options: ReportOptions;

  /** @param inputs - Files that a report must not replace. @throws InputError about the first wrong path. */
  constructor(options: ReportOptions, inputs: readonly string[], context: Context) {
    this.context = context;
    this.options = options;
    try {
      for (const input of inputs) useFile(input, null, context.io);
      for (const format of names) {
        const shown = options[format];
        if (shown !== undefined)
          this.open.push({ format, file: openOutput(shown, `--${format}`, context.io) });
      }
    } catch (error) {
      this.abandon();
      throw error;
    }
  }

  write(done: readonly CheckResult[]): void {
    for (const { format, file } of this.open) file.finish(formats[format](done, this.context, this.options));
    this.writeForGitHub(done);
  }

  /** Removes reports that have not been written. */
  abandon(): void {
    for (const { file } of this.open) file.abandon();
  }

  private writeForGitHub(done: readonly CheckResult[]): void {
    const { env, stderr } = this.context.io;
    if (!isOnGitHub(env)) return;
    // The runner reads both outputs; standard output may be a JSON document.
    for (const line of annotations(done, this.context)) stderr.write(`${line}\n`);
    const path = env['GITHUB_STEP_SUMMARY'] ?? '';
    if (path === '') return;
    const { directory } = this.context.io;
    openOutput(path, 'GITHUB_STEP_SUMMARY', { directory }, 'append').finish(
      markdownReport(done, this.context),
    );
  }
}

export const isOnGitHub = (env: Context['io']['env']): boolean => env['GITHUB_ACTIONS'] === 'true';

/** @returns A workflow command for each failure and each warning. */
function annotations(done: readonly CheckResult[], context: Context): readonly string[] {
  return done.flatMap((checked) => {
    const { shown, folder, subject } = checked;
    const title = `${subjectText(subject, context)} ${shown}`;
    return problemsOf(checked, context).map(({ level, text, position, file: own = shown }) => {
      const file = folder === null ? {} : { file: repositoryPath(own, context.io) };
      const place = position === null ? {} : { line: String(position.line), col: String(position.column) };
      return command(
        level,
        { ...file, ...place, title },
        level === 'error' ? withRepeat(text, checked, context) : text,
      );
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
