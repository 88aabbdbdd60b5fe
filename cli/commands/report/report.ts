/** `zablab report`: merges results of campaigns into one HTML file. */
import type { OptionsOf } from '../arguments/declaration.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { openOutput } from '../../files/files.ts';
import { asText, openFile, readWith } from '../../files/inputFile.ts';
import { campaignReport } from './campaignReport.ts';
import { mergeResults } from './mergedResults.ts';
import { readResults } from '../../search/resultsFile.ts';
import { reportCommand } from './declaration.ts';
import { reportMessage } from './texts.ts';

type ReportCommandOptions = OptionsOf<typeof reportCommand>;

const DEFAULT_OUT = 'zablab-report.html';

/** @param files - As typed; at least one. @returns 0, whatever was found. */
export function report(
  files: readonly string[],
  { out = DEFAULT_OUT, json }: ReportCommandOptions,
  context: Context,
): number {
  const { io } = context;
  const texts = files.map((shown) => textOf(shown, context));
  const file = openOutput(out, '--out', io);
  try {
    const results = mergeResults(readResults(texts.join('\n')));
    file.write(campaignReport(results, context));
    file.finish();
    const { runs, found } = results;
    const params = { runs, found: found.length, path: out };
    if (json === true) printJson({ file: out, runs, failures: found }, context);
    else io.stdout.write(`${context.text(reportMessage('report.written', params))}\n`);
    return EXIT.ok;
  } finally {
    file.abandon();
  }
}

/** @throws InputError if it contains no results. */
function textOf(shown: string, { io }: Context): string {
  const text = readWith(openFile(shown, reportCommand.argument.takes, io), asText);
  if (readResults(text).length === 0)
    throw new InputError({ id: 'wrong.noResults', params: { path: shown } });
  return text;
}
