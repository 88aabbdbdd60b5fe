/** Errors, their exit codes, and the line that is printed for each. */
import { EXIT } from './exit.ts';
import { type Account, verdictOf } from '../../scenarios/run/account/account.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { tellError } from '../../scenarios/text/mistakes/tellError.ts';
import { englishMistakes } from '../../scenarios/text/mistakes/all.ts';
import { describeErrors, ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { tellErrorFrom } from '../../scenarios/text/mistakes/tellErrorFrom.ts';
import { type CliMessage, tell } from './language/message.ts';
import { isError } from '../../sim/data/thrown.ts';

// The bundles leave out `errorMessages.ts`, of which they use no export. Each of them has this file.
describeErrors((error) => tellErrorFrom(englishMistakes, error));

export { EXIT };

const CODES = { passed: EXIT.ok, failed: EXIT.broken, noVerdict: EXIT.incomplete } as const;

/** The exit code of each command that judges, and of the others with `--strict`. */
export const exitCodeOf = (account: Account): number => CODES[verdictOf(account)];

/** The input is wrong: an argument, a file name or a file. */
export class InputError extends Error {
  override readonly name = 'InputError';
  readonly problem: CliMessage;

  constructor(problem: CliMessage, options?: ErrorOptions) {
    super(tell(problem, 'en'), options);
    this.problem = problem;
  }
}

/** An error in a story, with the file it was read from. */
export class StoryFileError extends Error {
  override readonly name = 'StoryFileError';
  readonly file: string;
  readonly error: ScenarioError;

  constructor(file: string, error: ScenarioError) {
    super(error.message);
    this.file = file;
    this.error = error;
  }
}

/** A bug in zablab, with the command that reproduces it. */
export class InternalError extends Error {
  override readonly name = 'InternalError';
  readonly argv: readonly string[];

  constructor(cause: unknown, argv: readonly string[]) {
    super('a fault of zablab', { cause });
    this.argv = argv;
  }
}

/** @returns What is wrong with the input; null for any other error. */
export function inputErrorText(error: unknown, language: Language): string | null {
  if (error instanceof InputError) return tell(error.problem, language);
  if (error instanceof StoryFileError) return tellError(error.error, language, error.file);
  return error instanceof ScenarioError ? tellError(error, language) : null;
}

/** @returns The line that describes an input error; null for any other error. */
export function inputErrorLine(error: unknown, language: Language): string | null {
  const text = inputErrorText(error, language);
  // The file comes first, as compilers print it, so that editors can jump to it.
  return text === null || error instanceof StoryFileError ? text : `zablab: ${text}`;
}

/** @returns A refusal that ends in something to type, if there is a line for that. */
export const withAdvice = (refusal: string, line: string | null, language: Language): string =>
  line === null
    ? refusal
    : tellError(new ScenarioError([], { id: 'intervention.try', params: { refusal, line } }), language);

/** @returns The code of a failed system call, such as ENOENT; null for any other error. */
export function systemCode(error: unknown): string | null {
  const code = isError(error) ? (error as NodeJS.ErrnoException).code : undefined;
  return typeof code === 'string' && /^E[A-Z0-9]+$/.test(code) ? code : null;
}

/** A run was ended from outside, and has no result. */
export class Interruption extends Error {
  override readonly name = 'Interruption';
}

/** For work that only adds to a result, which must not be lost with it. @returns Null after an `Interruption`. */
export async function unlessInterrupted<Result>(
  work: () => Result | Promise<Result>,
): Promise<Result | null> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Interruption) return null;
    throw error;
  }
}
