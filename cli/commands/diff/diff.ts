/** `zablab diff`: finds the first event where two runs differ, and compares the states after it. */
import { comparableRow } from '../../../scenarios/run/comparableRow.ts';
import {
  type FieldDifference,
  fieldDifferences,
  firstDifference,
  type TraceRow,
} from '../../../sim/index.ts';
import type { OptionsOf, Words } from '../../arguments/declaration.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { wordsOf } from '../../files/changes.ts';
import {
  differenceLines,
  equalLines,
  headingLines,
  rowDifferenceLines,
  sameRowsLines,
} from './diffOutput.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { type ComparedRun, comparedRun } from './comparedRun.ts';
import { diffCommand } from './declaration.ts';

type DiffOptions = OptionsOf<typeof diffCommand>;

/** @returns The exit code: 0 if the runs are equal, 1 if they differ. */
export function diff([wordA, wordB]: Words, options: DiffOptions, context: Context): number {
  // With a change, one name is enough: the story is compared with its changed self.
  if (wordB === undefined && wordsOf(options).length === 0)
    throw new InputError(diffCommand.argument.missing);
  const { stdout } = forLines(context, options).io;
  const first = comparedRun(wordA, {}, context);
  const b = comparedRun(wordB ?? wordA, options, context, first);
  const a = b.hasEarlierDefaults === true && first.path === null ? comparedRun(wordA, {}, context, b) : first;
  const end = (result: { readonly equal: boolean; readonly difference: object | null }): number => {
    const runs = [a, b].map(({ story, seed, digest, events, path }) => ({
      story,
      seed,
      digest,
      events,
      path,
    }));
    if (options.json === true) printJson({ runs, ...result }, context);
    return result.equal ? EXIT.ok : EXIT.broken;
  };
  const paint = context.paint(stdout);
  const print = (lines: readonly string[]): void => stdout.write(`${lines.join('\n')}\n`);
  print(headingLines([a, b], context, paint));
  if (a.kind === 'executed' && b.kind === 'executed') {
    const difference = firstDifference(a.recording, b.recording);
    print(
      difference === null
        ? equalLines(a, b, context, paint)
        : differenceLines(a, b, difference, context, paint),
    );
    return end({ equal: difference === null, difference });
  }
  const pair = firstDifferentRow(rowsOf(a), rowsOf(b));
  print(
    pair === null
      ? sameRowsLines(a, b, context, paint)
      : rowDifferenceLines(pair, fieldsOf(pair), context, paint),
  );
  // The digest also covers payloads, which no row contains.
  return end({
    equal: pair === null && a.digest === b.digest,
    difference: pair && {
      event: (pair[0] ?? pair[1])?.event,
      rows: pair.map((row) => (row === null ? [] : [row])),
    },
  });
}

const fieldsOf = ([a, b]: PairOfRows): readonly FieldDifference[] =>
  a === null || b === null ? [] : fieldDifferences(asWritten(a), asWritten(b));

type PairOfRows = readonly [TraceRow | null, TraceRow | null];

const rowsOf = (side: ComparedRun): Iterator<TraceRow> =>
  (side.kind === 'read' ? side.rows : side.rows())[Symbol.iterator]();

/** @returns The first two rows that differ, null in place of a row after the end; null if all are equal. */
function firstDifferentRow(a: Iterator<TraceRow>, b: Iterator<TraceRow>): PairOfRows | null {
  for (;;) {
    const [nextA, nextB] = [a.next(), b.next()];
    const rowA = nextA.done === true ? null : nextA.value;
    const rowB = nextB.done === true ? null : nextB.value;
    if (rowA === null && rowB === null) return null;
    if (JSON.stringify(rowA) === JSON.stringify(rowB)) continue;
    // Compared as JSON, where absent and undefined are the same.
    if (rowA === null || rowB === null || fieldsOf([rowA, rowB]).length > 0) return [rowA, rowB];
  }
}

const asWritten = (row: TraceRow): unknown => JSON.parse(comparableRow(row)) as unknown;
