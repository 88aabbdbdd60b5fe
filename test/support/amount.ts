/** How many of its cases a test runs: a sample in `npm test` and in CI, and all in `npm run test:full`. `levels.ts` chooses the files. */
import { it } from 'vitest';

export const isFull = process.env['ZABLAB_FULL'] !== undefined;

/** @returns One case in `count`, beginning with the case at `first`; all of them in `npm run test:full`. */
export const oneIn = <Case>(count: number, cases: readonly Case[], first = 0): readonly Case[] =>
  cases.filter((_, index) => isFull || index % count === first);

/** For a slow case of a file whose other cases test the same feature. Only `npm run test:full` has it. */
export const slowCase: typeof it = isFull ? it : ((() => {}) as unknown as typeof it);
