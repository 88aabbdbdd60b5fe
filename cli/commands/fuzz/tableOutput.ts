/** The end of a search of a story or a `zoo.cfg`: what its table does not explain, and then the table. */
import { besideTableLines, tableLines } from '../../output/report/guaranteeLines.ts';
import { briefJudgedTexts } from '../../output/report/judgedRuns.ts';
import { knownBugLines } from '../../output/report/knownBugs.ts';
import type { Judged } from '../../output/report/record.ts';
import type { Layout } from '../../output/report/text.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { loopTexts, stoppedTexts, summaryLines } from '../../search/fuzzOutput.ts';
import { beyondTable } from '../../search/guaranteeTable.ts';
import type { Summary } from '../../search/summary.ts';
import { worstLines } from '../../search/worstFaults.ts';
import { variedTexts } from '../../search/findOutput.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { wrap } from '../../terminal/width.ts';

interface Ending {
  readonly setting: FuzzSetting;
  readonly summary: Summary;
  readonly checked: Judged;
  /** Lines about the files of the search. */
  readonly notes: readonly string[];
}

const paragraph = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ['', ...lines]);

export function tableEnding(
  { setting, summary, checked, notes }: Ending,
  layout: Layout,
  context: Context,
): readonly string[] {
  const { columns, paint, isDetailed = false } = layout;
  const { isInterrupted } = summary;
  const texts = [
    ...briefJudgedTexts(beyondTable(summary.account), context).map(oneLine),
    ...stoppedTexts(summary, context),
    ...loopTexts(summary, context),
  ];
  const brief = [
    ...(isInterrupted ? [paint.yellow(context.text({ id: 'fuzz.interrupted', params: summary }))] : []),
    ...texts.flatMap((text) => wrap(text, columns, '  ')),
  ];
  const varied = variedTexts(setting, summary, context).flatMap((text) => wrap(text, columns));
  const before = [
    ...besideTableLines(isInterrupted ? { ...checked, missed: [] } : checked, layout, context),
    ...(isDetailed ? summaryLines(summary, setting, columns, context, paint) : paragraph(brief)),
    ...paragraph(isDetailed ? knownBugLines(checked.account, context) : []),
    ...paragraph(
      isDetailed || setting.isEachFault === true ? [...varied, ...worstLines(summary, layout)] : [],
    ),
    ...paragraph(notes),
  ];
  // Directly below the first line of the command, the table need not repeat it.
  const tables = (checked.tables ?? []).flatMap((table) =>
    tableLines(table, layout, context, before.length > 0),
  );
  return before.length === 0 ? tables : [...before, '', ...tables];
}
