/** A changed rule can throw where no assertion stands. That is a failure of its server, with a story and a report, and no internal error. */
import { AssertionError } from '../sim/index.ts';

const PREFIX = 'no rule throws ';

/** @returns An assertion in place of an error of the language; any other error as it is. */
export function asAssertion(error: unknown): unknown {
  const isOfCode =
    error instanceof TypeError || error instanceof RangeError || error instanceof ReferenceError;
  if (!isOfCode) return error;
  // A bundle has no such path, so the message does not depend on the build.
  const [, place] = /\b(model\/[\w/]+\.ts:\d+)/.exec(error.stack ?? '') ?? [];
  const thrown = `${error.name}: ${error.message}${place === undefined ? '' : `, in ${place}`}`;
  return new AssertionError(PREFIX + thrown, { cause: error });
}

/** @param claim - The message of an assertion. @returns What a rule has thrown; undefined for an assertion that the model states itself. */
export const thrownIn = (claim: string): string | undefined =>
  claim.startsWith(PREFIX) ? claim.slice(PREFIX.length) : undefined;
