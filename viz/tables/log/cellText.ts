/** A cell as text, for screen readers and for the details of the selected cell. */
import type { Words } from '../../app/words/words.ts';
import type { Cell } from './logView.ts';

/** @returns Its state, and what else is true of it. */
export function cellText(
  { state, isByDiff, isInSnapshot, isUnsynced, marks }: Cell,
  { rooms }: Words,
): string {
  const words = rooms.log;
  return [
    words.states[state],
    ...(isInSnapshot ? [words.inSnapshot] : []),
    ...(isUnsynced && state !== 'unsynced' ? [words.unsyncedToo] : []),
    ...(isByDiff ? [words.byDiff] : []),
    ...marks.map((mark) => words.marks[mark].name),
  ].join(words.and);
}
