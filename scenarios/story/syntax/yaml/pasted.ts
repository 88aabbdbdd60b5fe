/**
 * Prepares text that may come from a page or a chat for the parser.
 *
 * A hidden character that is part of a text stays. If one stands where YAML has its syntax, the file was pasted: then each one outside of
 * texts is read as what it looks like. A visible character is never replaced, because it may be meant; the message names it.
 */
import { CST, Lexer } from 'yaml';
import { hidden, hiddenIn } from '../../../text/hiddenCharacters.ts';
import { fenceOf } from '../codeFence.ts';

export interface Dialect {
  /** Keys whose values are sentences, which may begin with a quotation mark. */
  readonly prose: readonly string[];
  /** Whether a value without quotes may be any data, with invisible characters within it. */
  readonly hasData: boolean;
}

/** A text, and for each of its offsets that in the user's file. Null: the same. */
export interface Edited {
  readonly text: string;
  readonly origins: readonly number[] | null;
}

export const originOf = ({ origins }: Edited, offset: number): number =>
  origins === null ? offset : (origins[offset] ?? origins.at(-1) ?? 0);

interface Token {
  readonly type: 'plain' | 'quoted' | 'block' | 'comment' | 'syntax';
  readonly source: string;
  readonly at: number;
  /** The key before it on its line, if it is a value. */
  readonly key: string | null;
  /** The same, also on an earlier line. */
  readonly owner: string | null;
}

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let [at, scalar, isScalar, isBlock] = [0, '', false, false];
  let key: string | null = null;
  let owner: string | null = null;
  for (const source of new Lexer().lex(text)) {
    const type: CST.TokenType | null = isScalar ? null : CST.tokenType(source);
    const isQuoted = type === 'single-quoted-scalar' || type === 'double-quoted-scalar';
    if (isScalar || isQuoted) {
      tokens.push({ type: isQuoted ? 'quoted' : isBlock ? 'block' : 'plain', source, at, key, owner });
      [scalar, isBlock, key, owner] = [isQuoted ? source.slice(1, -1) : source, false, null, null];
    }
    const isMark: boolean = type === 'scalar' || type === 'doc-mode' || type === 'flow-error-end';
    if (!isScalar && !isQuoted && !isMark)
      tokens.push({ type: type === 'comment' ? type : 'syntax', source, at, key: null, owner: null });
    if (!isMark) at += source.length;
    isScalar = type === 'scalar';
    isBlock ||= type === 'block-scalar-header';
    if (type === 'map-value-ind') [key, owner] = [scalar, scalar];
    else if (!isMark && type !== 'space' && type !== 'anchor' && type !== 'tag') key = null;
  }
  return tokens;
}

const { any, invisible, lineEnd } = hidden;
const pattern = (source: string): RegExp => new RegExp(source, 'u');
const HIDDEN = pattern(any);
const INVISIBLE = pattern(invisible);
const LINE_END = pattern(lineEnd);
/** In a value without quotes: at an end of a line, after the mark of an item or a document, before a comment, after the key of a later line. */
const AS_SYNTAX = pattern(
  String.raw`${lineEnd}|(?:^|\n)[ \t]*(?:[-?]|---|\.\.\.)?${any}|${any}(?:[ \t\r]*(?:\n|$)|#(?:\s|$))|\n[^\n]*:${any}`,
);
const AFTER_KEY = pattern(`:${any}`);
const NAME = pattern(String.raw`^(?:[\w.-]|${invisible})+$`);

/** Invisible characters are no part of the name of a key, nor of a word in a file that has no data. */
const isWord = ({ source, key }: Pick<Token, 'source' | 'key'>, { hasData }: Dialect): boolean =>
  !hasData || (key === null && NAME.test(source));

function isPasted(token: Token, dialect: Dialect): boolean {
  const { type, source, at, key } = token;
  if (type === 'quoted' || type === 'block' || !HIDDEN.test(source)) return false;
  if (type === 'comment') return LINE_END.test(source);
  if (type === 'syntax') return at > 0 || source !== '\uFEFF';
  return (
    AS_SYNTAX.test(source) ||
    (key === null && AFTER_KEY.test(source)) ||
    (isWord(token, dialect) && INVISIBLE.test(source))
  );
}

/** @param cells - What becomes of each code unit of the file. */
function joined(cells: readonly string[]): Edited {
  const origins = [...cells.keys()].filter((at) => cells[at] !== '');
  return { text: cells.join(''), origins: [...origins, cells.length] };
}

/** If a file has no ordinary space, each was replaced, also those within texts. The first one of its syntax shows by what. */
function withOrdinarySpaces(text: string): string {
  const space = text.includes(' ') ? undefined : /(?<=[:-])\p{Zs}/u.exec(text)?.[0];
  return space === undefined ? text : text.replaceAll(space, ' ');
}

