/** Makes untrusted text safe to print in one line of a terminal. */
import { join, sep } from 'node:path';
import { shellWords } from '../../scenarios/text/shellWords.ts';

/**
 * @returns `text` with control characters escaped, so that a file name cannot break the line or set colours.
 */
export function oneLine(text: string): string {
  return text.replace(/\p{Cc}/gu, (character) => {
    if (character === '\n') return '\\n';
    return `\\x${(character.codePointAt(0) ?? 0).toString(16).padStart(2, '0')}`;
  });
}

export { shellWords };

/** Joins a path that is printed. Windows accepts slashes, too, so output and commands are the same on each system. */
export const joinShown = (...parts: readonly string[]): string => join(...parts).replaceAll(sep, '/');

/** @returns The command that opens a saved file; null if there is none. */
export const commandOnFile = (name: string, file: string | null): string | null =>
  file === null ? null : shellWords(['zablab', name, file]);
