/** Fits the rows of a report into a number of lines. What matters least is left out first. */
import { oneLine } from '../../terminal/oneLine.ts';
import { paintFor } from '../../terminal/paint.ts';
import { type Block, table } from '../../terminal/table.ts';
import { clipped, widthOf } from '../../terminal/width.ts';

/** The details that a long report leaves out, in this order. */
const DETAILS = ['otherProperties', 'bugEvent', 'heldSteps', 'price', 'healing'] as const;
type Detail = (typeof DETAILS)[number];

export type RowText = string | { readonly text: string; readonly detail: Detail };
export type Row = readonly [label: string, texts: readonly RowText[]];

export const detail =
  (kind: Detail) =>
  (text: string): RowText => ({ text, detail: kind });

export const blocksOf = (rows: readonly Row[], leftOut: readonly Detail[] = []): readonly Block[] =>
  rows.map(([label, texts]) => [
    label,
    texts.flatMap((text) =>
      typeof text === 'string' ? oneLine(text) : leftOut.includes(text.detail) ? [] : oneLine(text.text),
    ),
  ]);

const heightOf = (blocks: readonly Block[], columns: number): number =>
  table(blocks, columns, paintFor({})).length;

/** @returns The rows with as many of their details as fit. */
export function withoutDetails(rows: readonly Row[], lines: number, columns: number): readonly Block[] {
  const choices = DETAILS.map((_, count) => blocksOf(rows, DETAILS.slice(0, count)));
  return choices.find((blocks) => heightOf(blocks, columns) <= lines) ?? blocksOf(rows, DETAILS);
}

/** @returns The rows, of which the tallest are cut short until all fit. Each keeps at least its first line. */
export function cutTo(blocks: readonly Block[], lines: number, columns: number): readonly Block[] {
  let cut = blocks;
  while (heightOf(cut, columns) > lines) {
    const heights = cut.map((block) => (block[1].length === 0 ? 0 : heightOf([block], columns)));
    const tallest = heights.indexOf(Math.max(...heights));
    const [label = '', texts = []] = cut[tallest] ?? [];
    if ((heights[tallest] ?? 0) <= 1) break;
    cut = cut.with(tallest, [label, shortened(texts, columns)]);
  }
  return cut;
}

/** Takes half a line from the end, and marks the cut. */
function shortened(texts: readonly string[], columns: number): readonly string[] {
  const [before, last = ''] = [texts.slice(0, -1), texts.at(-1)];
  if (widthOf(last) > columns || before.length === 0)
    return [...before, clipped(last, Math.min(widthOf(last) - columns / 2, 10 * columns))];
  return [...before.slice(0, -1), `${before.at(-1)} …`];
}
