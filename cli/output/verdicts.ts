/** The result of each expectation and property, one line each. */
import { say } from '../../api/message.ts';
import type { Remark } from '../../scenarios/run/account/account.ts';
import type { ExpectationResult } from '../../scenarios/run/expectations/expectationResult.ts';
import { byResult, type CountedVerdict, propertyResult } from '../../scenarios/run/propertyResults.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import { list, moment } from '../../scenarios/text/format.ts';
import { propertyName, propertySentence } from '../../scenarios/text/property.ts';
import { equalValues, type PropertyVerdict } from '../../sim/index.ts';
import type { Context } from '../terminal/context.ts';
import type { Paint } from '../terminal/paint.ts';
import { answerMessage } from './answerTexts.ts';
import { fullName } from './propertyText.ts';
import { unbroken } from '../terminal/width.ts';
import { runMessage } from './runTexts.ts';

const YES = '✓';
const NO = '✗';
/** It had nothing to judge. */
const OPEN = '?';
/** Does not apply to this run, or is only information. */
const NEUTRAL = '·';

/** @param missed - What keeps the run from a verdict. Null: it was interrupted, so it is not known what would have come. */
export function expectationText(
  { text, met, found, unjudged, atUs }: ExpectationResult,
  missed: readonly Remark[] | null,
  context: Context,
  paint: Paint,
): string {
  const { language } = context;
  const claim = say(text, language) + (atUs === null ? '' : paint.dim(aside(at(atUs), context)));
  if (unjudged !== null) {
    const why = say(unjudged, language);
    return missed?.some((one) => equalValues(one.text, text)) === true
      ? `${paint.yellow(OPEN)} ${claim}${paint.yellow(because(context.text(runMessage('run.notJudged', { why })), context))}`
      : `${NEUTRAL} ${claim}${because(met ? doesNotApply(why, context) : why, context)}`;
  }
  if (met) return `${paint.green(YES)} ${claim}`;
  if ('id' in text && text.id === 'expect.broken')
    return `${paint.red(NO)} ${say({ id: 'expect.notBroken', params: text.params }, language)}`;
  const params = { found: found === null ? null : say(found, language) };
  const why = context.text(runMessage('run.unmet', params));
  return `${paint.red(NO)} ${claim}${paint.red(because(why, context))}`;
}

/** @returns "✓ 13 expectations met, 34 properties held, 9 situations reached". */
export function countsText(
  { expectations, properties, isOk }: RunResult,
  context: Context,
  paint: Paint,
): string {
  const counts = {
    met: expectations.filter(({ met, unjudged }) => met && unjudged === null).length,
    held: byResult(properties).held.length,
    undecided: undecidedCount(properties),
    reached: properties.filter(({ mood, held }) => mood === 'sometimes' && held).length,
  };
  return `${isOk ? paint.green(YES) : NEUTRAL} ${context.text(answerMessage('checks.counts', counts))}`;
}

/** @returns A line for each violated property. */
export const violationTexts = (
  { properties }: RunResult,
  breaks: readonly string[],
  context: Context,
  paint: Paint,
): readonly string[] =>
  byResult(properties).violated.map((one) => violationText(one, breaks.includes(one.name), context, paint));

/** Properties that held or were not exercised, one a line; then the situations. */
export function propertyTexts({ properties }: RunResult, context: Context, paint: Paint): readonly string[] {
  const milestones = properties.filter(({ mood }) => mood === 'sometimes');
  const reached = milestones.filter((verdict) => verdict.held);
  const notReached = milestones.filter((verdict) => !verdict.held);
  return [
    ...heldTexts(properties, true, context, paint),
    ...milestoneTexts('run.reached', reached, context),
    ...milestoneTexts('run.notReached', notReached, context),
  ];
}

/**
 * @returns "14 held, 23 not exercised"; in detail also a line for each of them, with its count. Violated properties and those of the mood
 *   `sometimes` are left to the caller.
 */
export function heldTexts(
  verdicts: readonly CountedVerdict[],
  isDetailed: boolean,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { held, notExercised } = byResult(verdicts);
  if (held.length + notExercised.length === 0) return [];
  const summary = `${held.length === 0 ? NEUTRAL : paint.green(YES)} ${heldSummary(verdicts, context)}`;
  if (!isDetailed) return [summary];
  const lines = [...held, ...notExercised].map((verdict) => {
    const mark = held.includes(verdict) ? paint.green(YES) : NEUTRAL;
    return `${mark} ${resultText(verdict, context)}`;
  });
  return [summary, ...lines];
}

/** @returns "14 held, 23 not exercised". */
export function heldSummary(verdicts: readonly CountedVerdict[], context: Context): string {
  const { held, notExercised } = byResult(verdicts);
  const undecided = undecidedCount(notExercised);
  const counts = { held: held.length, notExercised: notExercised.length - undecided, undecided };
  return context.text(runMessage('run.held', counts));
}

const undecidedCount = (verdicts: readonly CountedVerdict[]): number =>
  verdicts.filter(({ undecided }) => undecided !== undefined).length;

/** @returns The name of a property and its result: "integrity: held in 3 cases". */
export function resultText(verdict: CountedVerdict, context: Context): string {
  const kind = verdict.undecided ?? propertyResult(verdict);
  const result =
    kind === 'held' ? runMessage('result.held', { cases: verdict.exercised }) : runMessage(`result.${kind}`);
  return fullName(verdict.name, context) + because(context.text(result), context);
}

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

function violationText(
  verdict: PropertyVerdict,
  isExpectedToBreak: boolean,
  context: Context,
  paint: Paint,
): string {
  const { found } = verdict;
  const name = fullName(verdict.name, context);
  const when = found === null ? '' : paint.dim(aside(at(found.atUs), context));
  return isExpectedToBreak
    ? `${paint.green(YES)} ${name}${when}${because(context.text(runMessage('run.brokenAsExpected')), context)}`
    : `${paint.red(NO)} ${name}${when}${paint.red(because(brokenText(verdict, context), context))}`;
}

export const brokenText = ({ name }: PropertyVerdict, context: Context): string =>
  context.text(runMessage('run.broken', { sentence: say(propertySentence(name), context.language) }));
const doesNotApply = (why: string, context: Context): string =>
  context.text(runMessage('run.unjudged', { why }));
const at = (us: number): string => unbroken(moment(us));
const aside = (text: string, context: Context): string =>
  context.text({ id: 'text.aside', params: { text } });
const because = (why: string, context: Context): string => context.text(runMessage('text.because', { why }));
