/** Error messages repeat what was typed. An address among it may contain a password. */

/** `redis://:secret@host`, also where the scheme is missing or misspelt, and `?password=secret`. */
const PASSWORDS = [
  /^(?:[\w-]+=)?(?:[a-z+]+:\/{1,2}(?:[^:@/]*:)?|[\w.-]*:(?!\\))(.+)@[^@]*$/is,
  /[?&]password=([^&]+)/i,
];

/** @returns The word with PASSWORD in place of a password. */
export function withoutPassword(word: string): string {
  return PASSWORDS.reduce((text, pattern) => {
    const [, [from, to] = [0, 0]] = new RegExp(pattern, `${pattern.flags}d`).exec(text)?.indices ?? [];
    return from === to ? text : `${text.slice(0, from)}PASSWORD${text.slice(to)}`;
  }, word);
}

/** @param typed - The words of the command line. */
export const withoutPasswords = (line: string, typed: readonly string[]): string =>
  typed
    .flatMap((word) => [word, word.replace(/^--[\w-]+=/, '')])
    .reduce((text, word) => (word === '' ? text : text.replaceAll(word, () => withoutPassword(word))), line);
