/** The code fence of Markdown around a file that was copied from a page or a chat. Loads no parser. */
import { asItLooks } from '../../text/hiddenCharacters.ts';

export type Range = readonly [from: number, to: number];

const OPENING = /^([ \t]*)(?:`{3,}|~{3,})(?![`~])[^`\n]*$/;
/** A chat puts its fence on the lines of the content. No name of a language is a comment or a key. */
const INLINE = /^\s*```(?=#|[^`\n]*:\s)/;
const CLOSING = /^([ \t]*)(?:`{3,}|~{3,})[ \t\r]*$/;

/** @returns What is not content: the line that opens a fence, the one that closes it, and the margin of those between. */
export function fenceOf(text: string): readonly Range[] {
  if (!/```|~~~/.test(text)) return [];
  const inline = INLINE.exec(text)?.[0].length;
  if (inline !== undefined) {
    const end = text.trimEnd().length;
    return [
      [inline - 3, inline],
      [text.endsWith('```', end) ? end - 3 : end, end],
    ];
  }
  const lines = Array.from(text.matchAll(/[^\n]+/g)).filter(([line]) => /\S/.test(line));
  const [first, second] = lines;
  const [, outer] = OPENING.exec(first?.[0] ?? '') ?? [];
  if (outer === undefined) return [];
  const [, closing] = CLOSING.exec(lines.at(-1)?.[0] ?? '') ?? [];
  // One that is indented further is a line of a block text.
  const isClosed = closing !== undefined && closing.length <= Math.max(outer.length, indentOf(second?.[0]));
  const isFence = (index: number): boolean => index === 0 || (isClosed && index === lines.length - 1);
  const margin = marginOf(lines.flatMap(([line], index) => (isFence(index) ? [] : line)));
  return lines.map(({ index: at, 0: line }, index) => [at, at + (isFence(index) ? line.length : margin)]);
}

const indentOf = (line = ''): number => line.search(/[^ \t]|$/);

const marginOf = (lines: readonly string[]): number =>
  lines.reduce((least, line) => Math.min(least, indentOf(line)), Number.POSITIVE_INFINITY);

/** For patterns that recognise a file: ordinary spaces and line ends, and neither a fence nor a margin. */
export function toRecognise(text: string): string {
  const lines = asItLooks(text)
    .replace(INLINE, '')
    .split('\n')
    .filter((line) => /\S/.test(line) && !OPENING.test(line));
  const margin = marginOf(lines);
  return lines.map((line) => line.slice(margin)).join('\n');
}
