/** How a run of a user's program ended, as plain data and as text. */
import type { Remark } from '../../../scenarios/run/account/account.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import type { JudgedRun } from '../../../search/programs/programSubject.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import { tell } from '../../terminal/language/message.ts';
import { oneLine } from '../../terminal/oneLine.ts';

type Texts = Readonly<Record<Language, string>>;

export type OwnEnd = { readonly place: string | null } & (
  | { readonly type: 'finished' }
  | {
      readonly type: 'failed';
      readonly why: Texts;
      /** The code is wrong in itself, as with a misspelt name. */
      readonly isMistake: boolean;
      readonly errorName?: string;
      /** What has failed the run of a program that has returned. */
      readonly entry?: Remark;
    }
  /** `endless`: it still waits at the end of its time. `loop`: no virtual time passes. `stuck`: it never waits. */
  | { readonly type: 'endless' | 'loop' | 'stuck' }
);

export interface ProgramResult extends JudgedRun {
  readonly end: OwnEnd;
  /** As `zablab check-history` reads it; null unless it was asked for. */
  readonly history: string | null;
}

/** A program that has made this many requests when its time is over does not wait for anything. */
export const isBusy = (end: OwnEnd, requests: number): boolean => end.type === 'endless' && requests > 20_000;

/** @returns The entry of a program that did not finish. */
export const endEntry = (result: Pick<ProgramResult, 'end' | 'atUs'>, name: string): Remark => ({
  kind: 'program',
  name,
  outcome: 'bad',
  text: inEachLanguage((language) => endText(result, language)),
  atUs: result.atUs,
});

export function endText({ end, atUs }: Pick<ProgramResult, 'end' | 'atUs'>, language: Language): string {
  const params = { at: moment(atUs), place: end.place };
  if (end.type !== 'failed') return oneLine(tell({ id: `program.${end.type}`, params }, language));
  return oneLine(tell({ id: 'program.failed', params: { ...params, why: end.why[language] } }, language));
}
