/** The errors with which zablab fails a program. */
import { type MessageOf, sayFrom } from '../../scenarios/text/catalogue.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { programsInEnglish } from './texts.ts';
import { programsInChinese } from './zh-CN/texts.ts';

type Problem = MessageOf<typeof programsInEnglish>;

const textOf = (problem: Problem, language: Language): string =>
  sayFrom<typeof programsInEnglish>(
    { language, sentences: language === 'en' ? programsInEnglish : programsInChinese },
    problem,
  );

const RETURNED_FALSE = { id: 'program.returnedFalse', params: {} } as const;

/** A program has called its client with a wrong argument. The program can catch it. */
export class ArgumentError extends TypeError {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(textOf(problem, 'en'));
    this.problem = problem;
  }
}

/** The servers violated a property, whether or not the program noticed. */
export class PropertyError extends Error {
  override readonly name = 'PropertyError';
  readonly problem: Problem;

  constructor(property: string) {
    const problem = { id: 'program.violation', params: { property } } as const;
    super(textOf(problem, 'en'));
    this.problem = problem;
  }
}

/** A program has returned false, as an invariant does that is violated. */
export class ResultError extends Error {
  readonly problem: Problem = RETURNED_FALSE;

  constructor() {
    super(textOf(RETURNED_FALSE, 'en'));
  }
}

/** @returns The message of the error that ended a program, translated if it comes from zablab. */
export const messageOf = (error: Error, language: Language): string =>
  error instanceof ArgumentError || error instanceof PropertyError || error instanceof ResultError
    ? textOf(error.problem, language)
    : error.message;
