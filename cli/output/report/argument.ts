/** The safety argument of a failure: in its record, in a terminal and in JSON. */
import type { Language } from '../../../scenarios/text/language.ts';
import type { Argument } from '../../../search/argument/step.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Paint } from '../../terminal/paint.ts';
import { table } from '../../terminal/table.ts';
import { unbroken } from '../../terminal/width.ts';
import type { ArgumentStep, FailureRecord, InquiryRecord } from './record.ts';
import { recordMessage } from './texts.ts';

export const argumentRecord = (argument: Argument): readonly ArgumentStep[] =>
  argument.map(({ fails, servers, text, origins }) => ({
    fails,
    servers,
    texts: [text, ...origins.map((one) => one.text)],
  }));

/** @returns A text for each statement: ✓ for a step that held, ✗ for the one that did not, ← for the origin of its values. */
export const argumentTexts = (
  { inquiry }: Pick<FailureRecord, 'inquiry'>,
  language: Language,
): readonly string[] =>
  (inquiry?.argument ?? []).flatMap(({ fails, texts }) =>
    texts.map((text, at) => `${at > 0 ? '←' : fails === null ? '✓' : '✗'} ${oneLine(text[language])}`),
  );

/** A time or a list of voters stays on one line. */
export const withWholeValues = (text: string): string => text.replace(/\d s\b|\{[\d, ]{1,30}\}/g, unbroken);

/** It has its own margin, so that the long labels of other rows do not make it taller. */
export function argumentLines(
  failure: Pick<FailureRecord, 'inquiry'>,
  { columns, paint }: { readonly columns: number; readonly paint: Paint },
  context: Context,
): readonly string[] {
  const texts = argumentTexts(failure, context.language).map(withWholeValues);
  return table([[context.text(recordMessage('record.why')), texts]], columns, paint);
}

/** @returns The field `report.argument`. The text of the false step ends with its origins. */
export const argumentEntry = ({ argument = [] }: InquiryRecord, language: Language) =>
  argument.map(({ fails, servers, texts }) => ({
    holds: fails === null,
    servers,
    text: texts.map((text) => text[language]).join(language === 'en' ? ' ' : ''),
    ...(fails !== null && { name: fails }),
  }));
