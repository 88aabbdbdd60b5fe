/** `npm test` and CI run a part of the cases that take long. `npm run test:full` runs all of them, unless `ZABLAB_BRIEF` is set. */
export const isFull = process.env['ZABLAB_FULL'] !== undefined;

/** @returns One case in `count`, beginning with the case at `first`; all of them in `npm run test:full`. */
export const oneIn = <Case>(count: number, cases: readonly Case[], first = 0): readonly Case[] =>
  cases.filter((_, index) => isFull || index % count === first);
