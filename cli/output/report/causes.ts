/** The causes of a failure, as the terminal prints them. */
import { listCauses, type ToldCause } from '../../../search/damage/causes.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { unbroken } from '../../terminal/width.ts';
import { outputLines, sentenceLines } from '../outputLine.ts';
import type { Cause, FailureRecord, InquiryRecord } from './record.ts';
import type { Paint } from '../../terminal/paint.ts';

/** @param isDetailed - The violation has the sentence of its property, and not only the name. */
export function causesOf(
  explanation: NonNullable<FailureRecord['explanation']>,
  inquiry: InquiryRecord | undefined,
  { language }: Pick<Context, 'language'>,
  isDetailed = false,
): readonly ToldCause[] {
  if ('causes' in explanation) return explanation.causes.map((cause) => ({ role: 'step', ...cause }));
  return listCauses(explanation, inquiry?.harms ?? null, language, {
    isNamed: !isDetailed && inquiry !== undefined,
    time: (us) => unbroken(moment(us)),
  });
}

export function causeLines(
  causes: readonly ToldCause[],
  columns: number,
  paint: Paint,
  context: Context,
): readonly string[] {
  const accents = {
    step: String,
    bug: (text: string) => paint.bold(paint.yellow(text)),
    note: paint.yellow,
    loop: paint.yellow,
    violation: paint.red,
    harm: (text: string) => paint.bold(paint.red(text)),
  };
  return causes.flatMap(({ atUs, text, role, line }) =>
    line === undefined || role !== 'step'
      ? sentenceLines(
          role === 'note' ? null : atUs,
          markedText(oneLine(text), role),
          columns,
          paint,
          accents[role],
        )
      : outputLines(line, columns, context, paint, text),
  );
}

export const markedText = (text: string, role: Cause['role']): string =>
  role === 'bug' ? `▶ ${text}` : role === 'harm' ? `✗ ${text}` : text;
