/** Prints a campaign: its options, each failure as a short story, and the summary. */
import { fixesAfter, properties, releaseMeant } from '../../model/index.ts';
import {
  describeSwarm,
  drawSwarm,
  list,
  moment,
  propertyName,
  say,
  type Scenario,
  seedOfCase,
  type Swarm,
  writeSteps,
} from '../../scenarios/index.ts';
import type { CampaignResult } from './campaign.ts';
import type { Context } from '../terminal/context.ts';
import { explanationLines } from '../output/explanationOutput.ts';
import type { FailureReport } from './failureReport.ts';
import { probeNames } from './fuzzChunk.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { ratesOf, ratesOfCpu } from './fuzzProgress.ts';
import { oneLine } from '../terminal/oneLine.ts';
import type { Paint } from '../terminal/paint.ts';
import { fullName } from '../output/propertyText.ts';
import { table } from '../terminal/table.ts';
import { unbroken, wrap } from '../terminal/width.ts';

const YES = '✓';
const NO = '✗';
const NEUTRAL = '·';
const SEPARATOR = ' · ';

export function headingLines(
  { options, bug, release, seed, servers, workers }: FuzzSetting,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const params = { profile: options.profile, bug: bug?.name ?? null, release, seed, servers, workers };
  const parts = oneLine(context.text({ id: 'fuzz.heading', params })).split(SEPARATOR);
  return wrap([...parts, ...(options.settings ?? [])].map(unbroken).join(SEPARATOR), columns).map((line) =>
    paint.dim(line),
  );
}

/** The configuration drawn for a campaign of one run. */
export function swarmLines(
  { options, seed, first }: FuzzSetting,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const swarm = drawSwarm(options, seedOfCase(seed, first));
  return table([[label('fuzz.swarm', context), swarmTexts(swarm, context)]], columns, paint);
}

/** The configuration drawn for one run. */
const swarmTexts = (swarm: Swarm, { language }: Context): readonly string[] =>
  describeSwarm(swarm).map((part) => `${NEUTRAL} ${say(part, language)}`);

export interface PrintedFailure extends FailureReport {
  /** An internal error during shrinking, or null. */
  readonly fault: unknown;
  /** Why it was not shrunk, if it was not. */
  readonly why: 'interrupted' | 'late' | 'fault';
}

export function failureLines(
  report: PrintedFailure,
  { runs }: Pick<FuzzSetting, 'runs'>,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { group, swarm, stepsDrawn, shrunk, explanation, again, replay, link } = report;
  const params = {
    property: fullName(group.property, context),
    runs: group.runs,
    first: group.first.index,
    others: group.others,
  };
  const heading = `${NO} ${context.text({ id: 'fuzz.group', params })}`;
  const shrunkText =
    shrunk === null
      ? context.text({ id: 'fuzz.notShrunk', params: { why: report.why } })
      : context.text({
          id: 'fuzz.shrunkTo',
          params: {
            before: stepsDrawn,
            after: shrunk.steps,
            events: shrunk.eventsAfter,
            isDone: shrunk.isDone,
          },
        });
  const linkText =
    link ?? context.text({ id: 'fuzz.linkTooLong', params: { characters: report.linkCharacters } });
  return [
    '',
    ...wrap(heading, columns, '  ').map(paint.red),
    ...table(
      [
        // For a campaign of one run, the configuration has already been printed.
        [label('fuzz.swarm', context), runs === 1 ? [] : swarmTexts(swarm, context)],
        [label('fuzz.shrunk', context), [shrunkText]],
        [label('fuzz.bug', context), knownBugTexts(report, context)],
      ],
      columns,
      paint,
    ),
    ...(shrunk === null ? [] : stepsOf(report.story)),
    '',
    ...explanationLines(explanation, columns, context, paint),
    '',
    ...commandLines(
      [
        [label('fuzz.again', context), again],
        [label('fuzz.replay', context), replay],
        [label('fuzz.link', context), linkText],
      ],
      paint,
    ),
  ];
}

/** Of a release with bugs that later ones have repaired. */
function knownBugTexts(
  { knownBug, shrunk, story }: Pick<FailureReport, 'knownBug' | 'shrunk' | 'story'>,
  context: Context,
): readonly string[] {
  if (knownBug !== null) return [context.text({ id: 'fuzz.knownBug', params: knownBug })];
  const release = releaseMeant(story.ensemble.release);
  const isSearched = shrunk !== null && fixesAfter(release).length > 0;
  return isSearched ? [context.text({ id: 'fuzz.noKnownBug', params: { release } })] : [];
}

