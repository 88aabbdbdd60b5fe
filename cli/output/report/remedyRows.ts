/** What a report advises: the remedy, and how to accept a known bug. */
import { hasBug, releasesFixing } from '../../../model/bugs/affected.ts';
import { DEFAULT_RELEASE } from '../../../model/release.ts';
import { list } from '../../../scenarios/text/format.ts';
import type { Context } from '../../terminal/context.ts';
import { unbroken } from '../../terminal/width.ts';
import { detail, type RowText } from './fit.ts';
import type { About, FailureRecord } from './record.ts';
import { recordMessage } from './texts.ts';

/** Several methods look for a remedy. The row has the one that was tested best, and says "none found" only if none has found any. */
export function remedyTexts(failure: FailureRecord, context: Context): readonly RowText[] {
  const { inquiry, replays, advice } = failure;
  const precaution = replays?.precaution;
  const ofStory = inquiry?.remedy?.[context.language];
  if (precaution?.helps === true) return [precaution.text];
  if (ofStory !== undefined) return [ofStory];
  const fix = fixOf(failure, context);
  const found = [
    ...(advice?.remedies ?? []),
    ...(advice?.price ?? []).map(detail('price')),
    ...(advice?.repairs ?? []),
  ];
  if (advice?.isUpgrade === true) return found;
  if (fix?.isReleased === true || advice?.remedies.length) return [...(fix ? [fix.text] : []), ...found];
  return [...(precaution ? [precaution.text] : []), ...(fix ? [fix.text] : []), ...found];
}

/** @returns The command that tests the remedy of the report, if it has one. */
export function remedyCommand(failure: FailureRecord, context: Context): string | null {
  const { replays, advice } = failure;
  const isTold = replays?.precaution && remedyTexts(failure, context).includes(replays.precaution.text);
  return (isTold ? replays.precaution?.command : advice?.command) ?? null;
}

/** @returns Which release has the fixes of the known bugs behind the failure; null if none is behind it. */
function fixOf({ inquiry, knownBug, toAccept }: FailureRecord, context: Context) {
  const bugs = (inquiry?.mistake?.known ?? knownBug)?.names ?? toAccept?.bugs ?? [];
  if (bugs.length === 0) return null;
  const isReleased = bugs.every((bug) => hasBug(bug, DEFAULT_RELEASE) !== true);
  const release = isReleased ? list(releasesFixing(bugs), context.language) || DEFAULT_RELEASE : null;
  return { isReleased, text: context.text(recordMessage('record.fix', { release, bugs: bugs.length })) };
}

/** The list also has the bugs that were accepted before, so it can replace the one that the user has. */
export function acceptTexts(
  { subject }: Partial<Pick<About, 'subject'>>,
  toAccept: FailureRecord['toAccept'],
  context: Context,
): readonly string[] {
  if (toAccept === undefined || toAccept.bugs.length === 0) return [];
  const { bugs, before, needsNoFault = false } = toAccept;
  const params = { option: acceptOption(subject, [...before, ...bugs]), bugs: bugs.length };
  return [context.text(recordMessage(needsNoFault ? 'record.toAcceptOwn' : 'record.toAccept', params))];
}

export function acceptOption(subject: About['subject'] | undefined, bugs: readonly string[]): string {
  const all = [...new Set(bugs)];
  return unbroken(subject === 'invariant' ? `accept: ['${all.join("', '")}']` : `--accept ${all.join()}`);
}
