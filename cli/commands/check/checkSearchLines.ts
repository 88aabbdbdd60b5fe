/** What `zablab check --fuzz` prints about the search of a story or a `zoo.cfg`. */
import { verdictOf } from '../../../scenarios/run/account/account.ts';
import { besideTableLines, tablesLines } from '../../output/report/guaranteeLines.ts';
import type { Judged } from '../../output/report/record.ts';
import type { Layout } from '../../output/report/text.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';

/** @param name - Of the file, as wide as the longest one. */
export function searchLines(
  checked: Judged,
  name: string,
  layout: Layout,
  context: Context,
): readonly string[] {
  const { paint } = layout;
  const mark = { passed: paint.green('✓'), failed: paint.red('✗'), noVerdict: paint.yellow('?') }[
    verdictOf(checked.account)
  ];
  return [
    `${mark} ${name}  ${paint.dim(oneLine(checked.summary))}`,
    ...besideTableLines(checked, layout, context),
    ...tablesLines(checked, layout, context),
    '',
  ];
}
