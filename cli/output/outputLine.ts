/** Prints one line of the narration: its time, and its sentence, wrapped. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import { tell } from '../../scenarios/run/narration/tell.ts';
import { moment } from '../../scenarios/text/format.ts';
import type { Context } from '../terminal/context.ts';
import { type Paint, paintServer } from '../terminal/paint.ts';
import { padStart, wrap } from '../terminal/width.ts';

/** `  12.345 s  ` */
const TIME_COLUMNS = 9;
const GAP = '  ';

export function outputLines(
  line: Line,
  columns: number,
  context: Context,
  paint: Paint,
  sentence = tell(line, context.language),
): readonly string[] {
  const accent = accentOf(line, paint);
  return timed(line.atUs, context.explainTerms(sentence), columns, paint, {
    first: (text) => withServer(line, text, accent, paint),
    others: accent,
  });
}

interface Accents {
  readonly first: (text: string) => string;
  readonly others: (text: string) => string;
}

/** Prints a sentence that does not come from the narration in the same way. @param atUs - Null: it belongs to the line above. */
export const sentenceLines = (
  atUs: number | null,
  sentence: string,
  columns: number,
  paint: Paint,
  accent: (text: string) => string,
): readonly string[] => timed(atUs, sentence, columns, paint, { first: accent, others: accent });

function timed(
  atUs: number | null,
  sentence: string,
  columns: number,
  paint: Paint,
  accents: Accents,
): readonly string[] {
  const time = padStart(atUs === null ? '' : moment(atUs), TIME_COLUMNS);
  const [first = '', ...others] = wrap(sentence, columns - TIME_COLUMNS - GAP.length);
  return [
    `${paint.dim(time)}${GAP}${accents.first(first)}`,
    ...others.map((other) => `${' '.repeat(TIME_COLUMNS)}${GAP}${accents.others(other)}`),
  ];
}

/** The colour of lines that matter most. */
function accentOf(line: Line, paint: Paint): (text: string) => string {
  switch (line.id) {
    case 'line.asExpected':
      return paint.green;
    case 'line.notAsExpected':
    case 'line.propertyBroken':
      return paint.red;
    case 'line.elected':
      return line.params.state === 'LEADING' ? paint.bold : String;
    default:
      return String;
  }
}

/** Colours the server that a sentence begins with: `3 is LEADING`. In Chinese a word comes before the number. */
function withServer(line: Line, text: string, accent: (text: string) => string, paint: Paint): string {
  const [, own = '', rest = ''] = /^(\D{0,4}\d+)(.*)$/su.exec(text) ?? [];
  if (line.node === 0 || !own.endsWith(String(line.node))) return accent(text);
  return paint.bold(paintServer(paint, line.node, own)) + accent(rest);
}
