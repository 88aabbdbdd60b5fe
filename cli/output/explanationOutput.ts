/** Prints a causal chain from a fault to a violated property, then what the property says. */
import { type Explanation, moment, say } from '../../scenarios/index.ts';
import type { Context } from '../terminal/context.ts';
import type { Paint } from '../terminal/paint.ts';
import { sentenceLines, outputLines } from './outputLine.ts';
import { runMessage } from './runTexts.ts';
import { unbroken } from '../terminal/width.ts';

export function explanationLines(
  { lines, sentence, values, atUs, loop }: Explanation,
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
    ...(loop === null
      ? []
      : sentenceLines(loop.untilUs, loopText(loop, context), columns, paint, paint.yellow)),
    ...sentenceLines(atUs, broken, columns, paint, paint.red),
  ];
}

const loopText = ({ fromUs, times }: NonNullable<Explanation['loop']>, context: Context): string =>
  context.text(runMessage('explained.loop', { from: unbroken(moment(fromUs)), times }));

const withoutStop = (sentence: string): string => sentence.replace(/[.。]$/, '');

const aside = (text: string, context: Context): string =>
  context.text({ id: 'text.aside', params: { text } });
