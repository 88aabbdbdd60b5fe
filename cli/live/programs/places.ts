/** Finds the place in the user's code that a stack names. */
import { SourceMap, type SourceMapPayload } from 'node:module';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Bundle } from './bundle.ts';
import { joinShown } from '../../terminal/oneLine.ts';

/** @returns The innermost place: `12:3` in the program itself, `lib/lock.ts:12:3` in another file; null if there is none. */
export type PlaceIn = (stack: string) => string | null;

/** What stacks call a bundle. */
export const BUNDLE_NAME = 'zablab:program';

function* positionsIn(stack: string, names: readonly string[]): Generator<readonly [number, number]> {
  for (const frame of stack.split('\n')) {
    const [, line, column] = /^\s*at .*:(\d+):(\d+)\)?$/.exec(frame) ?? [];
    if (line !== undefined && names.some((name) => frame.includes(name)))
      yield [Number(line), Number(column)];
  }
}

/** For code that a test runner has loaded. */
export const placesInFile =
  (path: string): PlaceIn =>
  (stack) => {
    const [first] = positionsIn(stack, [path, pathToFileURL(path).href]);
    return first?.join(':') ?? null;
  };

/** A place in a package counts only if the stack has none in the user's files. */
export function placesInBundle({ shown, entry, map }: Bundle): PlaceIn {
  let sources: SourceMap | undefined;
  return (stack) => {
    sources ??= new SourceMap(JSON.parse(map) as SourceMapPayload);
    let inPackage: string | null = null;
    for (const [line, column] of positionsIn(stack, [BUNDLE_NAME])) {
      const found = sources.findEntry(line - 1, column - 1);
      // Helpers of the bundler have no source.
      if (!('originalSource' in found) || found.generatedLine !== line - 1) continue;
      const file = decodeURIComponent(found.originalSource.replaceAll(/%(?![\dA-F]{2})/g, '%25'));
      const place = `${found.originalLine + 1}:${found.originalColumn + 1}`;
      if (file === entry) return place;
      if (/^(?:<|node-module:)/.test(file)) continue;
      if (!file.includes('node_modules/')) return `${joinShown(dirname(shown), file)}:${place}`;
      inPackage ??= `${joinShown(dirname(shown), file)}:${place}`;
    }
    return inPackage;
  };
}

/** @returns The file of a place, and its position there. */
export function locationOf(shown: string, place: string): { file: string; line: number; column: number } {
  const [, file = shown, line, column] = /^(?:(.+):)?(\d+):(\d+)$/s.exec(place) ?? [];
  return { file, line: Number(line), column: Number(column) };
}

/** @returns `lock.ts:12:3`, or only the file. */
export const placedIn = (shown: string, place: string | null): string =>
  place === null ? shown : /^\d+:\d+$/.test(place) ? `${shown}:${place}` : place;
