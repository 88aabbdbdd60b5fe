/** The result of each expectation and property, one line each. */
import {
  type ExpectationResult,
  list,
  moment,
  propertyName,
  propertySentence,
  type RunResult,
  say,
} from '../../scenarios/index.ts';
import type { PropertyVerdict } from '../../sim/index.ts';
import type { Context } from '../terminal/context.ts';
import type { Paint } from '../terminal/paint.ts';
import { fullName } from './propertyText.ts';
import { unbroken } from '../terminal/width.ts';
import { runMessage } from './runTexts.ts';

const YES = '✓';
const NO = '✗';
/** Does not apply to this run, or is only information. */
const NEUTRAL = '·';

export function expectationText(
  { text, met, found, unjudged, atUs }: ExpectationResult,
  isInterrupted: boolean,
  context: Context,
  paint: Paint,
): string {
  const { language } = context;
  const claim = say(text, language) + (atUs === null ? '' : paint.dim(aside(at(atUs), context)));
  // After an interruption, it is not known whether the moment would have come.
  if (unjudged !== null && (met || isInterrupted))
    return `${NEUTRAL} ${claim}${because(met ? doesNotApply(say(unjudged, language), context) : say(unjudged, language), context)}`;
  if (met) return `${paint.green(YES)} ${claim}`;
  const params = { found: found === null ? null : say(found, language) };
  const why = unjudged === null ? context.text(runMessage('run.unmet', params)) : say(unjudged, language);
  return `${paint.red(NO)} ${claim}${paint.red(because(why, context))}`;
}

/**
 * Properties that broke or need an explanation, one a line; those that held, in one line; then milestones.
 */
export function propertyTexts(
  { properties, leader }: RunResult,
  breaks: readonly string[],
  isDetailed: boolean,
  context: Context,
  paint: Paint,
): readonly string[] {
  const claims = properties.filter(({ mood }) => mood !== 'sometimes');
  const milestones = properties.filter(({ mood }) => mood === 'sometimes');
  // "A leader is established" next to "leader none" is confusing without its conditions.
  const isPuzzling = ({ mood, held }: PropertyVerdict): boolean =>
    held && mood === 'eventually' && leader === null;
  const held = claims.filter((verdict) => verdict.held && !isPuzzling(verdict));
  const reached = milestones.filter((verdict) => verdict.held);
  const notReached = milestones.filter((verdict) => !verdict.held);
  return [
    ...claims
      .filter((verdict) => !held.includes(verdict))
      .map((verdict) => {
        const said = isPuzzling(verdict) ? because(sentenceOf(verdict, context), context) : '';
        return verdictText(verdict, breaks.includes(verdict.name), context, paint) + said;
      }),
    ...(isDetailed
      ? held.map((verdict) => verdictText(verdict, false, context, paint))
      : heldTogether(held, context, paint)),
    ...milestoneTexts('run.reached', reached, context),
    ...(isDetailed
      ? milestoneTexts('run.notReached', notReached, context)
      : countedText(notReached.length, context)),
  ];
}

function heldTogether(held: readonly PropertyVerdict[], context: Context, paint: Paint): readonly string[] {
  if (held.length === 0) return [];
  const names = held.map(({ name }) => say(propertyName(name), context.language));
  return [`${paint.green(YES)} ${list(names, context.language)}`];
}

const countedText = (count: number, context: Context): readonly string[] =>
  count === 0 ? [] : [`${NEUTRAL} ${context.text(runMessage('run.othersNotReached', { count }))}`];

function milestoneTexts(
  id: 'run.reached' | 'run.notReached',
  milestones: readonly PropertyVerdict[],
  context: Context,
): readonly string[] {
  if (milestones.length === 0) return [];
  const named = milestones.map(
    ({ name, found }) =>
      say(propertyName(name), context.language) + (found === null ? '' : aside(at(found.atUs), context)),
  );
  return [`${NEUTRAL} ${context.text(runMessage(id, { names: list(named, context.language) }))}`];
}

function verdictText(
  verdict: PropertyVerdict,
  isExpectedToBreak: boolean,
  context: Context,
  paint: Paint,
): string {
  const { held, found } = verdict;
  const name = fullName(verdict.name, context);
  if (held) return `${paint.green(YES)} ${name}`;
  const when = found === null ? '' : paint.dim(aside(at(found.atUs), context));
  const sentence = sentenceOf(verdict, context);
  return isExpectedToBreak
    ? `${paint.green(YES)} ${name}${when}${because(context.text(runMessage('run.brokenAsExpected')), context)}`
    : `${paint.red(NO)} ${name}${when}${paint.red(because(context.text(runMessage('run.broken', { sentence })), context))}`;
}

const sentenceOf = ({ name }: PropertyVerdict, context: Context): string =>
  say(propertySentence(name), context.language);
const doesNotApply = (why: string, context: Context): string =>
  context.text(runMessage('run.unjudged', { why }));
const at = (us: number): string => unbroken(moment(us));
const aside = (text: string, context: Context): string =>
  context.text({ id: 'text.aside', params: { text } });
const because = (why: string, context: Context): string => context.text(runMessage('text.because', { why }));
