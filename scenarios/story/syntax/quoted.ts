/** Texts in double quotes, with the escapes of JSON. */
import { ifPossible } from '../../../sim/data/thrown.ts';

/** @returns Undefined if it is not a quoted text. */
export function readQuoted(text: string): string | undefined {
  const value = ifPossible((): unknown => JSON.parse(text));
  return typeof value === 'string' ? value : undefined;
}
