/** Checks one file, whatever it throws. */
import { remarkText } from '../../../api/message.ts';
import { foundIn } from '../../stories/early.ts';
import { judged } from '../../output/report/record.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError, inputErrorLine, Interruption, StoryFileError } from '../../terminal/errors.ts';
import type { Candidate, CheckResult } from './checkResult.ts';

/** @returns The failure of a file whose check was interrupted; null if it had none so far. */
export function failureSoFar({ about }: Candidate, context: Context): CheckResult | null {
  const { account } = foundIn(about.shown, context) ?? {};
  if (account === undefined || about.subject === 'search') return null;
  const summary = remarkText(account[0], context.language);
  return judged(
    about,
    { account, summary, command: ['run', about.shown, ...(about.changes ?? [])] },
    context,
  );
}

/** @returns Null if it was interrupted. */
export async function checkOne(
  { run, about }: Candidate,
  isInterrupted: () => boolean,
  { language }: Context,
): Promise<CheckResult | null> {
  try {
    return await run(isInterrupted);
  } catch (error) {
    if (error instanceof Interruption) return null;
    // A module names its other inputs only when it is loaded. No report may then be written over one.
    if (error instanceof InputError && 'id' in error.problem && error.problem.id === 'wrong.usedFile')
      throw error;
    const line = inputErrorLine(error, language);
    if (line === null) return { ...about, kind: 'fault', error };
    // The mistake may be in the zoo.cfg that a story names.
    const isHere = error instanceof StoryFileError && about.shown.startsWith(error.file);
    const position = isHere ? error.error.position : null;
    const isUnknown =
      error instanceof InputError && 'id' in error.problem && error.problem.id === 'wrong.unknownKind';
    return { ...about, ...(isUnknown && { subject: 'other' }), kind: 'wrong', error: line, position };
  }
}
