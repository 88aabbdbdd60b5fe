/** The report of a story that fails as it is written, if no run of its search has such a report. */
import { resolveScenario } from '../../api/runs.ts';
import { type Account, badIn, type Remark } from '../../scenarios/run/account/account.ts';
import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import { knownBugBehind } from '../../scenarios/run/knownBug.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { say } from '../../scenarios/text/message.ts';
import { inquire } from '../../search/damage/inquiry.ts';
import { EVENTS_MAX } from '../../search/damage/mistake.ts';
import { namedBugs, withFixed } from '../../search/subjects/accepting.ts';
import { inquiryPart } from '../output/report/inquiry.ts';
import type { FailureRecord } from '../output/report/record.ts';
import type { Context } from '../terminal/context.ts';
import { tell } from '../terminal/language/message.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { guidedMessage } from './guidedTexts.ts';

export const failingAsWritten = (account: Account): readonly Remark[] =>
  badIn(account).filter(({ kind, isAsWritten }) => isAsWritten === true && kind !== 'expectation');

const labelIn = ({ label }: Remark, language: Language): string =>
  [tell(guidedMessage('guided.asWritten'), language), ...(label ? [say(label, language)] : [])].join(' · ');

/** @param reported - The failures of the runs. */
export function asWrittenFailures(
  { story: own, options, accept }: FuzzSetting,
  account: Account,
  reported: readonly FailureRecord[],
  context: Context,
): readonly FailureRecord[] {
  const all = failingAsWritten(account);
  const [first] = all;
  if (first === undefined || own === null) return [];
  if (all.some(({ name }) => reported.some((one) => one.name === name))) return [];
  const { cases = [] } = 'cases' in options ? options : {};
  const written = cases.find(({ label }) => label?.en === first.label?.en)?.story ?? own;
  const named = namedBugs(accept);
  const story = named.length === 0 ? written : withFixed(written, named);
  const resolved = resolveScenario(story);
  const { failure } = playStory(resolved, { property: first.name, eventsMax: EVENTS_MAX });
  if (failure === null) return [];
  const knownBug = knownBugBehind(resolved, first.name);
  const inquiry = inquire(resolved, failure, { story, knownBug, isBrief: true });
  const { known, ofViolation = [] } = inquiry.mistake ?? {};
  const bugs = known && [...known.names, ...ofViolation];
  return [
    {
      kind: first.kind,
      name: first.name,
      sentence: remarkText(first, context.language),
      label: inEachLanguage((language) => labelIn(first, language)),
      atUs: failure.atUs,
      ...inquiryPart(inquiry, { story, failure, kept: story.steps.length }, context),
      ...(bugs && { toAccept: { bugs, before: accept ?? [], needsNoFault: true } }),
    },
  ];
}
