/** What `fuzz --exec` has found, in sentences, with the files that it keeps. */
import { homedir, tmpdir } from 'node:os';
import { inquire } from '../../../search/damage/inquiry.ts';
import { clientFaultLines } from '../../../search/explain/clientFaults.ts';
import { type Holdings, holdingsAtEnd } from '../../../search/explain/holdings.ts';
import { remarkText } from '../../../api/message.ts';
import { resolveScenario } from '../../../api/runs.ts';
import type { Remark } from '../../../scenarios/run/account/account.ts';
import { lostSessions } from '../../../search/explain/lostSessions.ts';
import type { LoggedRequest, RequestLog } from '../../../scenarios/run/requestLog.ts';
import { type AcceptedEntry, entryFor, entryLines, HEADING_LINES } from '../../../search/exec/accepted.ts';
import { isAppliedAgain, repetitionsOf, type Suspicion } from '../../../search/exec/suspicions.ts';
import { type FaultKind, kindOfStep, msOf } from '../../../search/exec/sweep.ts';
import { storyOfRun } from '../../../search/programs/runRecorder.ts';
import { readTrigger } from '../../../scenarios/story/syntax/triggerText.ts';
import { recordingText } from '../../live/serve/recorder.ts';
import { hasProblem } from '../../output/remedy.ts';
import { inquiryPart } from '../../output/report/inquiry.ts';
import type { FailureRecord } from '../../output/report/record.ts';
import {
  clientsIn,
  type CommandRun,
  type Happened,
  logsLike,
  type Part,
  requestsIn,
} from '../../search/exec/commandRun.ts';
import type { CommandRunner } from '../../search/exec/commandRunner.ts';
import { type Ending, stepText, type StrayError } from '../../search/exec/endings.ts';
import type { Group, MissedWrite, Tally } from '../../search/exec/findings.ts';
import { type FailureFolder, fileWord } from '../../search/failureFolder.ts';
import { placeField } from '../../search/resultLines.ts';
import type { Context } from '../../terminal/context.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import type { Searched } from './execAccount.ts';
import type { ExecSetting } from './execOptions.ts';
import { execMessage, type FindingKind, type Sequel } from './execTexts.ts';

type What = Ending | Suspicion | StrayError | Remark;

export interface Finding {
  readonly kind: FindingKind;
  /** The error of the command, what is suspicious, or what the servers have violated. */
  readonly message: string;
  /** Null: the output names none. */
  readonly test: string | null;
  readonly sentence: string;
  /** As `--do` takes them. */
  readonly faults: readonly string[];
  /** How many runs ended alike, and under which kinds of faults. */
  readonly runs: number;
  readonly faultKinds: readonly FaultKind[];
  readonly reruns: Group<What>['reruns'];
  /** Only where the command has failed, and its clients use ephemeral znodes or watches. */
  readonly atEnd: Holdings | null;
  readonly again: string;
  /** Paths of files; null: it could not be saved. */
  readonly recording: string | null;
  readonly output: string | null;
  /** For the record. */
  readonly about: Omit<FailureRecord, 'sentence'>;
  /** `zablab explain` has something to say about its recording. */
  readonly isExplained: boolean;
}

export interface ListedEntry extends AcceptedEntry {
  /** In how many it has occurred. */
  readonly runs: number;
}

export interface ExecReport {
  readonly isInterrupted: boolean;
  /** Of a clean run. */
  readonly requests: number;
  readonly clients: number;
  readonly runs: number;
  readonly tallies: Readonly<Record<Tally, number>>;
  readonly faults: number;
  readonly runsWithFaults: number;
  readonly unfired: readonly string[];
  readonly missedWrites: readonly MissedWrite[];
  readonly failures: readonly Finding[];
  readonly flaky: readonly Finding[];
  readonly afterExpiry: readonly Finding[];
  readonly warnings: readonly Finding[];
  /** Connection errors that do not count. */
  readonly acceptedErrors: readonly Pick<Finding, 'message' | 'runs' | 'faultKinds'>[];
  /** The entries of `--accept` that have occurred, and the others. */
  readonly known: readonly ListedEntry[];
  readonly notOccurring: readonly ListedEntry[];
  /** The lines for that file that accept the failures of the command. */
  readonly toAccept: readonly string[];
}

