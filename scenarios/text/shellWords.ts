/** zsh expands a word that begins with `=`, and PowerShell one that begins with `@`. */
const PLAIN = /^(?![=@])[\w@%+=:,./-]+$/;
/** What a POSIX shell, PowerShell or cmd.exe changes between double quotes. */
const EXPANDED = /["$`!\n]|%.*%|\\(?:\\|$)/;

function quoted(word: string): string {
  if (PLAIN.test(word)) return word;
  return EXPANDED.test(word) ? `'${word.replaceAll("'", "'\\''")}'` : `"${word}"`;
}

/**
 * @returns A command line that a POSIX shell splits into these words. So does cmd.exe, unless a word needs single quotes. The
 * line is the same on each system, because reports and pages are read on other machines.
 */
export const shellWords = (words: readonly string[]): string => words.map(quoted).join(' ');
