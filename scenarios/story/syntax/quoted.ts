/** Texts in double quotes, with the escapes of JSON. */

/** @returns Undefined if it is not a quoted text. */
export function readQuoted(text: string): string | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'string' ? value : undefined;
  } catch {
    return undefined;
  }
}
