/** Prints a causal chain from a fault to a violated property, then what the property says. */
import { type Explanation, say } from '../../scenarios/index.ts';
import type { Context } from '../terminal/context.ts';
import type { Paint } from '../terminal/paint.ts';
import { sentenceLines, outputLines } from './outputLine.ts';

export function explanationLines(
  { lines, sentence, values, atUs }: Explanation,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { language } = context;
  const shown = values === null ? '' : aside(say(values, language), context);
  const claim = withoutStop(say(sentence, language)) + shown;
  const broken = context.text({ id: 'fuzz.brokenAt', params: { sentence: claim } });
  return [
    ...lines.flatMap((line) => outputLines(line, columns, context, paint)),
    ...sentenceLines(atUs, broken, columns, paint, paint.red),
  ];
}

const withoutStop = (sentence: string): string => sentence.replace(/[.。]$/, '');

const aside = (text: string, context: Context): string =>
  context.text({ id: 'text.aside', params: { text } });
