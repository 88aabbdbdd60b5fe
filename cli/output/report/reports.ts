/** Writes the record in each format that a command was asked for. */
import { openOutput, type OutputFile, useFile, writeOutput } from '../../files/files.ts';
import { marked } from '../../files/outputKinds.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { sealed } from '../../terminal/guard.ts';
import { annotations, isOnGitHub } from './github.ts';
import { jsonFields } from './json.ts';
import { junitReport } from './junit.ts';
import { markdownReport } from './markdown.ts';
import type { Report } from './record.ts';
import { sarifReport } from './sarif.ts';

type Writer = (report: Report, context: Context, options: { readonly detail?: boolean }) => string;

export const formats = {
  junit: (report, context, options) => marked(junitReport(report, context, options), 'markup'),
  sarif: sarifReport,
  summary: (report, context) => marked(`${markdownReport(report, context)}\n`, 'markup'),
} as const satisfies Record<string, Writer>;
type Format = keyof typeof formats;
export const formatNames = Object.keys(formats) as readonly Format[];

type ReportOptions = { readonly [Name in Format]?: string } & {
  readonly json?: boolean;
  readonly detail?: boolean;
};

interface OpenReport {
  readonly format: Format;
  readonly file: OutputFile;
}

/** Whether anything is written besides the text on the screen. */
export const isReported = (options: ReportOptions, { io }: Context): boolean =>
  options.json === true || formatNames.some((format) => options[format] !== undefined) || isOnGitHub(io.env);

/** Opened before the first run, so that a path that cannot be written is reported at once. */
export class Reports {
  private readonly open: OpenReport[] = [];
  private readonly context: Context;
  private readonly options: ReportOptions;

  /** @param inputs - Files that a report must not replace. @throws InputError about the first wrong path. */
  constructor(options: ReportOptions, inputs: readonly string[], context: Context) {
    this.context = context;
    this.options = options;
    for (const input of inputs) useFile(input, null, context.io);
    for (const format of formatNames) {
      const shown = options[format];
      if (shown !== undefined) this.open.push({ format, file: openOutput(shown, `--${format}`, context.io) });
    }
  }

  /** Writes the files and, in GitHub Actions, annotations and the summary of the job. */
  write(report: Report): void {
    for (const { format, file } of this.open) {
      file.finish(formats[format](report, this.context, this.options));
      this.context.reported.add(format);
    }
    writeForGitHub(report, this.context);
  }

  /** Prints the document if `--json` asks for it. @param own - The fields that only this command has. */
  printJson({ checked }: Report, own: object): void {
    if (this.options.json !== true) return;
    printJson({ ...own, ...jsonFields(checked, this.context) }, this.context);
    this.context.reported.add('json');
  }
}

/** Prints the annotations of GitHub Actions. */
export function annotate(report: Report, context: Context): void {
  const { env, stderr } = context.io;
  if (!isOnGitHub(env)) return;
  context.reported.add('github');
  // The runner reads both outputs; standard output may be a JSON document.
  for (const line of annotations(report, context))
    stderr.write(`${sealed('::')}${line.slice('::'.length)}\n`);
}

export function writeForGitHub(report: Report, context: Context): void {
  const { env, directory, unwritten } = context.io;
  annotate(report, context);
  const path = env['GITHUB_STEP_SUMMARY'] ?? '';
  if (path === '' || !isOnGitHub(env)) return;
  writeOutput(
    path,
    'GITHUB_STEP_SUMMARY',
    markdownReport(report, context),
    { directory, unwritten },
    'append',
  );
}
