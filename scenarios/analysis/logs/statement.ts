/** What is said of logs. Each statement cites its lines, and says whether they show it or it is inferred from them. */
import type { LocalText } from '../../text/language.ts';
import type { LogEvent } from './logReader.ts';
import { DAY_MS, isoTime } from './time.ts';
import type { LogEnsemble } from './logEnsemble.ts';

export type Texts = Required<LocalText>;

export interface Statement {
  readonly text: Texts;
  readonly basis: 'shown' | 'inferred';
  readonly sources: readonly { readonly file: string; readonly line: number }[];
  /** What to do about it. */
  readonly advice?: Texts;
  /** The servers whose logs would say more. */
  readonly needs?: readonly number[];
}

export const stated = (
  basis: Statement['basis'],
  lines: readonly (LogEvent | null | undefined)[],
  said: Texts,
  more: Pick<Statement, 'advice' | 'needs'> = {},
): Statement => ({
  text: said,
  basis,
  sources: [...new Set(lines)].flatMap((event) => (event ? [{ file: event.file, line: event.line }] : [])),
  ...more,
});

/** @returns Times as the logs have them: with the date only if they cover several days. */
export function clockOf({ fromAt, endAt }: LogEnsemble): (at: number) => string {
  const isOneDay = Math.floor(fromAt / DAY_MS) === Math.floor(endAt / DAY_MS);
  return (at) => (isOneDay ? isoTime(at).slice(11, 21) : isoTime(at).slice(0, 19).replace('T', ' '));
}

export const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;