export interface Cost {
  readonly elapsedMs: number;
  /** Of zablab, without the command. */
  readonly cpuMs: number;
  /** With clean runs, reruns and candidates of the shrinker. */
  readonly allRuns: number;
  readonly events: number;
}

interface Means {
  readonly setting: ExecSetting;
  readonly runner: CommandRunner;
  readonly folder: FailureFolder;
}

export function execReport(
  means: Means,
  { clean, findings, isInterrupted }: Searched,
  context: Context,
): ExecReport {
  const { runs, faults, runsWithFaults, unfired, missedWrites } = findings;
  const describe = (group: Group<What>): Finding => findingOf(group, { ...means, clean }, context);
  const [failures, [first]] = [findings.weighing('failure'), clean];
  const { accept, accepted } = means.setting;
  const listed = accepted.map((entry) => ({ ...entry, runs: findings.known.get(entry) ?? 0 }));
  const folders = [context.io.directory, tmpdir(), homedir()].filter(({ length }) => length > 3);
  // Runs end in any order.
  const lines = failures
    .map(({ plainest }) => entryLines(entryFor(findings.signaturesOf(plainest.what), folders)))
    .toSorted((a, b) => (a.join() < b.join() ? -1 : 1))
    .flat();
  const runsThat = (tally: Tally): number => findings.runsThat(tally);
  return {
    isInterrupted,
    requests: first === undefined ? 0 : requestsIn(first).length,
    clients: first === undefined ? 0 : clientsIn(first),
    runs,
    tallies: {
      passed: runsThat('passed'),
      failure: runsThat('failure'),
      flaky: runsThat('flaky'),
      afterExpiry: runsThat('afterExpiry'),
      known: runsThat('known'),
      accepted: runsThat('accepted'),
    },
    faults,
    runsWithFaults,
    unfired,
    missedWrites,
    failures: [...findings.violations.values(), ...failures].map(describe),
    flaky: findings.weighing('flaky').map(describe),
    afterExpiry: findings.weighing('afterExpiry').map(describe),
    warnings: [...findings.strayErrors.values(), ...findings.suspicions.values()].map(describe),
    acceptedErrors: findings.weighing('accepted').map((group) => ({
      message: group.plainest.what.message,
      runs: group.runs,
      faultKinds: [...group.kinds],
    })),
    known: listed.filter((entry) => entry.runs > 0),
    notOccurring: isInterrupted || runs === 0 ? [] : listed.filter((entry) => entry.runs === 0),
    toAccept: accept === null && lines.length > 0 ? [...HEADING_LINES, ...lines] : lines,
  };
}

const NAME_MAX = 120;

function findingOf(
  { plainest: { what, run, part }, runs, reruns, kinds }: Group<What>,
  { setting, runner, clean, folder }: Means & Pick<Searched, 'clean'>,
  context: Context,
): Finding {
  const { happened } = part;
  const steps = happened.length === 0 ? [] : run.steps;
  const faults = steps.map(stepText);
  const logs = logsLike(part, run, clean);
  const sentences = happened.map((one) => sentenceOf(one, part.log, logs, context));
  const last = happened.at(-1);
  const kind = 'outcome' in what ? 'violation' : what.kind;
  const words = [kind, last && kindOfStep(last.step), last?.fired?.request?.operation];
  const name = [
    'exec',
    ...words.flatMap((word) => (word ? fileWord(word.replace(/[A-Z]/g, '-$&').toLowerCase()) : [])),
  ]
    .join('-')
    .slice(0, NAME_MAX);
  const recording = folder.keep(name, recordingText(part.recorded), '.ndjson');
  const kept = /([^/\\]*)\.ndjson$/.exec(recording ?? '')?.[1] ?? name;
  const settings = Object.entries(runner.settingsFor(steps)).flatMap(([key, value]) => [
    '--set',
    `${key}=${value}`,
  ]);
  return {
    kind,
    message: messageOf(what, run, context),
    test: ('test' in what ? what.test : null) ?? part.test,
    sentence: context.text(execMessage('exec.sentences', { sentences })),
    faults,
    runs,
    faultKinds: [...kinds],
    reruns,
    atEnd: 'weight' in what ? holdingsAtEnd(storyOfRun(part.recorded)) : null,
    again: shellWords([...setting.again, ...settings, ...faults.flatMap((fault) => ['--do', fault])]),
    recording,
    output: folder.keep(kept, run.output, '.log'),
    about:
      'outcome' in what
        ? aboutServers(what, part, setting, context)
        : { kind: 'program', name: 'name' in what ? what.name : kind },
    isExplained: isExplained(what, part),
  };
}

