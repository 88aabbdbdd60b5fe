/** The exit code of a command that only informs: 0, unless `--strict` asks for the verdict of its account. */
import { remarkText } from '../../api/message.ts';
import { type Account, badIn, type Entry, missedIn, verdictOf } from '../../scenarios/run/account/account.ts';
import type { Context } from '../terminal/context.ts';
import { EXIT, exitCodeOf } from '../terminal/errors.ts';
import { oneLine } from '../terminal/oneLine.ts';

/** With `--strict`, says on standard error why the code is not 0. @param accountOf - Called only then. */
export function informed(
  { strict }: { readonly strict?: boolean },
  accountOf: () => Account,
  context: Context,
): number {
  if (strict !== true) return EXIT.ok;
  const account = accountOf();
  const verdict = verdictOf(account);
  for (const remark of verdict === 'failed' ? badIn(account) : missedIn(account)) {
    const params = { isFailed: verdict === 'failed', text: remarkText(remark, context.language) };
    context.io.stderr.write(`${oneLine(context.text({ id: 'text.strict', params }))}\n`);
  }
  return exitCodeOf(account);
}

/** @param text - In the language of the command. @returns What a command has found in its input, as an entry. */
export const finding = (name: string, outcome: Entry['outcome'], text: string): Entry =>
  outcome === 'seen'
    ? { kind: 'finding', name, outcome }
    : { kind: 'finding', name, outcome, text: { en: text } };
