/** The safety argument of a failure: in its record, in a terminal and in JSON. */
import type { Language } from '../../../scenarios/text/language.ts';
import type { Argument } from '../../../search/argument/step.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { unbroken } from '../../terminal/width.ts';
import type { ArgumentStep, FailureRecord, InquiryRecord } from './record.ts';

export const argumentRecord = (argument: Argument): readonly ArgumentStep[] =>
  argument.map(({ fails, servers, text, origins, stake }) => ({
    fails,
    servers,
    texts: [text, ...origins.map((one) => one.text)],
    ...(stake && { stake }),
  }));

/** @returns Each statement with its mark: ✓ for a step that held, ✗ for one that did not, ← for the origin of its values, ! for what is at stake. */
export const argumentStatements = (
  { inquiry }: Pick<FailureRecord, 'inquiry'>,
  language: Language,
): readonly { readonly text: string; readonly holds: boolean }[] =>
  (inquiry?.argument ?? []).flatMap(({ fails, texts, stake }) =>
    [
      ...texts.map((text, at) => `${at > 0 ? '←' : fails === null ? '✓' : '✗'} ${text[language]}`),
      ...(stake ? [`! ${stake[language]}`] : []),
    ].map((text) => ({ text: oneLine(text), holds: fails === null })),
  );

export const argumentTexts = (
  failure: Pick<FailureRecord, 'inquiry'>,
  language: Language,
): readonly string[] => argumentStatements(failure, language).map(({ text }) => text);

/** A time or a list of voters stays on one line. */
export const withWholeValues = (text: string): string => text.replace(/\d s\b|\{[\d, ]{1,30}\}/g, unbroken);

/** @returns The field `report.argument`. The text of the false step ends with its origins. */
export const argumentEntry = ({ argument = [] }: InquiryRecord, language: Language) =>
  argument.map(({ fails, servers, texts, stake }) => ({
    holds: fails === null,
    servers,
    text: texts.map((text) => text[language]).join(language === 'en' ? ' ' : ''),
    ...(fails !== null && { name: fails }),
    ...(stake && { stake: stake[language] }),
  }));
