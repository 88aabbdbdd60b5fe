/** Runs a story, and says how it came out. */
import {
  breachesOf,
  byResult,
  moment,
  type Path,
  resultOf,
  type RunResult,
  say,
  type Scenario,
  tellWarning,
  withKnownBugs,
  withOpenBugs,
  type ZabRun,
} from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { StoryFileError } from '../../terminal/errors.ts';
import { type Changes, settingsOf, wordsOf } from '../../files/changes.ts';
import { type PreparedRun, prepareRun } from '../../files/prepareRun.ts';
import { type FoundStory, type Input, storyIn } from '../../files/storySource.ts';
import { pageParameters } from '../../files/viewTarget.ts';
import { fullName } from '../../output/propertyText.ts';
import { withKnownBugText } from '../../output/releaseText.ts';
import { resultText } from '../../output/verdicts.ts';
import { LINK_CHARACTERS_MAX, pageLink } from '../../files/link.ts';
import { runInSlices } from '../../terminal/runInSlices.ts';
import { type Candidate, plain, type Problem, unplaced } from './checkResult.ts';
import { resultsText } from './storyProperties.ts';
import { checkMessage } from './texts.ts';

export interface StoryOptions {
  /** Runs it a second time and compares the digests. */
  readonly isRepeated: boolean;
  /** Address of the page for links; null: none. */
  readonly page: string | null;
  readonly changes: Changes;
}

/** @param find - Throws an input error if the file is wrong. */
export function storyCandidate(
  about: Pick<Candidate, 'shown' | 'folder'>,
  find: () => Input,
  { isRepeated, page, changes }: StoryOptions,
  context: Context,
): Candidate {
  const { shown } = about;
  return {
    ...about,
    subject: 'story',
    changes: wordsOf(changes),
    run: async (isInterrupted) => {
      const input = find();
      const found = storyIn(input);
      const prepared = prepareRun(found, changes);
      const run = prepared.begin();
      const result = await runOnce(prepared, run, isInterrupted);
      const again =
        isRepeated && result !== null ? await runOnce(prepared, prepared.begin(), isInterrupted) : result;
      if (result === null || again === null) return null;
      const { digest, events, endedAtUs, seed } = result;
      const expected = breachesOf(prepared.resolved.run);
      const failures = [
        ...failuresOf(result, expected, placesOf(found, prepared, run), context),
        ...(again.digest === digest
          ? []
          : [unplaced(context.text(checkMessage('check.differs', { digests: [digest, again.digest] })))]),
      ];
      return {
        ...plain,
        kind: result.isOk && again.digest === digest ? 'passed' : 'failed',
        failures,
        warnings:
          found.warningsIn?.(context.language) ??
          result.warnings.map((warning, index) =>
            tellWarning(warning, context.language, shown, prepared.warnedAt[index]),
          ),
        summary: context.text(
          checkMessage('check.story', {
            events,
            ended: moment(endedAtUs),
            properties: propertiesText(result, context),
          }),
        ),
        details: [
          context.text(checkMessage('check.output', { seed, digest, events })),
          ...Object.values(byResult(result.properties))
            .flat()
            .map((verdict) => resultText(verdict, context)),
        ].join('\n'),
        endedAtUs,
        command: ['run', shown, ...wordsOf(changes)],
        link: page === null || failures.length === 0 ? null : linkTo(input, changes, page),
        story: { result, warnedAt: prepared.warnedAt },
      };
    },
  };
}

/** @returns Null if it was interrupted. */
async function runOnce(
  { resolved }: PreparedRun,
  run: ZabRun,
  isInterrupted: () => boolean,
): Promise<RunResult | null> {
  const listeners = { onRow: null, onSlice: () => {}, isInterrupted };
  if (!(await runInSlices(run, resolved.run.untilUs, listeners))) return null;
  const whole = resultOf(resolved, run);
  return whole.isOk ? withKnownBugs(resolved, whole) : withOpenBugs(resolved, whole);
}

/** Violations in a story that passed are those that it expects. */
const propertiesText = ({ properties, knownBugs = {} }: RunResult, context: Context): string =>
  [...new Set(Object.values(knownBugs))].reduce(
    (line, bug) => withKnownBugText(line, bug, context),
    resultsText(properties, context),
  );

/** @returns Null if it would be too long. */
function linkTo(input: Input, changes: Changes, page: string): string | null {
  try {
    const link = pageLink(page, pageParameters(input, settingsOf(changes), []));
    return link.length > LINK_CHARACTERS_MAX ? null : link;
  } catch (error) {
    if (error instanceof StoryFileError) return null;
    throw error;
  }
}

const expectationPaths = ({ steps, expect = [] }: Scenario): readonly Path[] => [
  ...steps.flatMap((step, index) => ('expect' in step ? [['steps', index]] : [])),
  ...expect.map((_, index) => ['expect', index]),
];

/** @returns The position of each expectation of the result. One with an interval has a result for each time that it was judged. */
function placesOf(
  { scenario, positionOf }: FoundStory,
  { resolved }: PreparedRun,
  run: ZabRun,
): readonly Problem['position'][] {
  const paths = expectationPaths(scenario);
  const planned = resolved.run.steps.flatMap(({ action }) =>
    action.do === 'expect' ? [action.expectation] : [],
  );
  const times = new Map<unknown, number>();
  for (const { expectation } of run.judgements) times.set(expectation, (times.get(expectation) ?? 0) + 1);
  const placeOf = (path?: Path) => (path === undefined ? null : positionOf({ path, within: null }));
  return [
    ...planned.flatMap((one, index) => {
      const place = planned.length === paths.length ? placeOf(paths[index]) : null;
      return Array.from({ length: times.get(one) ?? 1 }, () => place);
    }),
    ...resolved.run.breaks.map((_, index) => placeOf(['breaks', index])),
  ];
}

function failuresOf(
  { expectations, properties, knownBugs }: RunResult,
  expected: readonly string[],
  places: readonly Problem['position'][],
  context: Context,
): readonly Problem[] {
  return [
    ...expectations.flatMap(({ met, text, found, unjudged }, index) => {
      if (met) return [];
      const claim = say(text, context.language);
      const why = unjudged === null ? '' : aside(say(unjudged, context.language), context);
      const instead = found === null ? null : say(found, context.language);
      return [
        {
          text: context.text(checkMessage('check.unmet', { text: claim + why, found: instead })),
          position: places[index] ?? null,
        },
      ];
    }),
    ...properties
      .filter(({ name, mood, held }) => mood !== 'sometimes' && !held && !expected.includes(name))
      .map(({ name }) => {
        const line = context.text({ id: 'check.broken', params: { name: fullName(name, context) } });
        return unplaced(withKnownBugText(line, knownBugs?.[name] ?? null, context));
      }),
  ];
}

const aside = (text: string, context: Context): string =>
  context.text({ id: 'text.aside', params: { text } });
