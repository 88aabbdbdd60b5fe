/** What `fuzz --exec` has found, in sentences, with the files that it keeps. Text, JSON and JUnit are made of it. */
import { writeIntervention } from '../../../scenarios/index.ts';
import { isAppliedTwice, repetitionsOf, type Suspicion } from '../../../scenarios/search/exec/suspicions.ts';
import { type FaultKind, kindOfStep } from '../../../scenarios/search/exec/sweep.ts';
import type { LoggedRequest } from '../../../scenarios/run/requestLog.ts';
import { readTrigger } from '../../../scenarios/story/syntax/triggerText.ts';
import { recordingText } from '../../live/serve/recorder.ts';
import type { CommandRun } from '../../search/exec/commandRunner.ts';
import type { CommandSearch } from '../../search/exec/commandSearch.ts';
import { type Group, type Happened, happenedIn, type Verdict } from '../../search/exec/findings.ts';
import { type FailureFolder, fileWord } from '../../search/failureFolder.ts';
import type { Context } from '../../terminal/context.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import type { ExecSetting } from './execOptions.ts';
import { execMessage, type FindingKind, type Sequel } from './execTexts.ts';

export interface Finding {
  readonly kind: FindingKind;
  /** The error of the command, or what is suspicious. */
  readonly message: string;
  readonly sentence: string;
  /** As `--do` takes them. */
  readonly faults: readonly string[];
  /** How many runs ended alike, and under which kinds of faults. */
  readonly runs: number;
  readonly faultKinds: readonly FaultKind[];
  readonly reruns: Group<Verdict>['reruns'];
  readonly again: string;
  /** Paths of files. */
  readonly recording: string;
  readonly output: string;
}

export interface ExecReport {
  readonly outcome: 'passed' | 'failed' | 'flaky' | 'unchecked' | 'interrupted';
  /** Why nothing was checked; empty otherwise. */
  readonly unchecked: string;
  /** Of a clean run. */
  readonly requests: number;
  readonly clients: number;
  readonly runs: number;
  readonly passed: number;
  /** Runs that ended with an accepted connection error. */
  readonly accepted: number;
  readonly faults: number;
  readonly runsWithFaults: number;
  readonly unfired: readonly string[];
  readonly failures: readonly Finding[];
  readonly flaky: readonly Finding[];
  readonly afterExpiry: readonly Finding[];
  readonly warnings: readonly Finding[];
}

export interface Cost {
  readonly elapsedMs: number;
  /** Of zablab, without the command. */
  readonly cpuMs: number;
  /** With clean runs, reruns and candidates of the shrinker. */
  readonly allRuns: number;
}

interface Searched {
  readonly clean: readonly CommandRun[];
  readonly search: CommandSearch | null;
  readonly isInterrupted: boolean;
}

export function execReport(
  setting: ExecSetting,
  { clean, search, isInterrupted }: Searched,
  folder: FailureFolder,
  context: Context,
): ExecReport {
  const findings = search?.findings;
  const { runs = 0, passed = 0, faults = 0, runsWithFaults = 0, unfired = [] } = findings ?? {};
  const describe = (group: Group<Verdict | Suspicion>): Finding =>
    findingOf(group, { setting, clean, folder }, context);
  const weighing = (weight: Verdict['weight']) => findings?.weighing(weight) ?? [];
  const [failures, flaky] = [weighing('failure').map(describe), weighing('flaky').map(describe)];
  const [requests, clients] = [clean[0]?.log.requests.length ?? 0, clean[0]?.log.clients ?? 0];
  const found =
    failures.length > 0 ? 'failed' : flaky.length > 0 ? 'flaky' : faults > 0 ? 'passed' : 'unchecked';
  const hasAsked = clean[0]?.log.requests.some(({ operation }) => operation !== 'close') === true;
  const why =
    clients === 0 ? 'noConnection' : !hasAsked ? 'noRequest' : runs === 0 ? 'allSpared' : 'noneFired';
  const outcome = isInterrupted ? 'interrupted' : found;
  return {
    outcome,
    unchecked: outcome === 'unchecked' ? context.text(execMessage('exec.unchecked', { why })) : '',
    requests,
    clients,
    runs,
    passed,
    faults,
    runsWithFaults,
    unfired,
    failures,
    flaky,
    accepted: weighing('accepted').reduce((sum, group) => sum + group.runs, 0),
    afterExpiry: weighing('afterExpiry').map(describe),
    warnings: [...(findings?.suspicions.values() ?? [])].map(describe),
  };
}

