/** `npm test` runs a part of the cases that take long. `npm run test:full` runs all of them. */
export const isFull = process.env['ZABLAB_FULL'] !== undefined;

/** `.ci/run` has half an hour. There the longest searches of `test/full` do a part of their cases. */
export const isBrief = process.env['ZABLAB_BRIEF'] !== undefined;

/** @returns One case in `count`, beginning with the case at `first`; all of them in `npm run test:full`. */
export const oneIn = <Case>(count: number, cases: readonly Case[], first = 0): readonly Case[] =>
  cases.filter((_, index) => isFull || index % count === first);
