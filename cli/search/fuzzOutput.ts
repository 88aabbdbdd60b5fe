/** Prints a campaign: its options and its summary. */
import { isPlainStory } from '../../scenarios/story/intervention/firstStarts.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import { say } from '../../api/message.ts';
import { type Account, verdictOf } from '../../scenarios/run/account/account.ts';
import { knownBugsIn } from '../../scenarios/run/account/knownBugRuns.ts';
import { moment } from '../../scenarios/text/format.ts';
import { propertyName } from '../../scenarios/text/property.ts';
import { hasExpectations } from '../../search/subjects/expectations.ts';
import type { Context } from '../terminal/context.ts';
import { possibleProbes } from './searchedBugs.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { ratesOf, ratesOfCpu } from './fuzzProgress.ts';
import { oneLine } from '../terminal/oneLine.ts';
import type { Paint } from '../terminal/paint.ts';
import { assumedTexts, releaseText, withFixesText } from '../output/releaseText.ts';
import type { Layout } from '../output/report/text.ts';
import { acceptedTexts, briefJudgedTexts, judgedTexts } from '../output/report/judgedRuns.ts';
import { knownBugLines } from '../output/report/knownBugs.ts';
import { knownMessage } from '../output/report/knownBugTexts.ts';
import type { Judged } from '../output/report/record.ts';
import { recordMessage } from '../output/report/texts.ts';
import { heldTexts } from '../output/verdicts.ts';
import { type Summary, verdictsOf, violatedByKnownBugs } from './summary.ts';
import { table } from '../terminal/table.ts';
import { unbroken, wrap } from '../terminal/width.ts';
import { soughtBy } from './guaranteeTable.ts';
import { guidedMessage } from './guidedTexts.ts';

const NO = '✗';
const NEUTRAL = '·';
const SEPARATOR = ' · ';

interface Asked {
  readonly setting: FuzzSetting;
  readonly isDetailed: boolean;
}

export function headingLines(
  { setting, isDetailed }: Asked,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { profile, file, story, bug, release, servers, settings, tickTime } = setting;
  const find = soughtBy(setting);
  const all = [
    find !== null && isDetailed ? context.text(guidedMessage('guided.heading', { harm: find })) : null,
    profile === null ? file : context.text({ id: 'fuzz.profile', params: { profile } }),
    bug && context.text({ id: 'fuzz.bug', params: bug }),
    `ZooKeeper ${withFixesText(releaseText(release, setting.standIns, context), setting, context)}`,
    servers === null || (story !== null && !isDetailed)
      ? null
      : context.text({ id: 'fuzz.servers', params: { servers } }),
    tickTime === undefined ? null : context.text({ id: 'fuzz.tickTime', params: { tickTime } }),
    context.text({ id: 'fuzz.seed', params: setting }),
    isDetailed || !setting.savesThreads ? context.text({ id: 'fuzz.workers', params: setting }) : null,
    ...settings,
    ...(setting.addedSteps ?? []),
    ...assumedTexts(setting.assumed),
  ].flatMap((part) => (part === null ? [] : [oneLine(part)]));
  const expects =
    story !== null && 'isAdapted' in setting.options && !isPlainStory(story) && hasExpectations(story);
  return [
    all.map(unbroken).join(SEPARATOR),
    ...('isAlsoInNewest' in setting.options
      ? [context.text({ id: 'fuzz.alsoInNewest', params: { release: DEFAULT_RELEASE } })]
      : []),
    ...(story === null || !isDetailed ? [] : [label('fuzz.added', context)]),
    ...(expects ? [label('fuzz.notJudged', context)] : []),
  ].flatMap((text) => wrap(text, columns).map((line) => paint.dim(line)));
}

export function willReport({ find, isChosen }: FuzzSetting, { harmed, groups }: Summary): boolean {
  const isAimed = find !== null && isChosen !== true;
  return harmed !== undefined || (groups.length > 0 && !isAimed);
}

const hasEndedAtBug = ({ last, harmed }: Summary): boolean =>
  last !== undefined && (harmed ?? last.broken) === undefined;