export function prepared(given: string, dialect: Dialect): Edited {
  const text = withOrdinarySpaces(given);
  const found = hiddenIn(text);
  if (found.length === 0 && fenceOf(text).length === 0) return { text, origins: null };
  const [written, looks] = [text.split(''), text.split('')];
  for (const { at, character, look } of found) looks.fill('', at, at + character.length)[at] = look;
  const seen = joined(looks);
  for (const [from, to] of fenceOf(seen.text))
    for (const cells of [written, looks]) cells.fill('', originOf(seen, from), originOf(seen, to));
  const asWritten = joined(written);
  if (!tokensOf(asWritten.text).some((token) => isPasted(token, dialect))) return asWritten;

  const restore = (from: number, to: number): void => {
    for (let at = from; at < to; at++)
      if (looks[at] !== '\n' && text[at] !== '\r') looks[at] = written[at] ?? '';
  };
  // A no-break space ties "#1" to the word before it, and begins no comment.
  for (const { index } of text.matchAll(/(?<=[\p{L}\p{N}])\p{Zs}#\d/gu)) restore(index, index + 1);
  const probe = joined(looks);
  for (const token of tokensOf(probe.text)) {
    const { type, source, at } = token;
    if (type === 'syntax' || type === 'comment') continue;
    const margin = type === 'block' ? (/^ *(?=[^ \r\n])/m.exec(source)?.[0].length ?? 0) : 0;
    for (const { index, 0: line } of source.matchAll(type === 'block' ? /[^\n]+/g : /[^ \t\n][^\n]*/g)) {
      // The margin ends with its last space, so an invisible character after that is text.
      const first = at + index + Math.min(margin, line.search(/[^ ]|$/));
      const from = type === 'block' ? originOf(probe, first - 1) + 1 : originOf(probe, first);
      const end = at + index + line.length;
      const to = type === 'block' ? originOf(probe, end) : originOf(probe, end - 1) + 1;
      const own = text.slice(from, to);
      // Where the space before a value was replaced, so were those within it.
      const isReplaced = looks[from - 1] === ' ' && text[from - 1] !== ' ' && !own.includes(' ');
      const hasNoise = INVISIBLE.test(own) && isWord({ source: own, key: token.key }, dialect);
      if (type !== 'plain' || !(isReplaced || hasNoise)) restore(from, to);
    }
  }
  return joined(looks);
}

const QUOTE = String.raw`[\p{Pi}\p{Pf}‚„＂＇]`;
/** Quotes as a word processor makes them; a dash or a bullet for the mark of an item; a wide colon after a key. */
const CURLY = pattern(`^${QUOTE}(?:(?:(?!${QUOTE})[^])*|[^]*${QUOTE})$`);
const MARK = /(?!-)[\p{Pd}\u2212•](?= )(?<=(?:^|\n *).)|：(?<=^[\w.-]+.)/u;
const FENCE = /(?:```|~~~)(?<=(?:^|\n[ \t]*)...)/;
const FOREIGN = /(?!\p{ASCII})[\p{P}\p{Z}\p{C}]|(?![\t\r\n])\p{Cc}/u;

export interface Stray {
  readonly at: number;
  /** Null: a code fence. */
  readonly character: string | null;
}

/**
 * @param line - Where the parser has found a mistake. There, any punctuation that is not ASCII is its likely cause.
 * @returns The first character outside of quotes that only looks like syntax, or a fence that is not around the whole file.
 */
export function strayIn(text: string, dialect: Dialect, line: readonly [number, number]): Stray | null {
  if (!FOREIGN.test(text) && !/```|~~~|\u2212/.test(text)) return null;
  for (const { type, source, at, key, owner } of tokensOf(text)) {
    if (type !== 'plain') continue;
    const fence = FENCE.exec(source);
    if (fence !== null && (key === null || fence.index > 0)) return { at: at + fence.index, character: null };
    const isProse = dialect.prose.includes(owner ?? '') && text[at + source.length] !== ':';
    if (isProse) continue;
    const isInLine = at <= line[1] && at + source.length >= line[0];
    const found =
      CURLY.exec(source) ??
      (key === null ? MARK.exec(source) : null) ??
      (isInLine ? FOREIGN.exec(source) : null);
    if (found !== null) return { at: at + found.index, character: Array.from(found[0])[0] ?? '' };
  }
  return null;
}

/** Whether a text would be read as another, or refused, without quotes. */
export const needsQuotes = (text: string): boolean =>
  HIDDEN.test(text) || (!text.includes('\n') && [CURLY, MARK, FENCE].some((one) => one.test(text)));
