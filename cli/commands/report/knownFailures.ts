/** The failures that searches with `--accept` have seen and not counted. */
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { MergedResults } from './mergedResults.ts';
import { reportMessage } from './texts.ts';

/** @returns A heading, and each with the place of its entry; nothing if there is none. */
export function knownLines({ known }: MergedResults, context: Context): readonly string[] {
  const lines = known.map(({ file, line, text, runs }) =>
    oneLine(
      context.text(reportMessage('report.knownEntry', { file, line, text: text[context.language], runs })),
    ),
  );
  return lines.length === 0 ? [] : [context.text(reportMessage('report.known')), ...lines];
}
