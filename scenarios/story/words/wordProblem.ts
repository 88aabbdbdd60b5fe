/** A word that is not in a closed list, and what was probably meant. */
import { releaseNamed } from '../../../model/index.ts';
import { publishedPatches } from '../../../model/nearestRelease.ts';
import type { WordKind } from '../../text/mistakes/errors.ts';
import type { Mistake } from '../../text/mistakes/mistakes.ts';
import { clip } from '../syntax/time.ts';
import { suggest } from '../../text/suggest.ts';

export function wordProblem(kind: WordKind, known: readonly string[], word: string): Mistake | null {
  if (known.includes(word) || (kind === 'release' && releaseNamed(word) !== null)) return null;
  return kind === 'release' ? unknownRelease(word) : unknownWord(kind, known, word);
}

export const unknownWord = (kind: WordKind, known: readonly string[], word: string): Mistake => ({
  id: 'error.unknownWord',
  params: {
    kind,
    word: clip(word),
    suggestion: suggest(word, known) ?? (kind === 'key' ? beginningOf(word, known) : null),
    known,
  },
});

/** `roll` of `rollingRestart`. Shorter keys begin too many words. */
const beginningOf = (word: string, known: readonly string[]): string | null =>
  known.find((key) => key.length > 3 && word.startsWith(key)) ?? null;

const publishedRanges = (): readonly string[] =>
  Object.entries(publishedPatches).map(([line, [first, last]]) =>
    first === last ? `${line}.${first}` : `${line}.${first}–${line}.${last}`,
  );

/** @returns What is wrong with the name of a release that is not known, and which one to use. */
export const unknownRelease = (word: string): Mistake => ({
  id: 'error.unknownRelease',
  params: { word: clip(word), nearest: releaseNamed(`~${word}`), known: publishedRanges() },
});
