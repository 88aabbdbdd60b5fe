/** The fields that only the document of `fuzz --json` has. */
import type { FaultLimits } from '../../../search/faultLimits.ts';
import { say } from '../../../api/message.ts';
import { changed } from '../../../scenarios/story/parts.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { breachesIn, isFailing } from '../../../search/guarantees/table.ts';
import { guaranteeFields } from '../../output/report/guarantees.ts';
import { failsSearch, soughtBy } from '../../search/guaranteeTable.ts';
import { failureEntry } from '../../output/report/json.ts';
import type { FailureReport } from '../../search/failureReport.ts';
import { byCounter, probeNames } from '../../../search/tally.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { ratesOfCpu } from '../../search/fuzzProgress.ts';
import { overlapDocument } from '../../search/overlap/overlapSummary.ts';
import { type Summary, verdictsOf } from '../../search/summary.ts';
import type { Searched } from '../../search/runSearch.ts';
import type { Judged } from '../../output/report/record.ts';
import type { Context } from '../../terminal/context.ts';

/**
 * Only `elapsedMs`, `cpuMs` and the rates depend on the machine; everything else is the same in each run of a
 * campaign.
 */
export function fuzzDocument(
  setting: FuzzSetting,
  { summary, reports }: Searched,
  checked: Judged,
  context: Context,
  /** A module can have its own. */
  limits: FaultLimits = setting.options,
): Readonly<Record<string, unknown>> {
  const { profile, file, bug, release, bugs, variants, settings, servers, seed, first, listed } = setting;
  const { runs, digest, cutShort, elapsedMs, cpuMs, isInterrupted, hasGaps } = summary;
  const failing = (checked.tables ?? []).flatMap(({ rows, names }) =>
    rows.flatMap(breachesIn).filter((breach) => isFailing(breach, names)),
  );
  const harm = summary.harmed?.harm ?? summary.last?.broken?.name ?? failing[0]?.name ?? null;
  return {
    profile,
    file,
    bug: bug?.name ?? null,
    find: soughtBy(setting),
    faultKinds: limits.verbs ?? null,
    maxFaults: limits.maxFaults ?? null,
    ...((soughtBy(setting) !== null || listed) && { found: harm !== null }),
    ...guaranteeFields(checked.tables, context),
    ...(listed && {
      singleFaults: {
        ...changed(listed, { plannedRuns: undefined, defaultRuns: undefined }),
        tried: summary.tried?.singleFaults ?? 0,
        harm: setting.isEachFault === true ? harm : (failing.find(({ faults }) => faults <= 1)?.name ?? null),
        worst: summary.worstFaults ?? [],
      },
    }),
    release,
    bugs,
    variants,
    settings,
    ...(setting.assumed && { assumed: setting.assumed }),
    servers,
    seed,
    firstRun: first,
    ...byCounter((name) => summary[name]),
    guided: summary.guided ?? { runs: 0, branches: 0, loops: 0 },
    ...(summary.levels && { levels: summary.levels.map(({ worst: _stories, ...level }) => level) }),
    reusedRuns: summary.reused.runs,
    elapsedMs: Math.round(elapsedMs),
    ...(cpuMs === null ? {} : { cpuMs: Math.round(cpuMs), ...ratesOfCpu(summary, cpuMs) }),
    digest: isInterrupted || hasGaps || runs === 0 ? null : digest,
    verdicts: { ...verdicts(summary, context.language), cutShort },
    properties: verdictsOf(summary),
    probes: probeNames.map((name) => ({ name, runs: summary.reached[name] ?? 0 })),
    tickTime: setting.tickTime ?? null,
    ...(summary.overlaps && {
      splitBrain: { ...overlapDocument(summary.overlaps, runs, setting.drawOptions), gaps: setting.gaps },
    }),
    failures: reports
      .filter((report) => failsSearch(report, setting))
      .map((report) => ({
        ...failureEntry(checked, report.record, context),
        ...runFields(report),
      })),
    ...(isInterrupted ? { interrupted: true } : {}),
  };
}

function verdicts(summary: Summary, language: Language) {
  const { recoverable, slowestMs, slowestRun, slowestTickTime, unrecoverable } = summary;
  return {
    recoverable,
    slowestMs,
    slowestRun: slowestRun ?? null,
    slowestTickTime: slowestTickTime ?? null,
    unrecoverable: unrecoverable.map(({ because, runs, first = null }) => ({
      because: say(because, language),
      runs,
      firstRun: first,
    })),
  };
}

/** What the search knows of a failure besides its record: the run as it was drawn, and how it was shrunk. */
function runFields({ group, drawn, shrunk, story, stopped, examined }: FailureReport) {
  return {
    otherRuns: group.others,
    event: group.first.failure.event,
    program: drawn.program ?? null,
    swarm: drawn.swarm ?? null,
    shrunk: shrunk && {
      steps: shrunk.steps,
      attempts: shrunk.attempts,
      events: examined?.exhibit.failure.event,
      isDone: shrunk.isDone,
      isOutOfTime: stopped === 'late',
    },
    story,
  };
}
