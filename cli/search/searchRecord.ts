/** The record of a campaign, and of a run of a program. */
import { together } from '../../scenarios/run/account/account.ts';
import { endText, type ProgramResult } from '../live/programs/programResult.ts';
import {
  type About,
  type Evidence,
  type FailureRecord,
  type Judged,
  judged,
} from '../output/report/record.ts';
import { judgedTexts, limitTexts } from '../output/report/judgedRuns.ts';
import { onlyWord, withFuzzCommands } from '../output/report/knownBugs.ts';
import { recordMessage } from '../output/report/texts.ts';
import { heldSummary } from '../output/verdicts.ts';
import type { Context } from '../terminal/context.ts';
import { asWrittenFailures } from './asWritten.ts';
import { placeIn } from './failureRecord.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { brokenTexts, triedText } from '../output/report/guarantees.ts';
import { beyondTable, endsWithTable, failsSearch, type TabledSearch, withTables } from './guaranteeTable.ts';
import { verdictsOf } from './summary.ts';
import type { Searched } from './runSearch.ts';
import { stoppedTexts } from './fuzzOutput.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { programStory } from '../live/programs/programStory.ts';
import { fixedText, testedText } from '../output/releaseText.ts';
import { withEnsemble } from '../../scenarios/story/parts.ts';

interface Search extends Pick<Evidence, 'positionOf' | 'warnings'> {
  readonly setting: FuzzSetting;
  readonly tabled: TabledSearch | null;
}

export function searchRecord(
  about: About,
  { setting, tabled, ...rest }: Search,
  { summary, reports, evidence }: Searched,
  context: Context,
): Judged {
  const { runs, slowestMs } = summary;
  const account = withFuzzCommands(together(evidence.account, setting.objections ?? []), setting.drawOptions);
  const unfinished = summary.unrecoverable.reduce((sum, one) => sum + one.runs, summary.cutShort);
  const story = setting.story ?? storyOfModel(setting);
  const table = endsWithTable(setting) ? tabled?.table : undefined;
  const worst = (setting.isEachFault === true && summary.worstFaults) || [];
  const parts = [
    ...(table === undefined ? [evidence.summary] : brokenTexts(table, context)),
    ...(tabled === null ? [] : [triedText(tabled.table, context)]),
    ...worst.map(({ text, command }) => [text, command ?? []].flat().join(' ')),
    testedText(story, context),
    ...(table === undefined ? [heldSummary(verdictsOf(summary), context)] : []),
    ...judgedTexts(table === undefined ? account : beyondTable(account), context, about.shown),
    ...(unfinished === 0 ? [] : [context.text(recordMessage('record.notRecovered', { runs: unfinished }))]),
    ...stoppedTexts(summary, context),
  ];
  const failing = reports.filter((report) => failsSearch(report, setting));
  const [first] = failing;
  const which =
    first === undefined || table !== undefined
      ? rangeOf(setting, runs)
      : ['--only', onlyWord(first.group.first.index, setting.options.chosenBug)];
  const command = ['fuzz', ...setting.drawOptions, ...which];
  const own = { account, summary: parts.join(' · '), endedAtUs: slowestMs * 1_000, command };
  const details = [evidence.details, ...limitTexts(account, context)].join('\n');
  const ofRuns = failing.map((report) => ({
    ...report.record,
    isInTable: tabled?.failures.some((failure) => failure.report === report && failure.isInTable) === true,
  }));
  const ofStory = summary.isInterrupted ? [] : asWrittenFailures(setting, account, ofRuns, context);
  const [failures, withFixes] = [[...ofRuns, ...ofStory], fixedText(story, context)];
  const record = judged(about, { ...rest, ...evidence, ...own, details, failures, withFixes }, context);
  return withTables(record, tabled === null ? [] : [tabled.table], summary.counterexamples);
}

const storyOfModel = ({ release, bugs, variants }: FuzzSetting): Scenario =>
  withEnsemble(programStory({ release, bugs }), { variants });

/** What a search has missed depends on its runs. */
function rangeOf({ first, plan, isChosen, isEachFault }: FuzzSetting, runs: number): readonly string[] {
  const { index, count } = plan.shard;
  if (isEachFault === true && isChosen !== true) return count === 1 ? [] : ['--shard', `${index}/${count}`];
  if (count === 1)
    return isChosen === true ? ['--only', String(first)] : ['--runs', String(Math.max(1, runs))];
  return plan.runs === null ? [] : ['--runs', String(plan.runs), '--shard', `${index}/${count}`];
}

/** @returns How the program itself failed in one run; nothing if it finished. */
export function programFailures(
  { shown, seed }: { readonly shown: string; readonly seed: string },
  result: ProgramResult,
  { language }: Context,
): readonly FailureRecord[] {
  const { end, atUs } = result;
  if (end.type === 'finished') return [];
  const own = { kind: 'program', name: result.message ?? end.type } as const;
  const { kind, name } = end.type === 'failed' && end.entry?.kind === 'property' ? end.entry : own;
  return [{ kind, name, sentence: endText(result, language), ...placeIn(shown, end.place), seed, atUs }];
}
