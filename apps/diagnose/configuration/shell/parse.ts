/** The part of the shell's grammar that start scripts use. Words keep their quotes. */

interface Redirect {
  /** `>`, `>>`, `<`, `<<`, `2>` and so on. */
  readonly operator: string;
  /** A word; of `<<`, the document as one quoted word. */
  readonly target: string;
}

/** `line` counts from 0 in the script. */
export type Command = { readonly line: number; readonly redirects?: readonly Redirect[] } & (
  | { readonly kind: 'simple'; readonly words: readonly string[] }
  | { readonly kind: 'list'; readonly commands: readonly Command[] }
  | { readonly kind: '&&' | '||' | '|'; readonly left: Command; readonly right: Command }
  | { readonly kind: 'if'; readonly test: Command; readonly yes: Command; readonly no: Command | null }
  | {
      readonly kind: 'each';
      readonly name: string;
      readonly words: readonly string[];
      readonly body: Command;
    }
  | { readonly kind: 'count'; readonly head: string; readonly body: Command }
  | { readonly kind: 'while' | 'until'; readonly test: Command; readonly body: Command }
  | { readonly kind: 'function'; readonly name: string; readonly body: Command }
);

/** A script does something of which the effect on the configuration is not known. */
export class NotUnderstood extends Error {
  override readonly name = 'NotUnderstood';
}

const DEPTH_MAX = 40;
const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '{': '}' };

/** @returns The offset after the quotation, substitution or single character that begins at `from`. */
export function endOfPart(text: string, from: number, depth = 0): number {
  const char = text[from];
  if (char === '\\') return from + 2;
  const bracket = char === '$' ? CLOSERS[text[from + 1] ?? ''] : char === '(' && depth > 0 ? ')' : undefined;
  const closer = bracket ?? (char === '"' || char === "'" || char === '`' ? char : undefined);
  if (closer === undefined) return from + 1;
  let at = from + (char === '$' ? 2 : 1);
  while (text[at] !== closer) {
    if (at >= text.length || depth > DEPTH_MAX) throw new NotUnderstood(char);
    const isPlain = closer === "'" || (closer === '"' && (text[at] === "'" || text[at] === '('));
    at = isPlain ? at + 1 : endOfPart(text, at, depth + 1);
  }
  return at + 1;
}

