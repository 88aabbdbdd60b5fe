/** Who has called this package, as the stack shows it. */
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { framesOfStack } from '../../../search/arbitraries/drawnStories.ts';

const own = dirname(fileURLToPath(import.meta.url)).replace(/[\\/]invariants$/, '');

/** `at PLACE` or `at NAME (PLACE)`. A path may have brackets, too; code of `eval` has no file. */
const FRAME = /^\s*at (?:async )?(?:.*? \()??((?:file:\/\/|[A-Za-z]:\\|\/).*)(?<!<anonymous>):\d+:\d+\)?$/;

function fileOf(frame: string): string {
  const [, place = ''] = FRAME.exec(frame) ?? [];
  return place.startsWith('file:') ? fileURLToPath(place) : place;
}

/** @returns The lines of the stack, from the first one outside this package. */
export function framesOfCaller(): readonly string[] {
  const all = framesOfStack().slice(1);
  return all.slice(all.findIndex((frame) => fileOf(frame) !== '' && !fileOf(frame).startsWith(own)));
}

/** @returns The line that called this package, as `lock.test.js:12`. */
export function lineOfCaller(): string {
  const [frame = ''] = framesOfCaller();
  return `${basename(fileOf(frame))}:${/(\d+):\d+\)?$/.exec(frame)?.[1] ?? ''}`;
}

/** @returns The file that called this package. */
export const fileOfCaller = (): string => fileOf(framesOfCaller()[0] ?? '') || 'test';
