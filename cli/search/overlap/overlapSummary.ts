/** The answer of a search for split brain: as text, and in the documents of `fuzz` and `report`. */
import { overlapKinds, sightingKinds } from '../../../search/overlap/facts.ts';
import type { OverlapTally } from '../../../search/overlap/tally.ts';
import type { Layout } from '../../output/report/text.ts';
import type { Context } from '../../terminal/context.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { wrap } from '../../terminal/width.ts';
import { overlapMessage } from './texts.ts';

export interface Paragraph {
  readonly heading: string;
  /** Each with the command that shows it. */
  readonly items: readonly { readonly text: string; readonly command: string | null }[];
}

const commandOf = (options: readonly string[], run: number | null): string | null =>
  run === null ? null : shellWords(['zablab', 'fuzz', ...options, '--only', String(run)]);

/**
 * @param counts - `guided`: the guided runs in a file of results. Those of 0.6.0 and earlier did not watch for overlaps.
 * @param options - The words after `zablab fuzz` that determine the runs.
 */
export function overlapItems(
  tally: OverlapTally,
  { runs, guided = 0 }: { readonly runs: number; readonly guided?: number },
  options: readonly string[],
  context: Context,
): readonly Paragraph[] {
  const { splitBrain, overlaps, variations, clients } = tally;
  const paragraph = (
    heading: CliMessage,
    ...items: readonly (readonly [CliMessage, number | null])[]
  ): Paragraph => ({
    heading: context.text(heading),
    items: items.map(([message, run]) => ({ text: context.text(message), command: commandOf(options, run) })),
  });
  const { run } = splitBrain;
  const answer = paragraph(
    answerOf(tally, runs),
    ...(run === null ? [] : [[overlapMessage('overlap.first', { run }), run] as const]),
  );
  if (overlaps.leading.runs === 0)
    return tally.withoutSplitBrain === runs && guided === 0
      ? [answer, paragraph(overlapMessage('overlap.never'))]
      : [answer];
  return [
    answer,
    paragraph(
      overlapMessage('overlap.heading'),
      ...overlapKinds.map(
        (kind) => [overlapMessage('overlap.kind', { kind, ...overlaps[kind] }), overlaps[kind].run] as const,
      ),
    ),
    variations.runs === 0
      ? paragraph(overlapMessage('overlap.notVaried'))
      : paragraph(
          overlapMessage('overlap.varied', variations),
          ...sightingKinds.map(
            (kind) =>
              [overlapMessage('overlap.sighting', { kind, ...clients[kind] }), clients[kind].run] as const,
          ),
        ),
  ];
}

/** A run that has ended at a violation might have come to a split brain. */
function answerOf({ splitBrain, withoutSplitBrain }: OverlapTally, runs: number): CliMessage {
  if (splitBrain.runs > 0) return overlapMessage('overlap.split', { runs: splitBrain.runs, of: runs });
  return withoutSplitBrain === runs
    ? overlapMessage('overlap.noSplit', { runs })
    : overlapMessage('overlap.partly', { runs: withoutSplitBrain, unknown: runs - withoutSplitBrain });
}

export const paragraphLines = (
  paragraphs: readonly Paragraph[],
  { columns, paint }: Layout,
): readonly string[] =>
  paragraphs.flatMap(({ heading, items }, index) => [
    '',
    ...wrap(heading, columns).map((line) => (index === 0 ? paint.bold(line) : line)),
    ...items.flatMap(({ text, command }) => [
      ...wrap(`· ${text}`, columns, '  '),
      ...(command === null ? [] : [`    ${paint.cyan(oneLine(command))}`]),
    ]),
  ]);

export function overlapDocument(tally: OverlapTally, runs: number, options: readonly string[]): object {
  const { splitBrain, withoutSplitBrain, overlaps, variations, clients } = tally;
  const toOpen = (run: number | null) => ({ run, command: commandOf(options, run) });
  return {
    runs: splitBrain.runs,
    ...toOpen(splitBrain.run),
    runsWithout: withoutSplitBrain,
    runsUnchecked: runs - withoutSplitBrain - splitBrain.runs,
    overlaps: Object.fromEntries(
      overlapKinds.map((kind) => {
        const { longestUs, run, ...rest } = overlaps[kind];
        return [kind, { ...rest, longestMs: longestUs / 1_000, ...toOpen(run) }];
      }),
    ),
    variations,
    clients: Object.fromEntries(
      sightingKinds.map((kind) => [kind, { ...clients[kind], ...toOpen(clients[kind].run) }]),
    ),
  };
}
