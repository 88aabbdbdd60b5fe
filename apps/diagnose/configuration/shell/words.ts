/** What a shell makes of words, sums and tests. What cannot be known is marked in the result. */
import { endOfPart, NotUnderstood } from './parse.ts';

/** Stands for a text that only the running container knows. */
export const UNKNOWN = '\uE000';
export const isKnown = (text: string): boolean => !text.includes(UNKNOWN);

export interface Scope {
  readonly get: (name: string) => string;
  readonly set: (name: string, value: string) => void;
  readonly outputOf: (script: string) => string;
  /** Null: not known. */
  readonly exists: (path: string) => boolean | null;
}

const LENGTH_MAX = 100_000;

/** @returns The fields of a word: what is substituted outside quotes is split at white space. */
export function fieldsIn(word: string, scope: Scope): readonly string[] {
  const [, from, to] = /^\{(\d+)\.\.(\d+)\}$/.exec(word) ?? [];
  if (from !== undefined) return sequence(Number(from), Number(to));
  const fields = expand(word, scope, 'split').split('\0');
  return fields.filter((field) => field !== '' || (fields.length === 1 && /['"]/.test(word)));
}

export function sequence(from: number, to: number): readonly string[] {
  if (to - from > 1_000) throw new NotUnderstood('seq');
  return Number.isNaN(to - from)
    ? [UNKNOWN]
    : Array.from({ length: Math.max(0, to - from + 1) }, (_, index) => String(from + index));
}

export function expand(word: string, scope: Scope, mode: 'split' | 'whole' | 'quoted' = 'whole'): string {
  let text = '';
  for (let at = 0; at < word.length;) {
    const name = word[at] === '$' ? /^\$(?:[A-Za-z_]\w*|[\d@*?#$!])/.exec(word.slice(at))?.[0] : undefined;
    const isPlain = mode === 'quoted' && word[at] === "'";
    const end = name === undefined ? (isPlain ? at + 1 : endOfPart(word, at)) : at + name.length;
    const part = word.slice(at, end);
    at = end;
    if (part.length === 1) text += part;
    else if (part[0] === "'") text += part.slice(1, -1);
    else if (part[0] === '"') text += expand(part.slice(1, -1), scope, 'quoted');
    else if (part === '\\\n') continue;
    else if (part[0] === '\\') text += mode === 'quoted' && !/[$`"\\]/.test(part.slice(1)) ? part : part[1];
    else
      text += mode === 'split' ? substitute(part, scope).replaceAll(/\s+/g, '\0') : substitute(part, scope);
    if (text.length > LENGTH_MAX) throw new NotUnderstood('sh');
  }
  return text;
}

function substitute(part: string, scope: Scope): string {
  if (part.startsWith('$((')) return sumOf(part.slice(3, -2), scope);
  if (part.startsWith('$(') || part.startsWith('`'))
    return scope.outputOf(part.slice(part[0] === '$' ? 2 : 1, -1));
  if (!part.startsWith('${')) return scope.get(part.slice(1));
  const [, name, operator, rest = ''] =
    /^\$\{(\w+(?:\[\d\])?)(?:(:?[-=]|##?|%%?|: )(.*))?\}$/s.exec(part) ?? [];
  const value = name === undefined ? UNKNOWN : scope.get(name);
  if (operator === undefined || !isKnown(value)) return value;
  const argument = expand(rest, scope);
  if (operator === ': ') return /^-\d+$/.test(argument) ? value.slice(Number(argument)) : UNKNOWN;
  if (/[#%]/.test(operator)) return withoutAffix(value, operator, argument);
  if (value === '' && operator.endsWith('=')) scope.set(name ?? '', argument);
  return value || argument;
}

/** `${NAME##*-}` and its three relatives, for patterns with at most one star. */
function withoutAffix(value: string, operator: string, pattern: string): string {
  const [head = '', tail, more] = pattern.split('*');
  if (value.length > 1_000 || more !== undefined || /[?[]/.test(pattern) || !isKnown(pattern)) return UNKNOWN;
  const fits = (text: string): boolean =>
    tail === undefined
      ? text === head
      : text.length >= pattern.length - 1 && text.startsWith(head) && text.endsWith(tail);
  const lengths = Array.from({ length: value.length + 1 }, (_, length) => length);
  const isPrefix = operator.startsWith('#');
  const length = (operator.length === 2 ? lengths.toReversed() : lengths).find((one) =>
    fits(isPrefix ? value.slice(0, one) : value.slice(value.length - one)),
  );
  return isPrefix ? value.slice(length ?? 0) : value.slice(0, value.length - (length ?? 0));
}

const COMPARISONS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
};
const OF_TEST = { '-lt': '<', '-le': '<=', '-gt': '>', '-ge': '>=', '-eq': '==', '-ne': '!=' } as const;

/** Sums, differences, one comparison, `i=1`, `i+=1` and `i++`. */
export function sumOf(written: string, scope: Scope): string {
  const text = expand(written, scope).replaceAll(/\s/g, '');
  const sum = (terms: string): number =>
    /^[+-]?\w+(?:[+-]\w+)*$/.test(terms)
      ? [...terms.matchAll(/([+-]?)(\w+)/g)].reduce(
          (total, [, sign, term = '']) =>
            total + Number(`${sign}${/^\d/.test(term) ? term : scope.get(term) || 0}`),
          0,
        )
      : Number.NaN;
  const shown = (number: number): string => (Number.isNaN(number) ? UNKNOWN : String(number));
  const [, name, operator, assigned] =
    /^(\w+)(\+\+$|\+=|=(?!=))(.*)$/.exec(text.replace(/^\+\+(\w+)$/, '$1++')) ?? [];
  if (name !== undefined) {
    scope.set(name, shown(sum(operator === '=' ? (assigned ?? '') : `${name}+${assigned || 1}`)));
    return scope.get(name);
  }
  const [left = '', comparison = '', right = ''] = text.split(/([<>]=?|[=!]=)/);
  const compare = COMPARISONS[comparison];
  if (compare === undefined) return shown(sum(left));
  return shown(Number.isNaN(sum(left) + sum(right)) ? Number.NaN : Number(compare(sum(left), sum(right))));
}

/** @param words - Between the brackets, with their quotes. @returns Null if it is not known. */
export function testOf(words: readonly string[], scope: Scope): boolean | null {
  if (words[0] === '!' && words[1] !== '!') {
    const result = testOf(words.slice(1), scope);
    return result === null ? null : !result;
  }
  const [first = '', second = '', third = ''] = words;
  if (words.length === 3 && second === '=~') return matches(expand(first, scope), third, scope);
  const [a = '', b = '', c = ''] = words.map((word) => expand(word, scope));
  if (words.length > 3 || !isKnown(a + b + c)) return null;
  if (words.length === 1) return a !== '';
  if (words.length === 2)
    return a === '-z' || a === '-n'
      ? (b === '') === (a === '-z')
      : /^-[efsr]$/.test(a)
        ? scope.exists(b)
        : null;
  if (/^[=!]?=$/.test(b)) return /[*?[]/.test(c) ? null : (a === c) === (b !== '!=');
  const [, comparison = ''] = Object.entries(OF_TEST).find(([flag]) => flag === b) ?? [];
  return /^\d+$/.test(a + c) ? (COMPARISONS[comparison]?.(Number(a), Number(c)) ?? null) : null;
}

/** Only patterns that cannot take long: a host name is split at its number. */
function matches(text: string, pattern: string, scope: Scope): boolean | null {
  const isSimple =
    /^\^?(?:\((?:(?:\.|\[[\w-]+\])[*+])\)|(?:\.|\[[\w-]+\])[*+]|[\w-]){1,12}\$?$/.test(pattern) &&
    pattern.split(/[*+]/).length <= 4;
  let found: readonly string[] | null | undefined;
  try {
    if (isSimple && isKnown(text) && text.length < 100) found = new RegExp(pattern).exec(text);
  } catch {
    // A range that runs backwards: the result is not known.
  }
  for (const group of [0, 1, 2, 3])
    scope.set(`BASH_REMATCH[${group}]`, found === undefined ? UNKNOWN : (found?.[group] ?? ''));
  return found === undefined ? null : found !== null;
}
