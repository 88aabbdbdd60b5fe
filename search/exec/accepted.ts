/** Failures of a command that are known, as a committed file lists them (docs/decisions/0040-accepted-failures.md). */
import { pathsOf, isUnder, parentOf } from '../../model/client/faults/requestPattern.ts';
import type { LoggedRequest } from '../../scenarios/run/requestLog.ts';

export const ACCEPTED_VERSION = 1;

export const resultKinds = ['wrongResult', 'hang', 'connectionError'] as const;
export type ResultKind = (typeof resultKinds)[number];

/** How one run has failed. In an entry of the file, `*` in a text stands for any characters. */
export interface Signature {
  readonly result: ResultKind;
  /** Null: the output names no test; in an entry, any test. */
  readonly test: string | null;
  /** Empty for a hang. */
  readonly message: string;
  /** `commitLate at create /lock/x`. */
  readonly faults: readonly string[];
}

export interface AcceptedEntry extends Signature {
  readonly reason: string | null;
  readonly line: number;
}

/** A run may have more faults than the entry: a combination that contains a known cause. */
export const accepts = (entry: Signature, seen: Signature): boolean =>
  entry.result === seen.result &&
  fits(entry.message, seen.message) &&
  (entry.test === null || fits(entry.test, seen.test ?? '')) &&
  containsAll(seen.faults, entry.faults);

/** Each pattern needs a fault of its own. */
function containsAll(faults: readonly string[], [pattern, ...others]: readonly string[]): boolean {
  if (pattern === undefined) return true;
  return faults.some(
    (fault, index) => fits(pattern, fault) && containsAll(faults.toSpliced(index, 1), others),
  );
}

function fits(pattern: string, text: string): boolean {
  const [first = '', ...parts] = pattern.split('*');
  const last = parts.pop();
  if (last === undefined) return text === first;
  let at = first.length;
  for (const part of parts) {
    const found = text.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return text.startsWith(first) && text.endsWith(last) && text.length - last.length >= at;
}

/** What is another one in the next run, or on another machine. */
const VARYING: readonly RegExp[] = [
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi,
  /0x[\da-f]+|(?=[a-f]{0,64}\d)[\da-f]{8,}|(?<=@)[\da-f]{5,}/gi,
  /\d{4}-\d\d-\d\d|\d\d?:\d\d:\d\d(?:[.,]\d+)?|\d+(?:\.\d+)+|\d{4,}/g,
  /\d+(?= ?(?:[nuµm]?s|secs?|(?:milli)?seconds?)\b)/g,
];
const MESSAGE_MAX = 200;

const joinStars = (text: string): string => text.replaceAll(/\*(?:[\s.:,-]?\*)+/g, '*');

/** @returns A pattern without ids, sequence numbers, ports and times. Small numbers stay: "2 jobs" and "0 jobs" are two failures. */
export const steady = (text: string): string =>
  joinStars(VARYING.reduce((left, varying) => left.replaceAll(varying, '*'), text));

/**
 * @param others - The messages of other runs with the same failure.
 * @param folders - Of this machine.
 * @returns A pattern for all of them, which keeps the words that they have in common.
 */
export function messagePattern(
  message: string,
  others: readonly string[],
  folders: readonly string[],
): string {
  const wordsOf = (text: string): readonly string[] =>
    steady(
      folders.reduce((left, folder) => left.replaceAll(folder, '*'), text.slice(0, 4 * MESSAGE_MAX)),
    ).split(/([^\p{L}\d_*])/u);
  const common = others.map(wordsOf).reduce(inCommon, wordsOf(message));
  const pattern = joinStars(common.join(''));
  const isCut = pattern.length > MESSAGE_MAX || message.length > 4 * MESSAGE_MAX;
  return isCut ? joinStars(`${pattern.slice(0, MESSAGE_MAX).replace(/\w{1,64}$/, '')}*`) : pattern;
}

function inCommon(words: readonly string[], others: readonly string[]): readonly string[] {
  if (words.length === others.length) return words.map((word, at) => (word === others[at] ? word : '*'));
  const shorter = Math.min(words.length, others.length);
  let [begin, end] = [0, 0];
  while (begin < shorter && words[begin] === others[begin]) begin++;
  while (begin + end < shorter && words.at(-1 - end) === others.at(-1 - end)) end++;
  return [...words.slice(0, begin), '*', ...words.slice(words.length - end)];
}

/** @param clean - The requests of each run without faults. @returns A pattern that keeps the part of a path that all of them have used. */
export function pathPattern(path: string, clean: readonly (readonly LoggedRequest[])[]): string {
  const isSteady = (above: string): boolean =>
    clean.every((run) =>
      run.some(({ request }) => pathsOf(request).some((one) => isUnder(steady(one), steady(above)))),
    );
  let above = path;
  while (above !== '/' && above.startsWith('/') && !isSteady(above)) above = parentOf(above);
  return steady(above === path ? path : `${above.replace(/\/$/, '')}/*`);
}

/** @returns The lines of an entry. Texts are quoted as in JSON, which YAML reads. */
export function entryLines({ result, test, message, faults }: Signature): readonly string[] {
  return [
    `  - result: ${result}`,
    ...(test === null ? [] : [`    test: ${quoted(test)}`]),
    ...(result === 'hang' ? [] : [`    message: ${quoted(message)}`]),
    `    faults: [${faults.map(quoted).join(', ')}]`,
    '    reason: ""',
  ];
}

const quoted = (text: string): string =>
  JSON.stringify(text).replaceAll(
    /[\u007F-\u009F\u2028-\u202E\u2066-\u2069]|#(?=#\[)/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

export const HEADING_LINES: readonly string[] = [`accepted: ${ACCEPTED_VERSION}`, 'failures:'];
