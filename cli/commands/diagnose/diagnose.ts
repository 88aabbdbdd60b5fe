/** `zablab diagnose`: outages of a run, their cause, what would have helped, and the command that shows it. */
import type { OptionsOf, Words } from '../arguments/declaration.ts';
import type { Context } from '../../terminal/context.ts';
import { EXIT } from '../../terminal/errors.ts';
import { openInput, storyIn } from '../../files/storySource.ts';
import { printDiagnosis } from '../../output/diagnosis.ts';
import { storyWriter } from '../../search/failureFolder.ts';
import { diagnoseCommand } from './declaration.ts';

export function diagnose(
  [word]: Words,
  options: OptionsOf<typeof diagnoseCommand>,
  context: Context,
): number {
  const found = storyIn(openInput(word, diagnoseCommand.argument.takes, context.io));
  const write = options.out === undefined ? null : storyWriter(options.out, context.io);
  const remedied = printDiagnosis(word, found, options, context);
  write?.(remedied);
  return EXIT.ok;
}