interface Means {
  readonly setting: ExecSetting;
  readonly clean: readonly CommandRun[];
  readonly folder: FailureFolder;
}

const NAME_MAX = 120;

function findingOf(
  group: Group<Verdict | Suspicion>,
  { setting, clean, folder }: Means,
  context: Context,
): Finding {
  const { what, run, runs, reruns } = group;
  const happened = happenedIn(run);
  const steps = happened.length === 0 ? [] : run.steps;
  const faults = steps.map((step) => writeIntervention(step).replace(/^0s /, ''));
  const sentences = happened.map((one) => sentenceOf(one, run, clean, context));
  const last = happened.at(-1);
  const about = [what.kind, last && kindOfStep(last.step), last?.fired?.request?.operation];
  const name = [
    'exec',
    ...about.flatMap((word) => (word ? fileWord(word.replace(/[A-Z]/g, '-$&').toLowerCase()) : [])),
  ]
    .join('-')
    .slice(0, NAME_MAX);
  const recording = folder.keep(name, recordingText(run.recorded), '.ndjson');
  const kept = /([^/\\]*)\.ndjson$/.exec(recording)?.[1] ?? name;
  return {
    kind: what.kind,
    message: messageOf(what, run, context),
    sentence: context.text(execMessage('exec.sentences', { sentences })),
    faults,
    runs,
    faultKinds: [...group.kinds],
    reruns,
    again: shellWords([...setting.again, ...faults.flatMap((fault) => ['--do', fault])]),
    recording,
    output: folder.keep(kept, run.output, '.log'),
  };
}

function messageOf(what: Verdict | Suspicion, { exit, ms }: CommandRun, context: Context): string {
  if ('write' in what)
    return context.text(
      execMessage(`exec.${what.kind}`, { operation: what.write.operation, path: what.path }),
    );
  if (exit === null) return context.text(execMessage('exec.hung', { seconds: Math.round(ms / 1_000) }));
  return what.message || context.text(execMessage('exec.exit', { exit }));
}

function sentenceOf(
  { step, fired }: Happened,
  run: CommandRun,
  clean: readonly CommandRun[],
  context: Context,
): string {
  const [kind, trigger] = [kindOfStep(step), readTrigger(fired?.trigger ?? '')];
  const request = fired?.request ?? null;
  if (kind === null || trigger === null || request === null)
    return context.text(execMessage('exec.verb', { verb: writeIntervention(step).replace(/^0s /, '') }));
  const { nth, operation, under } = trigger;
  const path = under === null || under === request.path ? request.path : `${under}/…`;
  const client = run.log.clients > 1 && clean.some(({ log }) => log.clients > 1) ? request.client : null;
  const sequel = sequelOf(request, run, clean);
  return context.text(execMessage('exec.fault', { kind, nth, operation, path, client, sequel }));
}

/** What the client did about a write without a reply. */
function sequelOf(write: LoggedRequest, { log }: CommandRun, clean: readonly CommandRun[]): Sequel {
  const [again] = write.reply === null ? repetitionsOf(log, write) : [];
  if (again === undefined) return null;
  if (
    isAppliedTwice(
      log,
      write,
      clean.map((run) => run.log),
    )
  )
    return write.operation === 'create' ? 'created' : 'wrote';
  return again.reply === null || again.reply.error === 'OK' ? null : { error: again.reply.error };
}
