/** Splits a line into words, and words into options and arguments, by the rules of zkCli. Source: `MyCommandOptions.parseCommand`, commons-cli. */
import { ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { clip } from '../../syntax/time.ts';
import { type CommandName, oldNames, usageOf, zkCliSyntax } from './syntax.ts';

/** A command cannot be done as it was typed. The message is zkCli's. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly reason: string;
  readonly usage: string;

  /** Either may be empty. */
  constructor(reason: string, usage = '') {
    super(reason === '' || usage === '' ? reason + usage : `${reason}\n${usage}`);
    this.reason = reason;
    this.usage = usage;
  }
}

/** As in Java, only ASCII spaces separate words. */
const unindented = (text: string): string => text.replace(/^[ \t-\r]+/, '');

/** Quotes, single or double, keep a word together where they begin it; elsewhere they are characters like any other. */
export function wordsOf(line: string): readonly string[] {
  const words: string[] = [];
  let rest = unindented(line);
  while (rest !== '') {
    const quote = rest.startsWith('"') || rest.startsWith("'") ? rest.charAt(0) : '';
    const end = quote === '' ? rest.search(/[ \t-\r]/) : rest.indexOf(quote, 1);
    if (quote !== '' && end === -1) {
      // A quote that is never closed is dropped.
      rest = unindented(rest.slice(1));
      continue;
    }
    words.push(rest.slice(quote.length, end === -1 ? undefined : end));
    rest = end === -1 ? '' : unindented(rest.slice(end + quote.length));
  }
  return words;
}

export interface Typed {
  readonly command: CommandName;
  readonly usage: string;
  /** Those that were given. */
  readonly options: readonly string[];
  /** After the command, without the options. */
  readonly arguments: readonly string[];
  readonly has: (option: string) => boolean;
  /** The value of an option that takes one. */
  readonly valueOf: (option: string) => string | null;
}

/**
 * Options stand anywhere, and those of one letter can share a dash: `ls -sw /a`. After `--` there are none.
 *
 * @param words - The whole line; its first word stands for `command`.
 * @throws CommandError where there is no such option, or a value or an argument is missing.
 * @throws ScenarioError at a surplus argument, which zkCli would ignore.
 */
export function readTyped(command: CommandName, words: readonly string[]): Typed {
  const { options: letters = '', longOptions: longer = [], needs = 0, takes = needs } = zkCliSyntax[command];
  const usage = usageOf(command);
  const rest = [...(oldNames.get(words[0] ?? '') ?? []).slice(1), ...words.slice(1)];
  const found = new Map<string, string>();
  const free: string[] = [];
  const takesValue = (letter: string): boolean => letters.includes(`${letter}:`);
  const valueAfter = (option: string, value: string | undefined): string => {
    if (value === undefined) throw new CommandError(`Missing argument for option: ${option}`, usage);
    return value;
  };
  for (let index = 0; index < rest.length; index++) {
    const word = rest[index] ?? '';
    if (word === '--') {
      free.push(...rest.slice(index + 1));
      break;
    }
    if (!word.startsWith('-') || word === '-') {
      free.push(word);
      continue;
    }
    const name = word.slice(1);
    if (longer.includes(name)) {
      // zkCli would ignore it.
      if (found.has(name)) refuseSurplus(word, usage);
      found.set(name, valueAfter(name, rest[++index]));
      continue;
    }
    for (let at = 1; at < word.length; at++) {
      const letter = word.charAt(at);
      if (letter === ':' || !letters.includes(letter))
        throw new CommandError(`Unrecognized option: ${word}`, usage);
      if (!takesValue(letter)) {
        found.set(letter, '');
        continue;
      }
      found.set(letter, valueAfter(letter, word.slice(at + 1) || rest[++index]));
      break;
    }
  }
  if (free.length < needs) throw new CommandError('', usage);
  refuseSurplus(free[takes], usage);
  return {
    command,
    usage,
    options: [...found.keys()],
    arguments: free,
    has: (option) => found.has(option),
    valueOf: (option) => found.get(option) ?? null,
  };
}

/** @throws ScenarioError if there is such a word. */
export function refuseSurplus(word: string | undefined, usage: string): void {
  if (word !== undefined)
    throw new ScenarioError([], {
      id: 'intervention.tooMuch',
      params: { found: clip(word), suggestion: null, usage },
    });
}
