/** @returns A command line that a POSIX shell splits into these words. zsh expands a word that begins with `=`. */
export const shellWords = (words: readonly string[]): string =>
  words
    .map((word) => (/^(?!=)[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');
