/** `zablab fuzz --exec`: runs a command of the user with each single fault at each of its requests. */
import { performance } from 'node:perf_hooks';
import { badIn } from '../../../scenarios/run/account/account.ts';
import { distinct, type Site, sitesOf } from '../../../search/exec/sites.ts';
import { drawCombination, type FaultKind, kindOfStep, singleFaults } from '../../../search/exec/sweep.ts';
import { listNotes } from '../../output/report/markdown.ts';
import { Reports } from '../../output/report/reports.ts';
import { type CommandRun, logsLike, requestsIn } from '../../search/exec/commandRun.ts';
import { CommandRunner } from '../../search/exec/commandRunner.ts';
import { CommandSearch } from '../../search/exec/commandSearch.ts';
import type { Judging } from '../../search/exec/endings.ts';
import { Findings } from '../../search/exec/findings.ts';
import { FailureFolder } from '../../search/failureFolder.ts';
import { Interruption } from '../../search/fuzzTask.ts';
import { type Context, forLines } from '../../terminal/context.ts';
import { EXIT, exitCodeOf } from '../../terminal/errors.ts';
import { execAccount } from './execAccount.ts';
import { execDocument, execRecord, knownLines } from './execDocuments.ts';
import { type ExecSetting, execSetting, type FuzzOptions } from './execOptions.ts';
import { cleanFailure, ExecOutput } from './execOutput.ts';
import { execReport } from './execReport.ts';
import { ExecResults } from './execResults.ts';
import { execMessage } from './execTexts.ts';
import { listenForInterrupt } from '../../terminal/io.ts';

const CLEAN_MS_MAX = 120_000;
/** The time limit of a run with faults: this many times a clean run, and this much for the client's back-off. */
const [SLOWER, WAITING_MS] = [3, 10_000];

/** @returns The exit code. */
export async function fuzzExec(
  command: string,
  word: string | undefined,
  typed: FuzzOptions,
  context: Context,
): Promise<number> {
  const { io } = context;
  const setting = await execSetting(command, word, typed, context);
  const folder = new FailureFolder(typed.out, io);
  const runner = new CommandRunner(command, setting.story, setting.origin, io, setting.access);
  const output = new ExecOutput(setting, forLines(context, typed));
  const searching = new Searching(setting, runner, output);
  const reports = new Reports(typed, [], context);
  const [beganMs, cpuBefore] = [performance.now(), process.cpuUsage()];
  listenForInterrupt(io, () => searching.stop());
  const results = typed.results === undefined ? null : new ExecResults(typed.results, setting, io);
  await searching.run().catch((error: unknown) => {
    if (!(error instanceof Interruption)) throw error;
  });
  const { user, system } = process.cpuUsage(cpuBefore);
  const cost = {
    elapsedMs: performance.now() - beganMs,
    cpuMs: (user + system) / 1_000,
    allRuns: runner.runs,
    events: runner.events,
  };
  const found = { ...execReport({ setting, runner, folder }, searching, context), ...cost };
  const checked = execRecord(setting, found, execAccount(setting, searching), context);
  output.end(found, checked);
  const notes = listNotes(knownLines(setting, found, context));
  const report = { command: 'fuzz', checked: [checked], notes };
  results?.finish(checked, found);
  reports.write(report);
  reports.printJson(report, execDocument(setting, found, checked));
  if (found.isInterrupted) return EXIT.interrupted;
  // A command that fails without faults is a wrong input, whether it does so always or sometimes.
  return found.flaky.length > 0 && checked.failures.length === 0
    ? EXIT.wrongInput
    : exitCodeOf(checked.account);
}

/** The phases of a search, and what they have found so far. */
class Searching {
  readonly clean: CommandRun[] = [];
  readonly findings: Findings;
  planned: readonly FaultKind[] = [];
  isInterrupted = false;
  private readonly setting: ExecSetting;
  private readonly judging: Judging;
  private readonly runner: CommandRunner;
  private readonly output: ExecOutput;