function isExplained(what: What, { failure, recorded }: Part): boolean {
  if ('outcome' in what) return what.kind !== 'expectation' && what.kind !== 'finding';
  if ('write' in what) return false;
  const story = storyOfRun(recorded);
  return (
    failure !== null ||
    clientFaultLines(story).length > 0 ||
    lostSessions(story).length > 0 ||
    hasProblem(story)
  );
}

function aboutServers(
  { kind, name, atUs, path }: Remark,
  { failure, recorded }: Part,
  { file, positionOf }: ExecSetting,
  context: Context,
): Finding['about'] {
  const { place } = placeField({ position: path === undefined ? null : positionOf(path) }, file);
  const about = { kind, name, explanation: null, ...(atUs !== undefined && { atUs }), ...place };
  if (failure?.property !== name) return about;
  const story = storyOfRun(recorded);
  const inquiry = inquire(resolveScenario(story), failure, { isBrief: true });
  const part = inquiryPart(inquiry, { story, failure }, context);
  // Its story has the bytes that the clients have sent, which do not belong into the log of a CI job.
  return { ...about, ...part, inquiry: { ...part.inquiry, story: null } };
}

function messageOf(what: What, { exit, ms }: CommandRun, context: Context): string {
  if ('outcome' in what) return remarkText(what, context.language);
  if ('write' in what)
    return context.text(
      execMessage(`exec.${what.kind}`, { operation: what.write.operation, path: what.path }),
    );
  if (exit === null) return context.text(execMessage('exec.hung', { seconds: Math.round(ms / 1_000) }));
  return what.message || context.text(execMessage('exec.exit', { exit }));
}

function sentenceOf(
  { step, fired }: Happened,
  log: RequestLog,
  clean: readonly RequestLog[],
  context: Context,
): string {
  const [kind, trigger] = [kindOfStep(step), readTrigger(fired?.trigger ?? '')];
  const request = fired?.request ?? null;
  if (kind === null || trigger === null || request === null)
    return context.text(execMessage('exec.verb', { verb: stepText(step) }));
  const { nth, operation, under } = trigger;
  const path = under === null || under === request.path ? request.path : `${under}/…`;
  const client = log.clients > 1 && clean.some(({ clients }) => clients > 1) ? request.client : null;
  const [sequel, seconds] = [sequelOf(request, log, clean), msOf(step) / 1_000];
  const isSuccessful = trigger.at === 'success';
  return context.text(
    execMessage('exec.fault', { kind, nth, isSuccessful, operation, path, client, sequel, seconds }),
  );
}

/** What the client did about a write without a reply. */
function sequelOf(write: LoggedRequest, log: RequestLog, clean: readonly RequestLog[]): Sequel {
  const [again] = write.reply === null ? repetitionsOf(log, write) : [];
  if (again === undefined) return null;
  if (isAppliedAgain(log, write, clean)) return write.operation === 'create' ? 'created' : 'wrote';
  return again.reply === null || again.reply.error === 'OK' ? null : { error: again.reply.error };
}
