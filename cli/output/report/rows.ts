/** The rows of the report of a failure, in their one order: what happened, why, the cause, the faults, and the remedy. */
import { list, moment } from '../../../scenarios/text/format.ts';
import { tell } from '../../../scenarios/run/narration/tell.ts';
import { withFixText } from '../../../search/damage/damageView.ts';
import type { Context } from '../../terminal/context.ts';
import { unbroken } from '../../terminal/width.ts';
import { fullName } from '../propertyText.ts';
import { argumentStatements, withWholeValues } from './argument.ts';
import { causesOf } from './causes.ts';
import { detail, type Row, type RowText } from './fit.ts';
import { approximationTexts, budgetTexts, causeTexts, harmlessTexts, needTexts } from './inquiry.ts';
import { placeOf } from './problems.ts';
import type { About, FailureRecord } from './record.ts';
import { acceptTexts, remedyTexts } from './remedyRows.ts';
import { recordMessage, type RowName } from './texts.ts';

/** What a report needs to know of the file, the search or the test that has failed. */
export type Reported = Pick<About, 'shown'> & Partial<Pick<About, 'subject'>>;

/** How many of the last events stand for the argument of a failure that has none. */
const LAST_EVENTS = 5;

/** @param hasTimeline - The timeline follows, so no row repeats its events. */
export function rowsOf(
  about: Reported,
  failure: FailureRecord,
  hasTimeline: boolean,
  context: Context,
): readonly Row[] {
  const row = (name: RowName, texts: readonly RowText[]): Row => [
    context.text(recordMessage(`record.${name}`)),
    texts,
  ];
  const { facts = [], replays, faults = [] } = failure;
  return [
    row('rule', ruleTexts(failure, context)),
    row('place', [placeOf(about, failure) ?? []].flat()),
    row('harm', harmlessTexts(failure, context, hasTimeline)),
    ...facts,
    row('why', whyTexts(failure, hasTimeline, context)),
    row('servers', valueTexts(failure, hasTimeline)),
    row('cause', causeRowTexts(failure, hasTimeline, context)),
    row('needs', needTexts(failure, context)),
    row('approximate', approximationTexts(failure, context)),
    row('faults', replays?.faults.length ? replays.faults : faults),
    row('heals', replays?.heals.map(detail('healing')) ?? []),
    row('remedy', remedyTexts(failure, context)),
    row('accept', acceptTexts(about, failure.toAccept, context)),
  ];
}

/** @returns The violated rule, unless it is the headline. */
function ruleTexts(
  { sentence, inquiry, explanation, alsoViolated = [] }: FailureRecord,
  context: Context,
): readonly RowText[] {
  if (inquiry === undefined || inquiry.damage === null || sentence === '') return [];
  const bugs = inquiry.mistake?.ofViolation;
  const isGuard = explanation && 'guard' in explanation;
  return [
    sentence,
    ...(isGuard ? [context.text(recordMessage('record.guard'))] : []),
    ...(bugs === undefined ? [] : [context.text(recordMessage('record.otherCause', { bugs }))]),
    ...alsoViolatedTexts(alsoViolated, context).map(detail('otherProperties')),
  ];
}

export function alsoViolatedTexts(properties: readonly string[], context: Context): readonly string[] {
  const names = list(
    properties.map((name) => fullName(name, context)),
    context.language,
  );
  return properties.length === 0 ? [] : [context.text(recordMessage('record.alsoViolated', { names }))];
}

/** A claim of the user is no step of the safety argument. The last events before its violation say why it failed. */
function whyTexts(failure: FailureRecord, hasTimeline: boolean, context: Context): readonly RowText[] {
  const { explanation = null, inquiry } = failure;
  const statements = argumentStatements(failure, context.language);
  if (statements.length > 0 || hasTimeline || explanation === null)
    return statements.map(({ text, holds }) =>
      holds ? detail('heldSteps')(withWholeValues(text)) : withWholeValues(text),
    );
  // The violation of a claim has the values that it has read. That of a built-in property is the headline.
  const isOfClaim = inquiry?.damage === null;
  return causesOf(explanation, inquiry, context)
    .filter(({ role }) => role !== 'note' && role !== 'harm' && (role !== 'violation' || isOfClaim))
    .slice(-LAST_EVENTS)
    .map(({ atUs, text }) => context.text(recordMessage('record.at', { at: unbroken(moment(atUs)), text })));
}

/** @returns What a claim of the user has read. In detail, what any property has. */
function valueTexts(
  { inquiry, explanation = null, values = [] }: FailureRecord,
  isDetailed: boolean,
): readonly string[] {
  const read = isDetailed || (inquiry?.damage ?? null) === null ? values : [];
  // They are those of the violation, and the report goes on to a later harm.
  const readUs = explanation !== null && 'atUs' in explanation ? explanation.atUs : Number.POSITIVE_INFINITY;
  const isEarlier = inquiry?.harms?.some(({ atUs }) => atUs > readUs) === true;
  return isEarlier && read.length > 0 ? [`(${moment(readUs)})`, ...read] : read;
}

function causeRowTexts(failure: FailureRecord, hasTimeline: boolean, context: Context): readonly RowText[] {
  const { condition, faults = [], replays, blameNotes = [] } = failure;
  const conditions = condition?.split(' · ').filter((part) => !faults.join(' · ').includes(part)) ?? [];
  const known = causeTexts(failure, context);
  return [
    ...known,
    ...(hasTimeline ? [] : bugEventTexts(failure, context).map(detail('bugEvent'))),
    ...new Set([...blameNotes, ...conditions, ...budgetTexts(failure, context)]),
    ...(replays?.blame ?? []),
  ];
}

/** @returns The event in which the bug acts, and what happens there with its fix. */
function bugEventTexts({ explanation }: FailureRecord, context: Context): readonly string[] {
  const bug = explanation && 'bug' in explanation ? explanation.bug : null;
  if (!bug) return [];
  const { language } = context;
  const params = { at: unbroken(moment(bug.acts.atUs)), text: tell(bug.acts, language) };
  return [
    context.text(recordMessage('record.bugActs', params)),
    withFixText(bug, language, (line) => tell(line, language)),
  ].filter((text) => text !== '');
}