  constructor(setting: ExecSetting, runner: CommandRunner, output: ExecOutput) {
    this.setting = setting;
    this.runner = runner;
    this.output = output;
    const { tolerates, accepted, given, isExpiryWanted } = setting;
    const minds = isExpiryWanted ? 'expiry' : 'noExpiry';
    this.judging = { clean: this.clean, tolerates, accepted, minds, areGiven: given !== null };
    this.findings = new Findings(this.judging);
  }

  stop(): void {
    this.isInterrupted = true;
    this.runner.stop();
  }

  /** @throws InputError if a clean run fails; Interruption after `stop`. */
  async run(): Promise<void> {
    const { setting, runner, output, findings } = this;
    const { given, kinds, namedKinds, combinations } = setting;
    output.begin();
    const first = await this.runClean();
    const second = first && (await this.runClean());
    if (first === null || second === null) return;
    const sites = this.sitesIn(first, second);
    const singles =
      given === null
        ? singleFaults(sites, kinds, runner.stage)
        : [{ steps: given, aims: new Map<never, never>() }];
    if (singles.length === 0 || requestsIn(first).length === 0) return;
    if (given === null)
      this.planned = kinds.filter((kind) =>
        singles.some(({ steps }) => steps.some((step) => kindOfStep(step) === kind)),
      );
    const limitMs =
      setting.timeoutMs ?? Math.ceil((SLOWER * Math.max(first.ms, second.ms) + WAITING_MS) / 1_000) * 1_000;
    const search = this.newSearch(limitMs);
    output.beginSweep(first, singles.length, limitMs);
    await search.sweep(singles);
    if (combinations !== null) {
      const mixed = namedKinds ?? kinds.filter((kind) => kind !== 'expire' && kind !== 'outage');
      output.beginCombinations(combinations);
      await search.combine(combinations, (choices) =>
        drawCombination(choices, sites, mixed, runner.stage, setting.maxFaults),
      );
    }
    const groups = findings.toConfirm;
    for (const [index, group] of groups.entries()) {
      output.status(execMessage('exec.confirming', { number: index + 1, of: groups.length }));
      if (given === null) await search.shrink(group);
      await search.rerun(group);
    }
    await search.control();
  }

  /** @returns Null if the servers have failed in it: each run with faults would show that again. */
  private async runClean(): Promise<CommandRun | null> {
    const ms = this.setting.timeoutMs ?? CLEAN_MS_MAX;
    this.output.status(execMessage('exec.cleanRun', { number: this.clean.length + 1 }));
    const run = await this.runner.run([], { ms, isPatient: false });
    const bad = run.parts.flatMap(({ account }) => badIn(account));
    // An expectation is not met just because the command has failed.
    if (run.exit !== 0 && bad.every(({ kind }) => kind === 'expectation'))
      throw cleanFailure(run, this.clean.length + 1, this.output);
    this.findings.addServers(run);
    this.clean.push(run);
    return bad.length === 0 ? run : null;
  }

  /** A trigger waits in each part of a run, so tests that make the same request share one run. */
  private sitesIn(first: CommandRun, second: CommandRun): readonly Site[] {
    return distinct(
      first.parts.flatMap((part) =>
        sitesOf(part.log.requests, logsLike(part, first, [second])[0]?.requests ?? [], this.setting.limits),
      ),
    );
  }

  private newSearch(ms: number): CommandSearch {
    const { setting, runner, output, findings } = this;
    return new CommandSearch({
      ...this.judging,
      runner,
      findings,
      limit: { ms, isPatient: setting.timeoutMs === null },
      seed: setting.seed,
      workers: setting.workers,
      listeners: {
        onProgress: (done, elapsedMs) => output.show(done, elapsedMs),
        onBroken: ({ property }) => output.found(findings.failureNamed(property)),
        isInterrupted: () => this.isInterrupted,
      },
    });
  }
}