const OPERATOR = /\(\(.*?\)\)(?!\))|&&|\|\||<<[<-]?|[\d&]?>[>&]?|[\n;|&<()]/y;
const BLANK = /(?:[ \t\r]|\\\n)*(?:#.*)?/y;
const isRedirect = (token: string): boolean => /^(?:<|[\d&]?>)/.test(token);
const isSeparator = (token: string): boolean => token === '\n' || token === ';';

interface Token {
  readonly text: string;
  readonly line: number;
}

function tokensOf(script: string): readonly Token[] {
  const tokens: Token[] = [];
  let [at, line, lineStart, isInTest] = [0, 0, 0, false];
  const match = (pattern: RegExp): string => {
    pattern.lastIndex = at;
    return pattern.exec(script)?.[0] ?? '';
  };
  const take = (end: number): string => {
    const text = script.slice(at, end);
    [at, line] = [end, line + text.split('\n').length - 1];
    return text;
  };
  while ((take(at + match(BLANK).length), at < script.length)) {
    let end = at + (isInTest && script[at] !== '\n' ? 0 : match(OPERATOR).length);
    const stop: RegExp = isInTest && !script.startsWith(']]', at) ? /\s/ : /[\s;|&<>()]/;
    if (end === at) while (end < script.length && !stop.test(script[end] ?? '')) end = endOfPart(script, end);
    const token: Token = { line, text: take(Math.max(end, at + 1)) };
    tokens.push(token);
    isInTest = token.text === '[[' || (isInTest && token.text !== ']]');
    if (token.text !== '\n') continue;
    for (let index = lineStart + 1; index < tokens.length; index++) {
      const mark = tokens[index];
      if (mark === undefined || !/^<<-?$/.test(tokens[index - 1]?.text ?? '')) continue;
      const lines = script.slice(at).split('\n');
      const count = lines.findIndex((one) => one.trim() === mark.text.replaceAll(/['"\\]/g, ''));
      if (count < 0) throw new NotUnderstood('<<');
      const body = lines.slice(0, count).join('\n');
      const quoted = /['"\\]/.test(mark.text) ? quote(body) : `"${body.replaceAll('"', '\\"')}"`;
      tokens[index] = { ...mark, text: quoted };
      take(at + lines.slice(0, count + 1).join('\n').length);
    }
    lineStart = tokens.length;
  }
  return tokens;
}

const quote = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

const ENDS: readonly string[] = ['', 'then', 'elif', 'else', 'fi', 'do', 'done', '}', ')'];

class Parser {
  private readonly tokens: readonly Token[];
  private at = 0;
  private depth = 0;

  constructor(script: string) {
    this.tokens = tokensOf(script);
  }

  private peek(ahead = 0): string {
    return this.tokens[this.at + ahead]?.text ?? '';
  }

  private next(): string {
    return this.tokens[this.at++]?.text ?? '';
  }

  private get line(): number {
    return this.tokens[this.at]?.line ?? 0;
  }

  private skip(): void {
    while (isSeparator(this.peek())) this.at++;
  }

  /** @param end - The word that must follow, which is taken; null: any, which is left. */
  list(end: string | null): Command {
    const { line } = this;
    const commands: Command[] = [];
    for (this.skip(); !ENDS.includes(this.peek()); this.skip()) commands.push(this.chain(['&&', '||']));
    if (end !== null && this.next() !== end) throw new NotUnderstood(end || 'sh');
    return { kind: 'list', line, commands };
  }

  private chain(kinds: readonly ('&&' | '||' | '|')[]): Command {
    const operand = (): Command => (kinds.includes('|') ? this.command() : this.chain(['|']));
    let left = operand();
    for (let length = 0; ; length++) {
      const kind = kinds.find((one) => one === this.peek());
      if (kind === undefined) return left;
      if (length > 200) throw new NotUnderstood(kind);
      this.at++;
      this.skip();
      left = { kind, line: left.line, left, right: operand() };
    }
  }

  private command(): Command {
    const { line } = this;
    if (++this.depth > DEPTH_MAX) throw new NotUnderstood('sh');
    const compound = this.compound(line);
    this.depth--;
    const words: string[] = [];
    const redirects: Redirect[] = [];
    const isInTest = (): boolean => words.includes('[[') && !words.includes(']]') && this.peek() !== '';
    while (isInTest() || !/^(?:[\n;|&()]|&&|\|\||)$/.test(this.peek())) {
      if (!isInTest() && isRedirect(this.peek()))
        redirects.push({ operator: this.next(), target: this.next() });
      else if (compound === null && words.length < 1_000) words.push(this.next());
      else break;
    }
    if (compound === null && words.length + redirects.length === 0) throw new NotUnderstood(this.peek());
    return { ...(compound ?? { kind: 'simple', line, words }), redirects };
  }

  private compound(line: number): Command | null {
    const word = this.peek();
    if (word === 'function' || (this.peek(1) === '(' && this.peek(2) === ')')) {
      if (word === 'function') this.at++;
      const name = this.next();
      if (this.peek() === '(') this.at += 2;
      this.skip();
      return { kind: 'function', line, name, body: this.command() };
    }
    if (!['{', '(', 'if', 'for', 'while', 'until'].includes(word)) return null;
    this.at++;
    if (word === 'if') return this.branches(line);
    if (word === 'while' || word === 'until')
      return { kind: word, line, test: this.list('do'), body: this.list('done') };
    if (word !== 'for') return this.list(CLOSERS[word] ?? '');
    const name = this.next();
    const words: string[] = [];
    while (!['\n', ';', 'do', ''].includes(this.peek())) words.push(this.next());
    this.list('do');
    const body = this.list('done');
    return name.startsWith('((')
      ? { kind: 'count', line, head: name.slice(2, -2), body }
      : { kind: 'each', line, name, words: words.slice(1), body };
  }

  private branches(line: number): Command {
    const [test, yes, word] = [this.list('then'), this.list(null), this.next()];
    if (!['elif', 'else', 'fi'].includes(word)) throw new NotUnderstood('if');
    if (++this.depth > DEPTH_MAX) throw new NotUnderstood('elif');
    const no = word === 'elif' ? this.branches(line) : word === 'else' ? this.list('fi') : null;
    this.depth--;
    return { kind: 'if', line, test, yes, no };
  }
}

/** @throws NotUnderstood */
export const parseScript = (script: string): Command => new Parser(script).list('');

/** @returns The words of a command line, without their quotes and with nothing expanded. */
export const wordsIn = (line: string): readonly string[] =>
  (line.match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\])+/gs) ?? []).map((word) =>
    word.replaceAll(
      /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs,
      (_, single?: string, double?: string, escaped?: string) =>
        single ?? double?.replaceAll(/\\(["\\])/g, '$1') ?? escaped ?? '',
    ),
  );
