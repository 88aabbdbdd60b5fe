/**
 * The request that a step waits for, as one line: `2nd create under /locks by 1`.
 *
 *     [the] [reply to] [the] [Nth] [successful] OPERATION [under PATH] [by CLIENT]
 */
import { operations, type RequestPattern } from '../../../model/client/faults/clientFault.ts';
import { sequentialPathMistake } from '../../../model/znodes/requests/path.ts';
import { ordinal } from '../../text/format.ts';
import { readQuoted } from './quoted.ts';

export interface TriggerText extends RequestPattern {
  /** Null: any client. */
  readonly by: number | string | null;
}

const PATTERN =
  /^(?:the\s+)?(?<reply>reply\s+to\s+(?:the\s+)?)?(?:(?<nth>[1-9]\d{0,6}(?:st|nd|rd|th))\s+|next\s+)?(?<success>successful\s+)?(?<word>[a-zA-Z]+)(?<options>(?:\s+(?:under|by)\s+(?:"(?:[^"\\]|\\.)*"|[^\s"]+)){0,2})$/u;
const OPTION = /(under|by)\s+("(?:[^"\\]|\\.)*"|\S+)/gu;

/** @returns Null if it is not such a line. */
export function readTrigger(text: string): TriggerText | null {
  const { reply, nth = '1st', success, word, options = '' } = PATTERN.exec(text.trim())?.groups ?? {};
  const operation = operations.find((name) => name === word);
  const number = Number.parseInt(nth, 10);
  const given = [...options.matchAll(OPTION)].map(([, key = '', value = '']) => [key, value] as const);
  const values = new Map(given);
  const path = values.get('under');
  const under = path === undefined ? null : readUnder(path.startsWith('"') ? (readQuoted(path) ?? '') : path);
  if (operation === undefined || ordinal(number) !== nth || values.size < given.length) return null;
  if (path !== undefined && under === null) return null;
  const by = values.get('by') ?? null;
  const at = success !== undefined ? 'success' : reply === undefined ? 'request' : 'reply';
  return { at, nth: number, operation, under, by: by !== null && /^\d{1,6}$/.test(by) ? Number(by) : by };
}

/** @returns The path without a slash at its end; null if it is not a path. */
export const readUnder = (path: string): string | null =>
  sequentialPathMistake(path) === null ? path.replace(/(?<=.)\/$/u, '') : null;

export const writeTrigger = ({ at, nth, operation, under, by }: TriggerText): string =>
  [
    ...(at === 'reply' ? ['reply to'] : []),
    ordinal(nth),
    ...(at === 'success' ? ['successful'] : []),
    operation,
    ...(under === null ? [] : ['under', /^[^\s"]*[^\s":]$/u.test(under) ? under : JSON.stringify(under)]),
    ...(by === null ? [] : ['by', by]),
  ].join(' ');
