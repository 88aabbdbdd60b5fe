/** Measures and wraps text for a terminal, where Chinese characters take two columns. */
import { eastAsianWidth } from 'get-east-asian-width';

/** Combining marks, joiners and variation selectors have no width. */
const ZERO = /^[\p{Mn}\p{Me}\p{Cf}]$/u;

// oxlint-disable-next-line no-control-regex -- colours are made of escape characters
const COLOUR = /\u001b\[[\d;]*m/g;

/** @returns The width of `text` in columns, without colours. */
export function widthOf(text: string): number {
  let width = 0;
  for (const character of text.replace(COLOUR, '')) width += widthOfCharacter(character);
  return width;
}

function widthOfCharacter(character: string): number {
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x300) return 1;
  if (ZERO.test(character)) return 0;
  return eastAsianWidth(code);
}

export const padEnd = (text: string, width: number): string =>
  text + ' '.repeat(Math.max(0, width - widthOf(text)));
export const padStart = (text: string, width: number): string =>
  ' '.repeat(Math.max(0, width - widthOf(text))) + text;

/** Never at the beginning of a line. */
const CLOSING = /^[，。：；、！？）」』”’》〉】…·)\].,:;!?]$/u;
/** Never at the end of a line. */
const OPENING = /^[（「『“‘《〈【([]$/u;

/** Prevents a line break; `wrap` prints it as a space. */
export const UNBROKEN_SPACE = '\u00a0';

/** Keeps a text such as `1.900 s` on one line. */
export const unbroken = (text: string): string => text.replaceAll(' ', UNBROKEN_SPACE);

/**
 * @param indent - Put before every line except the first.
 * @returns The lines of `text`, broken between words and between Chinese characters. Long words are not
 * broken.
 */
export function wrap(text: string, width: number, indent = ''): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of wordsOf(text)) {
    if (line.trim() !== '' && widthOf(line) + widthOf(word.trimEnd()) > width) {
      lines.push(line.trimEnd());
      line = indent + word.trimStart();
    } else line += word;
  }
  lines.push(line.trimEnd());
  return lines.map((whole) => whole.replaceAll(UNBROKEN_SPACE, ' '));
}

/** Splits the text where a line may break. Colour codes stay with the text next to them. */
function wordsOf(text: string): readonly string[] {
  const words: string[] = [];
  let word = '';
  let isOpen = false;
  for (const character of text) {
    const isWide = widthOfCharacter(character) === 2;
    const endsHere =
      word !== '' && !isOpen && !CLOSING.test(character) && (isWide || breaksAfter(word, character));
    if (endsHere) {
      words.push(word);
      word = '';
    }
    word += character;
    isOpen = OPENING.test(character);
  }
  if (word !== '') words.push(word);
  return words;
}

/** A line may break after a space, and after a Chinese character. `4 > 3` is one word. */
function breaksAfter(word: string, next: string): boolean {
  if (/[<>]/.test(next) || /[<>] $/.test(word)) return false;
  const last = Array.from(word).at(-1) ?? '';
  if (next === ' ') return false;
  return last === ' ' || widthOfCharacter(last) === 2;
}

/** @returns `text`, cut to `width` columns, with `…` if it was cut. */
export function clipped(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  let shown = '';
  for (const character of text) {
    if (widthOf(shown) + widthOfCharacter(character) > width - 1) break;
    shown += character;
  }
  return `${shown}…`;
}
