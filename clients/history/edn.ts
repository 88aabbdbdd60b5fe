/** Reads EDN, the data format of Clojure, as far as histories use it. Source: github.com/edn-format/edn. */
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';

/** `:write` is `{ keyword: 'write' }`. Maps have the names of their keywords as keys. */
export type Edn = null | boolean | number | string | { readonly keyword: string } | readonly Edn[] | EdnMap;

export interface EdnMap {
  readonly line: number;
  readonly entries: ReadonlyMap<string, Edn>;
}

export const isMap = (value: Edn | undefined): value is EdnMap =>
  typeof value === 'object' && value !== null && 'entries' in value && value.entries instanceof Map;

export const isList = (value: Edn | undefined): value is readonly Edn[] => Array.isArray(value);

/** @returns The name of a keyword; null for anything else. */
export const keywordOf = (value: Edn | undefined): string | null =>
  typeof value === 'object' && value !== null && 'keyword' in value ? value.keyword : null;

const SPACE = /[\s,]+|;[^\n]*/y;
const WORD = /[^\s,;()[\]{}"]+/y;
const DEPTH_MAX = 100;

const closing: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

export class EdnReader {
  private readonly text: string;
  private at = 0;
  private countedTo = 0;
  private line = 1;

  constructor(text: string) {
    this.text = text;
  }

  /** @returns Every value in the text. @throws ScenarioError with its position. */
  *values(): Generator<Edn> {
    for (this.skipSpace(); this.at < this.text.length; this.skipSpace()) yield this.value(0);
  }

  private value(depth: number): Edn {
    this.skipSpace();
    const character = this.text[this.at];
    if (character === undefined || depth > DEPTH_MAX) throw this.wrong('value');
    if (character === '"') return this.string();
    if (character === '(' || character === '[') return this.list(closing[character] ?? '', depth);
    if (character === '{') return this.map(depth);
    if (character === '#') return this.tagged(depth);
    const word = this.match(WORD);
    if (word === null) throw this.wrong('value');
    return scalar(word);
  }

  private string(): string {
    // A regular expression would run out of stack in a long string.
    const from = this.at + 1;
    let to = from;
    while (to < this.text.length && this.text[to] !== '"') to += this.text[to] === '\\' ? 2 : 1;
    if (to >= this.text.length) throw this.wrong('quote');
    this.at = to + 1;
    return this.text
      .slice(from, to)
      .replaceAll(/\\(u[0-9a-fA-F]{4}|[\s\S])/g, (_, escaped: string) =>
        escaped.length === 5
          ? String.fromCodePoint(Number.parseInt(escaped.slice(1), 16))
          : unescaped(escaped),
      );
  }

  private list(end: string, depth: number): readonly Edn[] {
    const values: Edn[] = [];
    this.at++;
    for (this.skipSpace(); this.text[this.at] !== end; this.skipSpace()) {
      if (this.at >= this.text.length) throw this.wrong('bracket');
      values.push(this.value(depth + 1));
    }
    this.at++;
    return values;
  }

  private map(depth: number): EdnMap {
    const line = this.lineHere();
    const values = this.list('}', depth);
    const entries = new Map<string, Edn>();
    for (let index = 0; index + 1 < values.length; index += 2)
      entries.set(keywordOf(values[index]) ?? JSON.stringify(values[index]), values[index + 1] ?? null);
    return { line, entries };
  }

  /** `#{…}` is a set, `#_` hides the next value, and a tag such as `#jepsen.history.Op` says what the next value is. */
  private tagged(depth: number): Edn {
    this.at++;
    if (this.text[this.at] === '{') return this.list('}', depth);
    const isHidden = this.text[this.at] === '_';
    if (isHidden) {
      this.at++;
      this.value(depth + 1);
    } else if (this.match(WORD) === null) throw this.wrong('value');
    return this.value(depth + 1);
  }

  private match(pattern: RegExp): string | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0] ?? null;
    this.at += found?.length ?? 0;
    return found;
  }

  private skipSpace(): void {
    while (this.match(SPACE) !== null);
  }

  private lineHere(): number {
    for (; this.countedTo < this.at; this.countedTo++) if (this.text[this.countedTo] === '\n') this.line++;
    return this.line;
  }

  private wrong(expected: 'value' | 'quote' | 'bracket'): ScenarioError {
    const found = this.text.slice(this.at, this.at + 1);
    const column = this.at - this.text.lastIndexOf('\n', this.at - 1);
    const problem = {
      id: 'history.notEdn',
      params: { expected, found: found === '' ? null : found },
    } as const;
    return new ScenarioError([], problem, { position: { line: this.lineHere(), column } });
  }
}

const unescaped = (character: string): string => ({ n: '\n', t: '\t', r: '\r' })[character] ?? character;

function scalar(word: string): Edn {
  if (word.startsWith(':')) return { keyword: word.slice(1) };
  if (word === 'nil') return null;
  if (word === 'true' || word === 'false') return word === 'true';
  const number = Number(word.replace(/[NM]$/, ''));
  // A symbol stands for itself.
  return Number.isNaN(number) ? word : number;
}
