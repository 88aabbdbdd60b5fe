/** Splits a line into words, and words into options and arguments, by the rules of zkCli. Source: `MyCommandOptions.parseCommand`, commons-cli. */

/** A command cannot be done as it was typed. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}


/** Quotes, single or double, keep a word together where they begin it; elsewhere they are characters like any other. */
export function wordsOf(line: string): readonly string[] {
  const words: string[] = [];
  let rest = line.trimStart();
  while (rest !== '') {
    const quote = rest.startsWith('"') || rest.startsWith("'") ? rest.charAt(0) : '';
    const end = quote === '' ? rest.search(/\s/) : rest.indexOf(quote, 1);
    if (quote !== '' && end === -1) {
      // A quote that is never closed is dropped.
      rest = rest.slice(1).trimStart();
      continue;
    }
    words.push(rest.slice(quote.length, end === -1 ? undefined : end));
    rest = end === -1 ? '' : rest.slice(end + quote.length).trimStart();
  }
  return words;
}

export interface Typed {
  readonly command: string;
  /** After the command, without the options. */
  readonly arguments: readonly string[];
  readonly has: (option: string) => boolean;
  /** The value of an option that takes one. */
  readonly valueOf: (option: string) => string | null;
}

/** The options of a command. */
export interface KnownOptions {
  /** Options of one letter, with a colon after those that take a value: `sv:`. */
  readonly letters: string;
  /** Options of several letters, each with a value. */
  readonly words: readonly string[];
  /** For errors. */
  readonly usage: string;
}

/**
 * Options stand anywhere, and those of one letter can share a dash: `ls -sw /a`. After `--` there are none.
 *
 * @throws CommandError where there is no such option, or its value is missing.
 */
export function readTyped(words: readonly string[], { letters, words: longer, usage }: KnownOptions): Typed {
  const [command = '', ...rest] = words;
  const found = new Map<string, string>();
  const free: string[] = [];
  const takesValue = (letter: string): boolean => letters.includes(`${letter}:`);
  const valueAfter = (option: string, value: string | undefined): string => {
    if (value === undefined) throw new CommandError(`Missing argument for option: ${option}\n${usage}`);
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
      found.set(name, valueAfter(name, rest[++index]));
      continue;
    }
    for (let at = 1; at < word.length; at++) {
      const letter = word.charAt(at);
      if (letter === ':' || !letters.includes(letter))
        throw new CommandError(`Unrecognized option: ${word}\n${usage}`);
      if (!takesValue(letter)) {
        found.set(letter, '');
        continue;
      }
      found.set(letter, valueAfter(letter, word.slice(at + 1) || rest[++index]));
      break;
    }
  }
  return {
    command,
    arguments: free,
    has: (option) => found.has(option),
    valueOf: (option) => found.get(option) ?? null,
  };
}
