/**
 * Failures of a command that are known, as a committed file lists them. An entry must match next week and on another machine, and hide nothing
 * else. So it names what the report groups by, and no run, seed or trigger: those change with each request that a test gains, and with each
 * race between its threads.
 */
import { partsOf } from './errorMessage.ts';
import { shownFault } from './sweep.ts';
import { fits } from '../../scenarios/text/glob.ts';

export const ACCEPTED_VERSION = 1;

export const resultKinds = ['wrongResult', 'hang', 'connectionError'] as const;
export type ResultKind = (typeof resultKinds)[number];

/** The faults after which a session may be gone. */
export const LOSSES = ['expire', 'outage'] as const;

/** How one run has failed. Runs have the same failure if these agree: the result, the message without its values, and the last of `causes`. */
export interface Signature {
  readonly result: ResultKind;
  /** Null: the output names no test. */
  readonly test: string | null;
  /** Empty for a hang. */
  readonly message: string;
  /** `expire` or `outage` if the run had one. Otherwise nothing; but a hang has no message, and so has a word for each fault. */
  readonly causes: readonly string[];
  /** `commitLate at create /lock/x`. */
  readonly faults: readonly string[];
}

/** Without `faults` it names one failure, and `*` in its message stands for a value. With them it is a pattern, and `*` stands for any text. */
export interface Entry extends Omit<Signature, 'causes'> {
  readonly after?: string;
}

export interface AcceptedEntry extends Entry {
  readonly reason: string | null;
  readonly line: number;
}

/** A run may have more faults than the entry: a combination that contains a known cause. */
export function accepts({ result, test, message, after, faults }: Entry, seen: Signature): boolean {
  if (result !== seen.result || (test !== null && !fits(test, seen.test ?? ''))) return false;
  if (after !== undefined && !seen.causes.includes(after)) return false;
  if (faults.length > 0) return fits(message, seen.message) && containsAll(seen.faults, faults);
  return (after !== undefined || seen.causes.length === 0) && names(message, seen.message);
}

/** Ends a message whose rest is not compared. */
const CUT = '…';

function names(listed: string, message: string): boolean {
  const own = partsOf(message).reduce(
    (text, part, at) => text + (at % 2 === 1 && listed[text.length] === '*' ? '*' : part),
    '',
  );
  return listed.endsWith(CUT) ? own.startsWith(listed.slice(0, -1)) : own === listed;
}

/** Each pattern needs a fault of its own. */
function containsAll(faults: readonly string[], [pattern, ...others]: readonly string[]): boolean {
  if (pattern === undefined) return true;
  return faults.some(
    (fault, index) => fits(pattern, fault) && containsAll(faults.toSpliced(index, 1), others),
  );
}

const [MESSAGE_MAX, VALUE_MAX] = [200, 40];
/** Ids, sequence numbers, ports and times are others in the next run. Small numbers stay: "2 jobs" need not accept "0 jobs". */
const VARYING = /0x[\da-f]|[\da-f]{5}|\d{4}|\d[.:]\d|\d ?(?:[nuµm]?s|secs?|(?:milli)?seconds?)\b/i;

/**
 * @param runs - All that had one failure.
 * @param folders - Of this machine.
 * @returns Its entry. That keeps the values and the test which all of these runs share, and which the next one will have, too.
 */
export function entryFor(runs: readonly [Signature, ...Signature[]], folders: readonly string[]): Entry {
  const [{ result, causes }] = runs;
  const all = runs.map(({ message }) => partsOf(message));
  const stays = (value: string, at: number, parts: readonly string[]): boolean =>
    value.length <= VALUE_MAX &&
    !VARYING.test(value + (/^ ?\p{L}*/u.exec(parts[at + 1] ?? '')?.[0] ?? '')) &&
    !folders.some((folder) => value.includes(folder)) &&
    all.every((other) => other[at] === value);
  const [text = '', ...others] = new Set(
    all.map((parts) =>
      parts.map((part, at) => (at % 2 === 0 || stays(part, at, parts) ? part : '*')).join(''),
    ),
  );
  // Long messages are grouped by their beginning.
  let end = 0;
  while (end < Math.min(text.length, MESSAGE_MAX) && others.every((other) => other[end] === text[end])) end++;
  const after = causes.at(-1);
  const [own, ...rest] = new Set(runs.map((run) => run.test && testPattern(run.test)));
  return {
    result,
    test: rest.length === 0 ? (own ?? null) : null,
    message: others.length === 0 && end === text.length ? text : text.slice(0, end) + CUT,
    ...(after !== undefined && { after }),
    faults: [],
  };
}

const testPattern = (test: string): string =>
  partsOf(test)
    .map((part, at) => (at % 2 === 1 && VARYING.test(part) ? '*' : part))
    .join('');

/** @returns The lines of an entry. Texts are quoted as in JSON, which YAML reads. */
export function entryLines({ result, test, message, after }: Entry): readonly string[] {
  return [
    `  - result: ${result}`,
    ...(test === null ? [] : [`    test: ${quoted(test)}`]),
    ...(result === 'hang' ? [] : [`    message: ${quoted(message)}`]),
    ...(after === undefined ? [] : [`    after: ${quoted(shownFault(after))}`]),
    '    reason: ""',
  ];
}

const quoted = (text: string): string =>
  JSON.stringify(text).replaceAll(
    /[\u007F-\u009F\u2028-\u202E\u2066-\u2069]|#(?=#\[)/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

export const HEADING_LINES: readonly string[] = [`accepted: ${ACCEPTED_VERSION}`, 'failures:'];
