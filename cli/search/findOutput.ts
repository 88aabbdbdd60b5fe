/** What `fuzz --find` prints besides the report of its harm. */
import { say } from '../../api/message.ts';
import { badIn } from '../../scenarios/run/account/account.ts';
import { seedOfCase } from '../../search/fuzz/fuzzCase.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import type { GuaranteeName } from '../../search/guarantees/guarantee.ts';
import type { TableSubject } from '../../search/guarantees/table.ts';
import { triedText } from '../output/report/guarantees.ts';
import { soughtBy, tableOf } from './guaranteeTable.ts';
import { isRequest, isService } from '../../scenarios/story/resolve/clients.ts';
import { storyLines } from '../../search/shrink/storyToPaste.ts';
import { fullName } from '../output/propertyText.ts';
import type { Layout } from '../output/report/text.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine, shellWords } from '../terminal/oneLine.ts';
import { wrap } from '../terminal/width.ts';
import { failingAsWritten } from './asWritten.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { guidedMessage } from './guidedTexts.ts';
import { type Chosen, waysToOpen } from './overlap/inspectedRun.ts';
import { type Paragraph, paragraphLines } from './overlap/overlapSummary.ts';
import type { Summary } from './summary.ts';
import { worstLines } from './worstFaults.ts';

/** A search that has not reached its harm. */
export interface Fruitless extends Pick<Summary, 'runs' | 'unrecoverable' | 'cutShort'> {
  readonly harm: GuaranteeName;
  /** The words after `zablab fuzz` that determine its runs. */
  readonly options: readonly string[];
}

/** A run that did not recover is no evidence against an outage. Each reason comes with its first run. */
export function fruitlessItems(
  { harm, runs, unrecoverable, cutShort, options }: Fruitless,
  context: Context,
): Paragraph {
  const stopped: Summary['unrecoverable'] =
    cutShort === 0 ? [] : [{ because: { id: 'account.cutShort', params: {} }, runs: cutShort }];
  const open = harm === 'outage' ? [...unrecoverable, ...stopped] : [];
  const unrecovered = open.reduce((sum, one) => sum + one.runs, 0);
  return {
    heading: context.text(
      unrecovered === 0
        ? guidedMessage('guided.notFound', { harm, runs })
        : guidedMessage('guided.notRecovered', { runs: unrecovered, of: runs }),
    ),
    items: open.map(({ because, runs: times, first }) => ({
      text: context.text(
        guidedMessage('guided.reason', { runs: times, because: say(because, context.language) }),
      ),
      command:
        first === undefined || runs === 1
          ? null
          : shellWords(['zablab', 'fuzz', ...options, '--only', String(first)]),
    })),
  };
}

/** @returns The story and the link of the run that the user has chosen, if it did not recover or adds to a story. */
export function unrecoveredLines(
  chosen: Chosen,
  { unrecoverable, recoverable, overlaps }: Summary,
  layout: Layout,
  context: Context,
): readonly string[] {
  const { setting, subject } = chosen;
  const isOwn = recoverable > 0 && setting.story !== null && overlaps === undefined;
  if (setting.isChosen !== true || (unrecoverable.length === 0 && !isOwn)) return [];
  const { story, kept } = subject.draw(seedOfCase(setting.seed, setting.first));
  const steps = story.steps.filter(
    (step, at) => kept === 0 || at < kept || !(isRequest(step) || isService(step)),
  );
  const leftOut = story.steps.length - steps.length;
  return [
    '',
    ...wrap(context.text(guidedMessage('guided.storyOfRun', { leftOut })), layout.columns),
    ...storyLines({ ...story, steps }).map((line) => `  ${oneLine(line)}`),
    '',
    ...waysToOpen(chosen, { story, row: 0, kind: isOwn ? 'recovered' : 'unrecovered' }, layout, context),
  ];
}

/** @returns What the single faults have varied, and how many of them have no known end. */
export function variedTexts(
  { listed, accept }: FuzzSetting,
  { guided }: Summary,
  context: Context,
): readonly string[] {
  return listed === undefined
    ? []
    : [context.text(guidedMessage('each.varied', { ...listed, accept, loops: guided?.loops ?? 0 }))];
}

/** @returns Nothing in other searches. A search for split brain that finds none has an answer of its own. */
export function notFoundLines(
  { setting, table }: { readonly setting: FuzzSetting; readonly table: TableSubject | null },
  summary: Summary,
  layout: Layout,
  context: Context,
): readonly string[] {
  const [find, options] = [soughtBy(setting), setting.drawOptions];
  const { harmed, last, runs, overlaps } = summary;
  if (find === null || (harmed ?? last?.broken) !== undefined || runs === 0) return [];
  // The story as it is written has one, although no run with added faults has.
  if (find === 'outage' && badIn(summary.account).some(({ name }) => name === LEADERLESS)) return [];
  const isEach = setting.isEachFault === true;
  const texts = [
    ...(table === null || setting.listed === undefined
      ? []
      : [
          triedText(
            tableOf(table, summary, { options, isIncomplete: summary.isInterrupted, breaches: [] }),
            context,
          ),
        ]),
    ...(isEach ? variedTexts(setting, summary, context) : []),
  ];
  return [
    ...(overlaps === undefined
      ? paragraphLines([fruitlessItems({ ...summary, harm: find, options }, context)], layout)
      : []),
    ...texts.flatMap((text) => wrap(text, layout.columns)),
    ...(isEach ? worstLines(summary, layout) : []),
  ];
}

/** @returns The violations that have not led to the harm. */
export function besidesLines(
  setting: FuzzSetting,
  { groups, harmed, account }: Summary,
  { columns, paint, isDetailed }: Layout,
  context: Context,
): readonly string[] {
  if (setting.find === null || setting.isChosen === true) return [];
  const command = (...words: readonly string[]): string =>
    `  ${paint.cyan(oneLine(shellWords(['zablab', 'fuzz', ...setting.drawOptions, ...words])))}`;
  const others = groups
    .map((group) => ({ ...group, runs: group.runs - Number(group.property === harmed?.failure.property) }))
    // The story as it is written has a report of its own.
    .filter(
      ({ runs, property }) => runs > 0 && !failingAsWritten(account).some(({ name }) => name === property),
    );
  const [first] = others;
  if (first === undefined) return [];
  if (harmed !== undefined && !isDetailed) return [];
  const heading = context.text(guidedMessage('guided.others', { properties: others.length }));
  return [
    '',
    ...wrap(`✗ ${heading}`, columns, '  ').map(paint.red),
    command('--only', String(first.first.index)),
    ...others.flatMap(({ property, runs, first: { index } }) => {
      const params = { property: fullName(property, context), runs, first: index };
      const text = context.text(guidedMessage('guided.other', params));
      return wrap(`✗ ${text}`, columns, '  ').map(paint.red);
    }),
  ];
}