/** The steps as a story file has them, so that they can be copied. */
export const stepsOf = (story: Scenario): readonly string[] => [
  '',
  ...writeSteps(story).map((line) => `  ${oneLine(line)}`),
];

/** Commands are never wrapped, so that they can be copied. */
export function commandLines(
  commands: readonly (readonly [label: string, typed: string])[],
  paint: Paint,
): readonly string[] {
  return table(
    commands.map(([name, typed]) => [name, [typed]]),
    Number.POSITIVE_INFINITY,
    paint,
  );
}

export function summaryLines(
  { summary, elapsedMs, cpuMs, isInterrupted }: CampaignResult,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { runs, events, groups, digest } = summary;
  const interrupted = isInterrupted
    ? [paint.yellow(context.text({ id: 'fuzz.interrupted', params: { runs } }))]
    : [];
  const elapsed = unbroken(moment(elapsedMs * 1_000, 1));
  const size = context.text({
    id: 'fuzz.size',
    params: { runs, events, elapsed, ...ratesOf(runs, events, elapsedMs) },
  });
  const perCpuMinute =
    cpuMs === null ? [] : [context.text({ id: 'fuzz.perCpuMinute', params: ratesOfCpu(summary, cpuMs) })];
  const claims = properties.filter(({ mood }) => mood !== 'sometimes');
  const count = claims.length;
  const verdict =
    groups.length === 0
      ? `${paint.green(YES)} ${context.text({ id: 'fuzz.allHeld', params: { count } })}`
      : `${paint.red(NO)} ${paint.red(context.text({ id: 'fuzz.brokenProperties', params: { broken: groups.length, count } }))}`;
  return [
    '',
    ...interrupted,
    ...table(
      [
        [label('fuzz.runs', context), [size, ...perCpuMinute]],
        [label('fuzz.verdicts', context), verdictTexts(summary, context)],
        [label('fuzz.probes', context), probeTexts(summary, context)],
        [label('fuzz.properties', context), [verdict]],
        // Not printed for an interrupted campaign, whose next run would do a different number of runs.
        [label('fuzz.digest', context), isInterrupted ? [] : [digest]],
      ],
      columns,
      paint,
    ),
  ];
}

function verdictTexts(summary: CampaignResult['summary'], context: Context): readonly string[] {
  const { recoverable, slowestMs, unrecoverable, cutShort, groups } = summary;
  const undecided = groups.reduce((sum, group) => sum + group.runs, 0);
  const slowest = unbroken(moment(slowestMs * 1_000, 1));
  return [
    `${NEUTRAL} ${context.text({ id: 'fuzz.recoverable', params: { runs: recoverable, slowest } })}`,
    ...unrecoverable.map(({ because, runs }) => {
      const params = { runs, because: say(because, context.language) };
      return `${NEUTRAL} ${context.text({ id: 'fuzz.unrecoverable', params })}`;
    }),
    ...(cutShort === 0
      ? []
      : [`${NEUTRAL} ${context.text({ id: 'fuzz.cutShort', params: { runs: cutShort } })}`]),
    ...(undecided === 0
      ? []
      : [`${NEUTRAL} ${context.text({ id: 'fuzz.undecided', params: { runs: undecided } })}`]),
  ];
}

function probeTexts({ reached, runs }: CampaignResult['summary'], context: Context): readonly string[] {
  const missing = probeNames.filter((name) => reached[name] === undefined);
  const params = { reached: probeNames.length - missing.length, all: probeNames.length };
  const names = list(
    missing.map((name) => nameOf(name, context)),
    context.language,
  );
  return [
    `${NEUTRAL} ${context.text({ id: 'fuzz.reached', params })}`,
    // Meaningless for a single run.
    ...(missing.length === 0 || runs === 1
      ? []
      : [`${NEUTRAL} ${context.text({ id: 'fuzz.notReached', params: { names } })}`]),
  ];
}

const nameOf = (property: string, { language }: Context): string => say(propertyName(property), language);

type Label =
  | 'fuzz.bug'
  | 'fuzz.swarm'
  | 'fuzz.shrunk'
  | 'fuzz.again'
  | 'fuzz.replay'
  | 'fuzz.link'
  | 'fuzz.runs'
  | 'fuzz.verdicts'
  | 'fuzz.probes'
  | 'fuzz.properties'
  | 'fuzz.digest';

const label = (id: Label, context: Context): string => context.text({ id, params: {} });
