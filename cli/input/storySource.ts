/** Finds the story that a word on the command line names: a built-in one, or a file. */
import { basename, extname, resolve } from 'node:path';
import {
  notText,
  type Path,
  type Position,
  readStory,
  type Scenario,
  ScenarioError,
  STORY_BYTES_MAX,
  stories,
  suggest,
  tooLarge,
} from '../../scenarios/index.ts';
import { isCapsuleWord, readCapsuleFile } from './capsuleFile.ts';
import { InputError, StoryFileError } from '../errors.ts';
import { readRecordedFile, type RecordedWord, recordedWord, startsRecording } from './recordedFile.ts';
import { asUtf8, isExistingPath, readAtMost, withFile } from './files.ts';
import type { Io } from '../io.ts';

export interface FoundStory {
  readonly scenario: Scenario;
  /** Used if the story does not have a name. */
  readonly fallbackName: string;
  /** The file it was read from; null for a built-in story. */
  readonly path: string | null;
  /** @returns The position of a part of the story in its file; null for a built-in story. */
  readonly positionOf: (place: { readonly path: Path; readonly within: Position | null }) => Position | null;
}

/** @throws InputError if there is no such story; StoryFileError if its file is wrong. */
export function findStory(word: string, io: Io): FoundStory {
  const builtIn = stories.find(({ name }) => name === word);
  if (builtIn !== undefined)
    return { scenario: builtIn, fallbackName: word, path: null, positionOf: () => null };
  const recorded = recordedWord(word, io);
  if (recorded !== null) return recordedStory(recorded);
  const path = resolve(io.directory, word);
  if (isCapsuleWord(word)) {
    const { story } = readCapsuleFile(word, io);
    return { scenario: story, fallbackName: basename(word, extname(word)), path, positionOf: () => null };
  }
  if (isConfigurationWord(word)) throw new InputError({ id: 'wrong.configuration', params: { word } });
  if (word === '' || (!looksLikePath(word) && !isExistingPath(path))) throw unknownStory(word);
  return readStoryFile(path, word);
}

/** @returns Whether the word names a built-in story or an existing file. */
export const isStoryWord = (word: string, io: Io): boolean =>
  stories.some(({ name }) => name === word) ||
  (looksLikePath(word) && isExistingPath(resolve(io.directory, word)));

/** @returns Whether a file is a `zoo.cfg`, by its name. */
export const isConfigurationWord = (word: string): boolean => /\.cfg(\.[\w-]+)?$/i.test(basename(word));

const looksLikePath = (word: string): boolean => /[/\\]|\.(ya?ml|json|ndjson|zsim)$/i.test(word);

function unknownStory(word: string): InputError {
  const names = stories.flatMap(({ name }) => (name === undefined ? [] : [name]));
  return new InputError({ id: 'wrong.story', params: { word, suggestion: suggest(word, names) } });
}

function recordedStory(recorded: RecordedWord): FoundStory {
  const { path, shown } = recorded;
  const { story } = readRecordedFile(recorded);
  return { scenario: story, fallbackName: basename(shown, extname(shown)), path, positionOf: () => null };
}

/**
 * @param shown - The path for messages.
 * @throws InputError if it cannot be read; StoryFileError if its content is wrong.
 */
export function readStoryFile(path: string, shown: string): FoundStory {
  if (startsRecording(path, shown)) return recordedStory({ path, shown, part: null });
  try {
    const text = decode(withFile(path, shown, (descriptor) => readAtMost(descriptor, STORY_BYTES_MAX)));
    const { scenario, positionOf } = readStory(text);
    return { scenario, fallbackName: basename(shown, extname(shown)), path, positionOf };
  } catch (error) {
    throw error instanceof ScenarioError ? new StoryFileError(shown, error) : error;
  }
}

function decode(bytes: Uint8Array): string {
  if (bytes.length > STORY_BYTES_MAX) throw tooLarge(bytes.length);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(asUtf8(bytes));
  } catch {
    throw notText();
  }
}
