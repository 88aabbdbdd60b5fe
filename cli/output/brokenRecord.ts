/** The record of the failure of one story or capsule, for the commands that open it. */
import { type Asked, inquire, isBuiltIn } from '../../search/damage/inquiry.ts';
import { programError } from '../../search/programs/failureName.ts';
import { moment } from '../../scenarios/text/format.ts';
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import type { BrokenRun } from '../../search/damage/brokenRun.ts';
import type { Context } from '../terminal/context.ts';
import { shellWords } from '../terminal/oneLine.ts';
import { unbroken } from '../terminal/width.ts';
import { fullName } from './propertyText.ts';
import { inquiryPart } from './report/inquiry.ts';
import type { FailureRecord } from './report/record.ts';
import { recordMessage } from './report/texts.ts';
import { type Failure, STOPPED } from '../../scenarios/run/failure.ts';
import { say } from '../../scenarios/text/message.ts';

interface Opened extends Asked {
  /** The file or the story with its options, as typed. */
  readonly words: readonly string[];
  /** The commands that the report offers. */
  readonly ways: readonly ('replay' | 'shrink' | 'explain' | 'view')[];
  /** The word for `--find`, if the commands would not choose this failure by themselves. */
  readonly find?: string | undefined;
  /** Of a story that has just been shrunk. */
  readonly shrunk?: { readonly continuations?: number };
}

export function brokenRecord(
  {
    story,
    resolved,
    failure,
    begin,
  }: Pick<BrokenRun, 'story' | 'resolved' | 'failure'> & Pick<Asked, 'begin'>,
  { words, ways, find, shrunk, ...asked }: Opened,
  context: Context,
): FailureRecord & ReturnType<typeof inquiryPart> {
  const { kind, name } = failureEntry(failure);
  context.progress.show(context.text({ id: 'progress.cause', params: {} }));
  const inquiry = inquire(resolved, failure, { begin, ...asked });
  const told = {
    story,
    failure,
    isWhole: shrunk !== undefined,
    continuations: shrunk?.continuations,
    sought: asked.harm,
  };
  const commands = ways
    // Only the code of the user can tell whether a shorter story still fails.
    .filter((way) => way !== 'shrink' || isBuiltIn(failure) || failure.property === STOPPED)
    .map((way) => {
      const takesFind = find !== undefined && (way === 'shrink' || way === 'explain');
      return [way, shellWords(['zablab', way, ...words, ...(takesFind ? ['--find', find] : [])])] as const;
    });
  return {
    kind,
    name,
    sentence:
      failure.property === STOPPED
        ? say(inquiry.explanation.sentence, context.language)
        : ruleSentence(failure, 'unexpected', context),
    atUs: failure.atUs,
    ...inquiryPart(inquiry, told, context),
    commands: Object.fromEntries(commands),
  };
}

export function ruleSentence(failure: Failure, how: 'expected' | 'unexpected', context: Context): string {
  const { property, atUs, message } = failure;
  const [at, why] = [unbroken(moment(atUs)), programError(failure)];
  if (why !== null) return context.text({ id: 'program.failed', params: { at, place: null, why } });
  const params = { property: fullName(property, context), at, isExpected: how === 'expected' };
  const text = isBuiltIn(failure) ? null : message;
  const aside = text === null ? '' : context.text({ id: 'text.aside', params: { text } });
  return context.text(recordMessage('record.violatedAt', params)) + aside;
}
