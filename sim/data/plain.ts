/** Plain values: what JSON can write. A class may be one by its `toJSON`, which writes all that counts. */

export type Plain = null | boolean | number | string | readonly Plain[] | { readonly [key: string]: Plain };

interface WritesJson {
  toJSON(): unknown;
}

export const writesJson = (value: object): value is WritesJson =>
  typeof (value as Partial<WritesJson>).toJSON === 'function';

/** @returns Whether it is a record of fields and nothing else: no `Map`, no `Set`, no instance of a class. */
export function isPlainRecord(value: object): value is Readonly<Record<string, unknown>> {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}
