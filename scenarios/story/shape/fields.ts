/** Checks what a story asks about the fields of an event or a message. */
import type { FieldType } from '../../../model/server/field.ts';
import type { WordKind } from '../../text/mistakes/errors.ts';
import type { Mistake } from '../../text/mistakes/mistakes.ts';
import { unknownWord, wordProblem } from '../words/wordProblem.ts';
import { type Cast, serverProblem } from '../resolve/servers.ts';
import { wrongType } from './valueKind.ts';
import { readZxid } from '../syntax/zxidText.ts';

type Scalar = string | number | boolean | null;

export type FieldTable = Readonly<Record<string, FieldType>>;

export type Asked = Readonly<Record<string, Scalar | undefined>>;

/** What was asked for, as a trace has it. */
export type Where = Readonly<Record<string, Scalar>>;

/**
 * @param fields - What may be asked.
 * @param asked - What is.
 * @param of - What the fields are of, for the error.
 * @returns The values, or the first that is wrong: its field, and whether it is the field or its value.
 */
export function whereOf(
  fields: FieldTable,
  asked: Asked,
  of: WordKind,
  cast: Cast,
):
  | { readonly where: Where }
  | { readonly field: string; readonly isKey: boolean; readonly problem: Mistake } {
  const where: Record<string, Scalar> = {};
  for (const [field, value] of Object.entries(asked)) {
    const type = Object.hasOwn(fields, field) ? fields[field] : undefined;
    if (type === undefined) {
      const known = Object.keys(fields);
      const problem = wordProblem(of, known, field) ?? unknownWord(of, known, field);
      return { field, isKey: true, problem };
    }
    const read = valueOf(type, value, cast);
    if (typeof read === 'object' && read !== null) return { field, isKey: false, problem: read };
    where[field] = read;
  }
  return { where };
}

function valueOf(type: FieldType, value: Scalar | undefined, cast: Cast): Scalar | Mistake {
  if (typeof type === 'object' && 'orNull' in type)
    return value === null ? null : valueOf(type.orNull, value, cast);
  if (typeof type === 'object') {
    if (typeof value !== 'string') return wrongType(['text'], value);
    return wordProblem('word', type.words, value) ?? value;
  }
  switch (type) {
    case 'server':
      return Number.isInteger(value)
        ? (serverProblem(value as number, cast) ?? (value as number))
        : wrongType(['integer'], value);
    case 'integer':
      return Number.isInteger(value) ? (value as number) : wrongType(['integer'], value);
    case 'zxid':
      return typeof value === 'string' || typeof value === 'number'
        ? readZxid(value)
        : wrongType(['zxid'], value);
    case 'boolean':
      return typeof value === 'boolean' ? value : wrongType(['boolean'], value);
    case 'text':
      return typeof value === 'string' ? value : wrongType(['text'], value);
  }
}
