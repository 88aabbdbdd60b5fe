/**
 * Finds the texts of a table in a piece of a log, without looking at most of its characters (Wu and Manber, 1994).
 *
 * Tuned: nearly all of a log is of no interest, and a regular expression with this many alternatives is ten times slower.
 */

/** Each text has at least this many characters. */
export const TEXT_MIN = 9;

const TABLE = 1 << 15;
const SHIFT_MAX = TEXT_MIN - 2;

/** Of the three characters that end at `at`. */
const hashAt = (text: string, at: number): number =>
  ((text.charCodeAt(at - 2) << 10) ^ (text.charCodeAt(at - 1) << 5) ^ text.charCodeAt(at)) & (TABLE - 1);

/** @returns A function that calls `found` for each occurrence, in their order. */
export function scannerOf<Row extends { readonly text: string }>(
  rows: readonly Row[],
): (text: string, found: (row: Row, at: number) => void) => void {
  /** How far a window may move when it ends with three characters. */
  const shifts = new Uint8Array(TABLE).fill(SHIFT_MAX);
  const rowsByEnd = new Map<number, Row[]>();
  for (const row of rows) {
    for (let end = 2; end < TEXT_MIN; end++) {
      const hash = hashAt(row.text, end);
      shifts[hash] = Math.min(shifts[hash] ?? 0, TEXT_MIN - 1 - end);
    }
    const last = hashAt(row.text, TEXT_MIN - 1);
    rowsByEnd.set(last, [...(rowsByEnd.get(last) ?? []), row]);
  }
  return (text, found) => {
    for (let end = TEXT_MIN - 1; end < text.length;) {
      const hash = hashAt(text, end);
      const shift = shifts[hash] as number;
      if (shift === 0) {
        const at = end - TEXT_MIN + 1;
        for (const row of rowsByEnd.get(hash) as Row[])
          if (text.charCodeAt(at) === row.text.charCodeAt(0) && text.startsWith(row.text, at)) found(row, at);
      }
      end += shift || 1;
    }
  };
}
