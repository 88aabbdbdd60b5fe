/** The end of a report: the commands that show more, and its files. */
import { LOCAL_PAGE } from '../../files/link.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { conformCommand, harmSearchOf, realText } from './inquiry.ts';
import { linkOf } from './problems.ts';
import type { FailureRecord } from './record.ts';
import { remedyCommand } from './remedyRows.ts';
import { recordMessage, type RowName } from './texts.ts';

export type Way = readonly [label: string, typed: string];

const COMMANDS_MAX = 3;

/**
 * @param isWhole - The reader may have nothing but this text, so a long link is printed, too.
 * @returns The three most useful commands. `explain` offers those that do not fit.
 */
export function waysOf(
  failure: FailureRecord,
  { hasTimeline, isWhole }: { readonly hasTimeline: boolean; readonly isWhole: boolean },
  context: Context,
): readonly Way[] {
  const { shortest, repeat, explain, view, shrink, replay } = failure.commands ?? {};
  const remedy = remedyCommand(failure, context);
  const conform = conformCommand(failure);
  const isHarmOpen = harmSearchOf(failure) !== null;
  const labelled = (ways: readonly (readonly [RowName, string | null | undefined])[]): readonly Way[] =>
    ways.flatMap(([name, typed]) =>
      typed ? [[context.text(recordMessage(`record.${name}`)), oneLine(typed)] as const] : [],
    );
  const commands = labelled([
    ['try', remedy],
    ['shortest', shortest],
    ['repeat', remedy === null ? repeat : null],
    ['findHarm', isHarmOpen ? shrink : null],
    ['explain', hasTimeline ? null : explain],
    ['real', conform],
    ['view', view],
    ['shrink', isHarmOpen ? null : shrink],
    ['replay', replay],
  ]);
  return [
    ...commands.slice(0, COMMANDS_MAX),
    ...labelled([
      ['real', hasTimeline && conform === null ? realText(failure, context) : null],
      ['output', failure.output],
      ['link', linkText(failure, isWhole, context)],
    ]),
  ];
}

/** A link to the local page takes a fifth of a screen, and works only while `zablab view` runs, which prints it anyway. */
function linkText(failure: FailureRecord, isWhole: boolean, context: Context): string | null {
  const { link = null, commands } = failure;
  if (link === null || (!isWhole && link.startsWith(LOCAL_PAGE) && commands?.view)) return null;
  return linkOf(failure) ?? context.text(recordMessage('record.linkTooLong', { characters: link.length }));
}
