/** Characters that a reader cannot see, or cannot tell from a space or a line end. Pages and chats put them into what is copied. */

const SPACE = String.raw`(?! )\p{Zs}`;
/** Variation selectors and tags are parts of the character before them, such as an emoji. */
const INVISIBLE = String.raw`(?![\p{Variation_Selector}\u{E0020}-\u{E007F}])\p{Default_Ignorable_Code_Point}`;
/** Unicode's mandatory breaks, other than LF and CRLF. */
const LINE_END = String.raw`\r(?!\n)|[\v\f\x85\p{Zl}\p{Zp}]`;

/** Sources of patterns with the flag `u`. */
export const hidden = {
  invisible: `(?:${INVISIBLE})`,
  lineEnd: `(?:${LINE_END})`,
  any: `(?:${SPACE}|${INVISIBLE}|${LINE_END})`,
} as const;

const ANY = new RegExp(hidden.any, 'gu');
const BY_KIND = new RegExp(String.raw`(${SPACE})|(${INVISIBLE}|\r(?=\r\n))|${LINE_END}`, 'gu');

/** @returns Each hidden character, and what it looks like: a space, nothing, or LF. */
export const hiddenIn = (text: string): readonly { at: number; character: string; look: string }[] =>
  Array.from(text.matchAll(BY_KIND), ({ index, 0: character, 1: space, 2: invisible }) => ({
    at: index,
    character,
    look: lookOf(space, invisible),
  }));

export const asItLooks = (text: string): string =>
  text.replace(BY_KIND, (_, space?: string, invisible?: string) => lookOf(space, invisible));

const lookOf = (space?: string, invisible?: string): string =>
  space === undefined ? (invisible === undefined ? '\n' : '') : ' ';

const codePointOf = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;

/** `U+201C (“)`, or only the number of one that cannot be seen. */
export const characterName = (character: string): string =>
  /[\p{Z}\p{C}]/u.test(character) ? codePointOf(character) : `${codePointOf(character)} (${character})`;

/** For a message that quotes a wrong word, which would otherwise look right. Control characters are left to the terminal's guard. */
export const withHiddenNamed = (text: string): string =>
  text.replace(ANY, (character) => (character < '\xA0' ? character : `<${codePointOf(character)}>`));