/** The evidence of a search without a report, and all that narrows a verdict. */
export function briefLines(
  summary: Summary,
  setting: FuzzSetting,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const { runs, faults, groups, recoverable: recovered, cutShort, isInterrupted, hasGaps, reused } = summary;
  const digest = isInterrupted || hasGaps || runs === 0 ? null : summary.digest;
  const size = guidedMessage('guided.brief', {
    runs,
    faults,
    digest,
    elapsed: unbroken(moment(summary.elapsedMs * 1_000, 1)),
  });
  const checked = summary.unrecoverable.reduce((sum, one) => sum + one.runs, recovered + cutShort);
  const recovery =
    checked === 0 ? [] : [context.text(guidedMessage('guided.recovery', { recovered, checked }))];
  const isReported = willReport(setting, summary);
  const isGreen = groups.length === 0 && !isReported;
  return [
    ...(isInterrupted ? [paint.yellow(context.text({ id: 'fuzz.interrupted', params: summary }))] : []),
    ...table(
      [
        [
          context.text(guidedMessage('guided.search')),
          [
            ...(isReported ? [] : [context.text(size)]),
            ...(reused.runs > 0 ? [context.text({ id: 'fuzz.reused', params: reused })] : []),
            ...(hasEndedAtBug(summary) ? [context.text(guidedMessage('guided.endedAtBug'))] : []),
          ],
        ],
        [
          label('fuzz.verdicts', context),
          isGreen ? [...recovery, ...stoppedTexts(summary, context), ...loopTexts(summary, context)] : [],
        ],
        [
          label('fuzz.properties', context),
          isGreen
            ? [
                ...heldTexts(verdictsOf(summary), false, context, paint),
                ...knownViolationTexts(summary, context),
              ]
            : [],
        ],
        [
          context.text(recordMessage('record.judged')),
          (isGreen ? briefJudgedTexts : acceptedTexts)(withoutKnownBugs(summary), context).map(oneLine),
        ],
      ],
      columns,
      paint,
    ),
  ];
}

/** The known bugs have a table of their own. */
const withoutKnownBugs = ({ account }: Summary): Account =>
  account.filter(({ known }) => known === undefined);

function knownViolationTexts({ account }: Summary, context: Context): readonly string[] {
  const { length: properties } = violatedByKnownBugs(account);
  return properties === 0
    ? []
    : [`${NEUTRAL} ${context.text(knownMessage('known.violated', { properties }))}`];
}

/** @returns The first line of a search that has passed although some of its runs have failed. */
export function passedLines(
  { account, runs }: Summary,
  { file, find, bug }: FuzzSetting,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const { length: bugs } = knownBugsIn(account);
  // A search for a harm begins with its own answer.
  if (bugs === 0 || find !== null) return [];
  const text = context.text(knownMessage('known.passed', { runs, bugs, isOfModel: (file ?? bug) === null }));
  return wrap(`✓ ${text}`, columns, '  ').map(paint.green);
}

/** @returns The table of the known bugs. A search that asks about nothing else then says whether anything was new. */
export function closingLines(
  { account }: Judged,
  { groups }: Summary,
  { file, find, bug, isChosen }: FuzzSetting,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const [heading, ...rows] = knownBugLines(account, context);
  if (heading === undefined) return [];
  const runsOf = (all: readonly { readonly runs: number }[]) => ({
    runs: all.reduce((sum, { runs }) => sum + runs, 0),
  });
  const news = {
    passed: knownMessage('known.nothingNew', runsOf(knownBugsIn(account))),
    failed: knownMessage('known.new', runsOf(groups)),
    noVerdict: knownMessage('known.unknown'),
  }[verdictOf(account)];
  const isPlain = (file ?? find ?? bug) === null && isChosen !== true;
  return ['', paint.dim(heading), ...rows, ...(isPlain ? ['', ...wrap(context.text(news), columns)] : [])];
}

/** The verdict names any other loop. */
export const loopTexts = ({ account }: Summary, { language }: Context): readonly string[] =>
  account.flatMap((one) =>
    one.topic === 'loop' && one.outcome === 'missed' && one.isOptional === true
      ? say(one.text, language)
      : [],
  );

