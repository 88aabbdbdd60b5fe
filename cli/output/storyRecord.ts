/** The record of one run of a story, for `run` and `check`. */
import { isWithinReach } from '../../search/damage/mistake.ts';
import { remarkText } from '../../api/message.ts';
import { badIn } from '../../scenarios/run/account/account.ts';
import { byResult, type CountedVerdict } from '../../scenarios/run/propertyResults.ts';
import type { RunResult } from '../../scenarios/run/runResult.ts';
import { moment } from '../../scenarios/text/format.ts';
import { breachesOf, type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { type Changes, settingsOf, wordsOf } from '../files/changes.ts';
import { pageLink } from '../files/link.ts';
import type { PreparedRun } from '../stories/prepareRun.ts';
import { commandOf, type FoundStory, type Input, isOfStory, warningLine } from '../stories/storySource.ts';
import { pageParameters } from '../stories/viewTarget.ts';
import type { Context } from '../terminal/context.ts';
import { StoryFileError } from '../terminal/errors.ts';
import { brokenRecord, ruleSentence } from './brokenRecord.ts';
import { fixedText, withKnownBugText } from './releaseText.ts';
import { type About, type Judged, judged } from './report/record.ts';
import { recordMessage } from './report/texts.ts';
import { brokenText, heldSummary, resultText } from './verdicts.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';

export interface StoryRun {
  readonly input: Input;
  readonly found: FoundStory;
  readonly prepared: PreparedRun;
  readonly changes: Changes;
  readonly result: RunResult;
  /** Address of the page for links; null: none. */
  readonly page: string | null;
  readonly main: MainFailure | null;
}

/** The violation of a run that gets a report. The others are only named in it. */
export interface MainFailure {
  readonly record: ReturnType<typeof brokenRecord>;
  /** The story expects all its violations. */
  readonly isExpected: boolean;
}

/** @param word - The story, as typed. @returns Null if no property is violated, or the run is too long to play it again. */
export function mainFailureOf(
  word: string,
  {
    found,
    prepared,
    changes,
    result,
    failure: thrown,
  }: Omit<StoryRun, 'input' | 'page' | 'main'> & { readonly failure?: Failure | undefined },
  context: Context,
): MainFailure | null {
  const { scenario: story, resolved, begin } = prepared;
  const expected = breachesOf(resolved.run);
  const violated = byResult(result.properties)
    .violated.flatMap(({ name: property, found: at }): readonly Failure[] =>
      at === null ? [] : [{ property, event: at.event, atUs: at.atUs, message: null }],
    )
    .toSorted((a, b) => a.event - b.event);
  const [leaderless] = badIn(result.account).filter(({ name }) => name === LEADERLESS);
  const reason = leaderless && inEachLanguage((language) => remarkText(leaderless, language));
  const end = { property: LEADERLESS, own: true, event: result.events, atUs: result.endedAtUs } as const;
  const unexpected: Failure | undefined =
    violated.find(({ property }) => !expected.includes(property)) ??
    thrown ??
    (reason && { ...end, message: reason.en, reason });
  const failure =
    unexpected ?? expected.flatMap((name) => violated.filter(({ property }) => property === name))[0];
  if (failure === undefined || !isWithinReach(resolved.run, failure)) return null;
  const isExpected = unexpected === undefined;
  const record = brokenRecord(
    { story, resolved, failure, begin: found.capsule && begin },
    {
      words: [word, ...wordsOf(changes)],
      ways: found.kind === 'configuration' ? [] : ['shrink', 'explain', 'view'],
      find: !isExpected && expected.length > 0 && failure.own !== true ? failure.property : undefined,
      knownBug: failure.own === true ? undefined : (result.knownBugs?.[failure.property] ?? null),
      depth: isExpected ? 'mistake' : 'all',
      isBrief: true,
    },
    context,
  );
  const sentence = ruleSentence(failure, isExpected ? 'expected' : 'unexpected', context);
  const alsoViolated = violated.map(({ property }) => property).filter((name) => name !== failure.property);
  return { record: { ...record, sentence, alsoViolated }, isExpected };
}

export function storyRecord(about: About, run: StoryRun, context: Context): Judged {
  const { found, changes, result } = run;
  const { account, digest, events, endedAtUs, seed, properties, knownBugs = {} } = result;
  const { language } = context;
  const { label } = found;
  const word = label ? run.input.shown : about.shown;
  const ofFiles = (found.warningsIn?.(language) ?? []).map((sentence) => ({ sentence, position: null }));
  const warnings = result.warnings.flatMap((warning) => {
    const sentence = warningLine(found, warning, language, about.shown);
    return isOfStory(found, warning) ? { sentence, position: found.positionOf(warning) } : [];
  });
  // Violations in a story that passed are those that it expects.
  const results = [...new Set(Object.values(knownBugs))].reduce(
    (line, bug) => withKnownBugText(line, bug, context),
    resultsText(properties, context),
  );
  const record = judged(
    about,
    {
      account: label ? account.map((entry) => ({ ...entry, label })) : account,
      positionOf: (path) => found.positionOf({ path, within: null }),
      warnings: [...ofFiles, ...warnings],
      summary: context.text(recordMessage('record.story', { events, ended: moment(endedAtUs), results })),
      details: [
        context.text(recordMessage('record.identity', { seed, digest, events })),
        ...Object.values(byResult(properties))
          .flat()
          .map((verdict) => resultText(verdict, context)),
      ].join('\n'),
      endedAtUs,
      withFixes: fixedText(run.prepared.scenario, context),
      command: commandOf(run.input, word, wordsOf(changes)),
    },
    context,
  );
  const link = record.failures.length === 0 ? null : linkTo(run);
  const failures = record.failures.map((failure) => ({
    ...failure,
    seed,
    link,
    label,
    ...(failure.kind === 'property' && { explanation: causeOf(failure.name, result, context) }),
    knownBug: failure.kind === 'property' ? (knownBugs[failure.name] ?? null) : null,
  }));
  const main = run.main?.record;
  const own = failures.find(({ name }) => name === main?.name);
  if (main === undefined || own === undefined) return { ...record, failures };
  const first = { ...own, ...main, sentence: own.sentence, commands: { ...own.commands, ...main.commands } };
  return { ...record, failures: [first, ...failures.filter((other) => other !== own)] };
}

/** When a property was violated, and what it says. */
function causeOf(name: string, { properties }: RunResult, context: Context) {
  const verdict = properties.find((one) => one.name === name);
  if (verdict === undefined || verdict.found === null) return null;
  return { causes: [{ atUs: verdict.found.atUs, text: brokenText(verdict, context) }] };
}

/** @returns "14 held, 22 not exercised, 1 violated". */
export function resultsText(verdicts: readonly CountedVerdict[], context: Context): string {
  const held = heldSummary(verdicts, context);
  const violated = byResult(verdicts).violated.length;
  return violated === 0 ? held : context.text(recordMessage('record.violated', { held, violated }));
}

function linkTo({ input, changes, page }: StoryRun): string | null {
  if (page === null) return null;
  const shown = unlessThrown(StoryFileError, () =>
    pageParameters(input, settingsOf(changes), changes.do ?? []),
  );
  return shown && pageLink(page, shown);
}
