/** The JSON document that `fuzz --json` prints. */
import {
  type Explanation,
  type Failure,
  type Language,
  moment,
  say,
  tell,
} from '../../../scenarios/index.ts';
import { GUARANTEE } from '../../../scenarios/search/programs/builtIn.ts';
import type { CampaignResult } from '../../search/campaign.ts';
import type { FailureReport } from '../../search/failureReport.ts';
import { probeNames } from '../../search/fuzzChunk.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { ratesOfCpu } from '../../search/fuzzProgress.ts';
import { hasChecked, type Summary, verdictsOf } from '../../search/summary.ts';

/**
 * Only `elapsedMs`, `cpuMs` and the rates depend on the machine; everything else is the same in each run of a
 * campaign.
 */
export function fuzzDocument(
  setting: FuzzSetting,
  { summary, elapsedMs, cpuMs, isInterrupted, hasGaps }: CampaignResult,
  reports: readonly FailureReport[],
  language: Language,
): Readonly<Record<string, unknown>> {
  const { profile, file, bug, release, bugs, variants, settings, servers, seed, first } = setting;
  const { runs, events, requests, digest, cutShort } = summary;
  return {
    profile,
    file,
    bug: bug?.name ?? null,
    release,
    bugs,
    variants,
    settings,
    servers,
    seed,
    firstRun: first,
    runs,
    events,
    requests,
    faults: summary.faults,
    runsWithFaults: summary.runsWithFaults,
    reusedRuns: summary.reused.runs,
    elapsedMs: Math.round(elapsedMs),
    ...(cpuMs === null ? {} : { cpuMs: Math.round(cpuMs), ...ratesOfCpu(summary, cpuMs) }),
    digest: isInterrupted || hasGaps || runs === 0 ? null : digest,
    verdicts: { ...verdicts(summary, language), cutShort },
    properties: verdictsOf(summary),
    probes: probeNames.map((name) => ({ name, runs: summary.reached[name] ?? 0 })),
    failures: reports.map((report) => failureEntry(report, language)),
    ok: reports.length === 0 && !isInterrupted && hasChecked(summary),
    ...(isInterrupted ? { interrupted: true } : {}),
  };
}

function verdicts({ recoverable, slowestMs, unrecoverable }: Summary, language: Language) {
  return {
    recoverable,
    slowestMs,
    unrecoverable: unrecoverable.map(({ because, runs, first = null }) => ({
      because: say(because, language),
      runs,
      firstRun: first,
    })),
  };
}

function failureEntry(report: FailureReport, language: Language) {
  const { group, seed, swarm, stepsDrawn, shrunk, story, failure, explanation } = report;
  return {
    property: group.property,
    ...kindOf(group.first.failure),
    answer: report.answer === null ? null : say(report.answer, language),
    program: report.program,
    runs: group.runs,
    run: group.first.index,
    otherRuns: group.others,
    seed,
    event: group.first.failure.event,
    atMs: group.first.failure.atUs / 1_000,
    message: group.first.failure.message,
    swarm,
    steps: stepsDrawn,
    shrunk:
      shrunk === null
        ? null
        : {
            steps: shrunk.steps,
            attempts: shrunk.attempts,
            events: failure.event,
            isDone: shrunk.isDone,
          },
    story,
    explanation: explanationEntry(explanation, language),
    knownBug: report.knownBug,
    capsule: report.capsule,
    again: report.again,
    replay: report.replay,
    rerun: report.rerun,
    link: report.link,
  };
}

/** A property of the servers, a guarantee that the history of the clients violates, or an error of a program. */
function kindOf({ property, own, message }: Failure): { readonly kind: string; readonly name: string } {
  if (own !== true || message === null) return { kind: 'property', name: property };
  return message.startsWith(GUARANTEE)
    ? { kind: 'guarantee', name: message.slice(GUARANTEE.length) }
    : { kind: 'program', name: message };
}

const explanationEntry = (
  { lines, sentence, values, atUs }: Explanation,
  language: Language,
): Readonly<Record<string, unknown>> => ({
  lines: lines.map((line) => ({ at: moment(line.atUs), server: line.node, text: tell(line, language) })),
  sentence: say(sentence, language),
  values: values === null ? null : say(values, language),
  at: moment(atUs),
});
