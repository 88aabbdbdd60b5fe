/** What `fuzz --find` prints besides the report of its harm. */
import { fullName } from '../output/propertyText.ts';
import type { Layout } from '../output/report/text.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import { wrap } from '../terminal/width.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { guidedMessage } from './guidedTexts.ts';
import type { Summary } from './summary.ts';

/** @returns Nothing in other searches. A search for split brain that finds none has an answer of its own. */
export function notFoundLines(
  { find }: FuzzSetting,
  summary: Summary,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const { harmed, runs, guided, overlaps } = summary;
  if (find === null || harmed !== undefined || runs === 0) return [];
  if (overlaps === undefined)
    return [
      '',
      ...wrap(context.text(guidedMessage('guided.notFound', { harm: find, runs })), columns).map(paint.bold),
    ];
  if (guided === undefined || guided.runs === runs) return [];
  return [
    '',
    ...wrap(context.text(guidedMessage('guided.overlapsOf', { runs: runs - guided.runs })), columns),
  ];
}

/** @returns The violations that have not led to the harm, and where else to look for it. */
export function besidesLines(
  setting: FuzzSetting,
  { groups, harmed }: Summary,
  { columns, paint, isDetailed }: Layout & { readonly isDetailed: boolean },
  context: Context,
): readonly string[] {
  if (setting.find === null || setting.isChosen === true) return [];
  const command = (...words: readonly string[]): string =>
    `  ${paint.cyan(oneLine(shellWords(['zablab', 'fuzz', ...setting.drawOptions, ...words])))}`;
  const others = groups
    .map((group) => ({ ...group, runs: group.runs - Number(group.property === harmed?.failure.property) }))
    .filter(({ runs }) => runs > 0);
  const [first] = others;
  if (first === undefined) {
    const isFixed =
      setting.bugs === 'fixed' && !setting.drawOptions.includes('--bugs') && setting.bug === null;
    return harmed === undefined && isFixed
      ? [
          '',
          ...wrap(context.text(guidedMessage('guided.openBugs')), columns),
          command('--bugs', 'as-released'),
        ]
      : [];
  }
  if (harmed !== undefined && !isDetailed) {
    const runs = others.reduce((sum, group) => sum + group.runs, 0);
    return ['', ...wrap(context.text(guidedMessage('guided.othersBrief', { runs })), columns).map(paint.dim)];
  }
  return [
    '',
    ...wrap(context.text(guidedMessage('guided.others', { properties: others.length })), columns),
    command('--only', String(first.first.index)),
    ...others.flatMap(({ property, runs, first: { index } }) => {
      const params = { property: fullName(property, context), runs, first: index };
      return wrap(`✗ ${context.text(guidedMessage('guided.other', params))}`, columns, '  ').map(paint.red);
    }),
  ];
}
