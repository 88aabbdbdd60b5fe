/** A type of TypeScript, as data. It is the union of its parts, and a number stands for another type of the table. */
export interface DeclaredType {
  readonly words?: readonly string[];
  /** `unknown` can be anything, and have any field. */
  readonly plain?: readonly Plain[];
  /** Of a list. */
  readonly items?: readonly number[];
  /** Of a method. */
  readonly results?: readonly number[];
  /** Of an object: the fields of each of its variants, the optional ones included. */
  readonly variants?: readonly Variant[];
}

export type Plain = 'string' | 'number' | 'boolean' | 'null' | 'undefined' | 'unknown';

export type Variant = Readonly<Record<string, number>>;
