/** Says under which condition a story misses the user's own expectation or claim. */
import { quickSettingFor } from '../../apps/diagnose/remedies/quickSetting.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { shortBugText } from '../../scenarios/text/bugs.ts';
import { duration, moment } from '../../scenarios/text/format.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { wordsIn } from '../../search/damage/damageView.ts';
import { type Judge, keyOf, neededParts, type Needs, USUAL } from '../../search/needs/neededParts.ts';
import type { RunFact } from '../../search/needs/runFacts.ts';
import { answerMessage } from '../output/answerTexts.ts';
import type { FailureRecord } from '../output/report/record.ts';
import { recordMessage } from '../output/report/texts.ts';
import { type Context, contextOf } from '../terminal/context.ts';
import type { CliMessage } from '../terminal/language/message.ts';

interface FailingRun {
  /** Its events up to `atUs`. */
  readonly event: number;
  readonly atUs?: number | null | undefined;
  /** The story with the saved states at which the replays begin. */
  readonly saved?: RunDescription;
}

export async function conditionOf(
  story: Scenario,
  { event: events, atUs, saved }: FailingRun,
  replay: Judge,
  context: Context,
): Promise<Pick<FailureRecord, 'condition' | 'neededParts' | 'toAccept'>> {
  const needs = await neededParts(story, events, {
    replay,
    saved,
    settingFor: quickSettingFor,
    failsAtUs: atUs ?? Infinity,
  });
  if (needs === null) return {};
  const text = inEachLanguage((language) => needsText(needs, contextOf(context.io, language)));
  return {
    condition: text[context.language] || null,
    ...(text.en !== '' && { neededParts: text }),
    ...(needs.bug !== null && { toAccept: { bugs: [needs.bug], before: story.ensemble.fixes ?? [] } }),
  };
}

function needsText(needs: Needs, context: Context): string {
  const { facts, bug, settings, odd, remedy, steps, from, budgetRanOut } = needs;
  const goesAway = recordMessage('record.passesWithout', {
    ...needs,
    bug: bug && shortBugText(bug, context.language),
    settings: settings.map((line) => [
      line,
      keyOf(line) === 'release' ? DEFAULT_RELEASE : (USUAL[keyOf(line)] ?? null),
    ]),
  });
  const isExplained = (bug ?? settings[0] ?? odd ?? remedy ?? steps[0] ?? from) !== null;
  const texts = [...facts.map(messageOf), ...(isExplained ? [goesAway] : [])].map((one) => context.text(one));
  return [...texts, ...(budgetRanOut ? [wordsIn(context.language).budgetRanOut] : [])].join(' · ');
}

function messageOf(fact: RunFact): CliMessage {
  switch (fact.kind) {
    case 'refusal':
      return answerMessage('leader.refuses', fact);
    case 'weights':
      return recordMessage('record.weights', fact);
    case 'quorum':
      return recordMessage('record.quorum', { ...fact, at: moment(fact.atUs) });
    case 'expiry':
      return recordMessage('record.expired', { at: moment(fact.atUs), timeout: duration(fact.timeoutUs) });
  }
}
