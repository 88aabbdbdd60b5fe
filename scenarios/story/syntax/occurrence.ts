/**
 * An event as one line: `2nd appended by 3`, `syncDecided with mode TRUNC, learner 3`.
 *
 *     [Nth] KIND [by ID] [with FIELD VALUE, FIELD VALUE …]
 *
 * `by ID` may come last, too. A value may be in double quotes.
 */
import { ordinal } from '../../text/format.ts';
import type { AuthoredWhen } from '../authored/authoredStep.ts';
import { readQuoted } from './quoted.ts';
import { eventFields } from '../words/events.ts';

const PATTERN =
  /^(?:(?<nth>[1-9]\d{0,6})(?<suffix>st|nd|rd|th)\s+)?(?<event>[a-z][a-zA-Z]*)(?:\s+by\s+(?<by>\d{1,4}))?(?:\s+with\s+(?<fields>\S.*))?$/;

/** A comma ends a field, except in quotes. */
const FIELD = /(?:^|,)((?:\s*[a-zA-Z]+\s+"(?:[^"\\]|\\.)*")?[^,]*)/g;

/** @returns The same as `when` has it, or null. Whether there is such an event is not known here. */
export function readOccurrence(text: string): AuthoredWhen | null {
  const { nth, suffix = '', event, by, fields } = PATTERN.exec(text.trim())?.groups ?? {};
  if (event === undefined || (nth !== undefined && ordinal(Number(nth)) !== nth + suffix)) return null;
  const values: Record<string, string | number | boolean | null> = {};
  const last = by === undefined ? lastBy(event, fields) : null;
  const parts = last?.fields ?? fields;
  for (const [, part = ''] of parts?.matchAll(FIELD) ?? []) {
    const [, field = '', value] = /^\s*([a-zA-Z]+)\s+(\S.*?)\s*$/.exec(part) ?? [];
    if (value === undefined || ['event', 'by', 'nth'].includes(field) || Object.hasOwn(values, field))
      return null;
    values[field] = plainValue(value);
  }
  return {
    event,
    ...(by === undefined && last === null ? {} : { by: Number(by ?? last?.by) }),
    ...(nth === undefined ? {} : { nth: Number(nth) }),
    ...values,
  };
}

/** @returns The id after the last field, and the fields without it: not where the field is a text, which may end like that. */
function lastBy(event: string, fields = ''): { readonly fields: string; readonly by: string } | null {
  const {
    before = '',
    field = '',
    by,
  } = /^(?<before>(?:.*,)?\s*(?<field>[a-zA-Z]+)\s+\S.*?)\s+by\s+(?<by>\d{1,4})\s*$/.exec(fields)?.groups ??
  {};
  const type = eventFields(event)[field];
  const isText = type === 'text' || (typeof type === 'object' && 'orNull' in type && type.orNull === 'text');
  return by === undefined || isText ? null : { fields: before, by };
}

/** As YAML would read it; zxids stay text. */
function plainValue(text: string): string | number | boolean | null {
  if (text.startsWith('"')) return readQuoted(text) ?? text;
  if (text === 'null') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d{1,15}$/.test(text) ? Number(text) : text;
}