/** For `--detail`. */
export function summaryLines(
  summary: Summary,
  setting: FuzzSetting,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { groups, digest, reused, elapsedMs, cpuMs, isInterrupted, hasGaps } = summary;
  const isOfModel = setting.file === null;
  const [runs, events] = [summary.runs - reused.runs, summary.events - reused.events];
  const interrupted = isInterrupted
    ? [paint.yellow(context.text({ id: 'fuzz.interrupted', params: summary }))]
    : [];
  const elapsed = unbroken(moment(elapsedMs * 1_000, 1));
  const size = context.text({
    id: 'fuzz.size',
    params: { runs, events, elapsed, ...ratesOf(runs, events, elapsedMs) },
  });
  const perCpuMinute =
    cpuMs === null ? [] : [context.text({ id: 'fuzz.perCpuMinute', params: ratesOfCpu(summary, cpuMs) })];
  const verdicts = verdictsOf(summary);
  const broken = context.text({ id: 'fuzz.brokenProperties', params: { broken: groups.length } });
  const results = [
    ...(groups.length === 0 ? [] : [paint.red(`${NO} ${broken}`)]),
    ...heldTexts(verdicts, true, context, paint),
    ...knownViolationTexts(summary, context),
  ];
  const requests = summary.requests === 0 ? [] : [context.text({ id: 'fuzz.requests', params: summary })];
  // Runs of programs and invariants have no second part.
  const hasRecovery =
    summary.recoverable + summary.unrecoverable.length + summary.cutShort > 0 ||
    (summary.guided !== undefined && setting.isEachFault !== true) ||
    (isOfModel && summary.requests === 0 && summary.runs > 0);
  const ending = hasEndedAtBug(summary) ? [context.text(guidedMessage('guided.endedAtBug'))] : [];
  const sizes = [
    ...(runs > 0 || reused.runs === 0 ? [size] : []),
    ...(reused.runs > 0 ? [context.text({ id: 'fuzz.reused', params: reused })] : []),
    ...(summary.runs > 0 ? [context.text({ id: 'program.faultsOfRuns', params: summary })] : []),
  ];
  return [
    '',
    ...interrupted,
    ...table(
      [
        [label('fuzz.runs', context), [...sizes, ...requests, ...perCpuMinute, ...ending]],
        [
          context.text(guidedMessage('guided.levels')),
          setting.isEachFault === true ? [] : levelTexts(summary, context),
        ],
        [label('fuzz.verdicts', context), hasRecovery ? verdictTexts(summary, context) : []],
        [
          label('fuzz.probes', context),
          Object.keys(summary.reached).length > 0
            ? probeTexts(summary, possibleProbes(setting), context)
            : [],
        ],
        [label('fuzz.properties', context), results],
        [
          context.text(recordMessage('record.judged')),
          judgedTexts(withoutKnownBugs(summary), context).map(oneLine),
        ],
        // Not printed for an interrupted campaign, whose next run would do a different number of runs.
        [label('fuzz.digest', context), isInterrupted || hasGaps || summary.runs === 0 ? [] : [digest]],
      ],
      columns,
      paint,
    ),
  ];
}

const levelTexts = ({ levels = [] }: Summary, context: Context): readonly string[] =>
  levels.map((level) => context.text(guidedMessage('guided.level', level)));

export const stoppedTexts = (
  { stoppedProcedures: runs, resumedProcedures: resumed }: Summary,
  context: Context,
): readonly string[] =>
  runs === 0 ? [] : [context.text({ id: 'fuzz.stoppedProcedures', params: { runs, resumed } })];

function verdictTexts(summary: Summary, context: Context): readonly string[] {
  const { recoverable, slowestMs, unrecoverable, cutShort, groups } = summary;
  const failed = groups.reduce((sum, group) => sum + group.runs, 0);
  // A guided run that has failed is counted with the guided ones.
  const known = unrecoverable.reduce(
    (sum, one) => sum + one.runs,
    recoverable + cutShort + (summary.guided?.runs ?? 0),
  );
  const undecided = summary.guided === undefined ? failed : Math.min(failed, summary.runs - known);
  const slowest = unbroken(moment(slowestMs * 1_000, 1));
  const run = summary.runs > 1 ? summary.slowestRun : undefined;
  const recovered = { runs: recoverable, slowest, tickTime: summary.slowestTickTime, run };
  return [
    ...(summary.guided?.runs === summary.runs
      ? []
      : [`${NEUTRAL} ${context.text({ id: 'fuzz.recoverable', params: recovered })}`]),
    ...unrecoverable.map(({ because, runs, first = null }) => {
      const params = { runs, first, because: say(because, context.language) };
      return `${NEUTRAL} ${context.text({ id: 'fuzz.unrecoverable', params })}`;
    }),
    ...(summary.guided === undefined || (summary.tried !== undefined && summary.guided.loops === 0)
      ? []
      : [`${NEUTRAL} ${context.text(guidedMessage('guided.runs', summary.guided))}`]),
    ...(cutShort === 0
      ? []
      : [`${NEUTRAL} ${context.text({ id: 'fuzz.cutShort', params: { runs: cutShort } })}`]),
    ...stoppedTexts(summary, context).map((text) => `${NEUTRAL} ${text}`),
    ...loopTexts(summary, context).map((text) => `${NEUTRAL} ${text}`),
    ...(undecided === 0
      ? []
      : [`${NEUTRAL} ${context.text({ id: 'fuzz.undecided', params: { runs: undecided } })}`]),
  ];
}

function probeTexts(
  { reached, runs }: Summary,
  possible: readonly string[],
  context: Context,
): readonly string[] {
  const missing = possible.filter((name) => reached[name] === undefined);
  const count = Object.keys(reached).length;
  const params = { reached: count, all: count + missing.length };
  const names = missing.map((name) => nameOf(name, context)).join('; ');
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
  | 'fuzz.added'
  | 'fuzz.notJudged'
  | 'fuzz.runs'
  | 'fuzz.verdicts'
  | 'fuzz.probes'
  | 'fuzz.properties'
  | 'fuzz.digest';

const label = (id: Label, context: Context): string => context.text({ id, params: {} });
