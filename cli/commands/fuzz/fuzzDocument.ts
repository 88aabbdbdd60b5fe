/** The fields that only the document of `fuzz --json` has. */
import type { FaultLimits } from '../../../search/faultLimits.ts';
import { say } from '../../../api/message.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { seedOfCase } from '../../../search/fuzz/fuzzCase.ts';
import { explanationEntry } from '../../output/report/json.ts';
import type { FailureReport } from '../../search/failureReport.ts';
import { byCounter, probeNames } from '../../../search/tally.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { ratesOfCpu } from '../../search/fuzzProgress.ts';
import { overlapDocument } from '../../search/overlap/overlapSummary.ts';
import { type Summary, verdictsOf } from '../../search/summary.ts';
import type { Searched } from '../../search/runSearch.ts';
import { linkOf } from '../../output/report/problems.ts';

/**
 * Only `elapsedMs`, `cpuMs` and the rates depend on the machine; everything else is the same in each run of a
 * campaign.
 */
export function fuzzDocument(
  setting: FuzzSetting,
  { summary, reports }: Searched,
  language: Language,
  /** A module can have its own. */
  limits: FaultLimits = setting.options,
): Readonly<Record<string, unknown>> {
  const { profile, file, bug, release, bugs, variants, settings, servers, seed, first, listed } = setting;
  const { runs, digest, cutShort, elapsedMs, cpuMs, isInterrupted, hasGaps } = summary;
  return {
    profile,
    file,
    bug: bug?.name ?? null,
    find: setting.find,
    faultKinds: limits.verbs ?? null,
    maxFaults: limits.maxFaults ?? null,
    ...((setting.find !== null || listed) && { found: summary.harmed !== undefined }),
    ...(listed && {
      singleFaults: {
        ...listed,
        tried: summary.levels?.[0]?.tried ?? 0,
        harm: summary.harmed?.harm ?? null,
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
    verdicts: { ...verdicts(summary, language), cutShort },
    properties: verdictsOf(summary),
    probes: probeNames.map((name) => ({ name, runs: summary.reached[name] ?? 0 })),
    ...(summary.overlaps && { splitBrain: overlapDocument(summary.overlaps, runs, setting.drawOptions) }),
    failures: reports.map((report) => failureEntry(report, setting, language)),
    ...(isInterrupted ? { interrupted: true } : {}),
  };
}

function verdicts({ recoverable, slowestMs, slowestRun, unrecoverable }: Summary, language: Language) {
  return {
    recoverable,
    slowestMs,
    slowestRun: slowestRun ?? null,
    unrecoverable: unrecoverable.map(({ because, runs, first = null }) => ({
      because: say(because, language),
      runs,
      firstRun: first,
    })),
  };
}

function failureEntry(report: FailureReport, { seed, story: own }: FuzzSetting, language: Language) {
  const { group, drawn, shrunk, story, stopped, examined, record } = report;
  const { index, failure } = group.first;
  return {
    property: group.property,
    kind: record.kind === 'program' || record.kind === 'guarantee' ? record.kind : 'property',
    name: record.name,
    answer: own === null ? null : (record.condition ?? null),
    program: drawn.program ?? null,
    runs: group.runs,
    run: index,
    otherRuns: group.others,
    seed: seedOfCase(seed, index),
    event: failure.event,
    atMs: failure.atUs / 1_000,
    message: failure.message,
    swarm: drawn.swarm ?? null,
    steps: drawn.story.steps.length,
    shrunk: shrunk && {
      steps: shrunk.steps,
      attempts: shrunk.attempts,
      events: examined?.exhibit.failure.event,
      isDone: shrunk.isDone,
      isOutOfTime: stopped === 'late',
    },
    story,
    explanation: examined && explanationEntry(examined.explanation, language),
    knownBug: examined?.knownBug ?? null,
    capsule: record.saved ?? null,
    again: record.commands?.repeat,
    replay: record.commands?.replay ?? null,
    rerun: record.commands?.shortest ?? null,
    link: linkOf(record),
  };
}
