/** Who has called this package, as the stack shows it. */
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

const own = dirname(fileURLToPath(import.meta.url)).replace(/[\\/]invariants$/, '');

/** Helpers and assertions may lie between a property and its call of this package. */
const FRAMES_MAX = 50;

function frames(): readonly string[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = FRAMES_MAX;
  const { stack = '' } = new Error('where');
  Error.stackTraceLimit = stackTraceLimit;
  return stack.split('\n').slice(1);
}

/** `at PLACE` or `at NAME (PLACE)`. A path may have brackets, too; code of `eval` has no file. */
const FRAME = /^\s*at (?:async )?(?:.*? \()??((?:file:\/\/|[A-Za-z]:\\|\/).*)(?<!<anonymous>):\d+:\d+\)?$/;

function fileOf(frame: string): string {
  const [, place = ''] = FRAME.exec(frame) ?? [];
  return place.startsWith('file:') ? fileURLToPath(place) : place;
}

/** @returns The lines of the stack, from the first one outside this package. */
export function framesOfCaller(): readonly string[] {
  const all = frames();
  return all.slice(all.findIndex((frame) => fileOf(frame) !== '' && !fileOf(frame).startsWith(own)));
}

/** @returns The file that called this package. */
export const fileOfCaller = (): string => fileOf(framesOfCaller()[0] ?? '') || 'test';

/** Whether fast-check is running a predicate, and may call it again with a simpler story. */
export const isInProperty = (): boolean =>
  frames().some((frame) => /Property\w*\.run .*fast-check/.test(frame));
