/** `zablab fuzz --exec`: runs a command of the user with each single fault at each of its requests. */
import { performance } from 'node:perf_hooks';
import { sitesOf } from '../../../scenarios/search/exec/sites.ts';
import { drawCombination, singleFaults } from '../../../scenarios/search/exec/sweep.ts';
import { openOutput } from '../../files/files.ts';
import { type CommandRun, CommandRunner } from '../../search/exec/commandRunner.ts';
import { CommandSearch } from '../../search/exec/commandSearch.ts';
import { DEFAULT_FOLDER, FailureFolder } from '../../search/failureFolder.ts';
import { Interruption } from '../../search/fuzzTask.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { EXIT } from '../../terminal/errors.ts';
import { execDocument, execJunit } from './execDocuments.ts';
import { type ExecSetting, execSetting, type FuzzOptions } from './execOptions.ts';
import { cleanFailure, ExecOutput } from './execOutput.ts';
import { type ExecReport, execReport } from './execReport.ts';
import { execMessage } from './execTexts.ts';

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
  const folder = new FailureFolder(typed.out ?? DEFAULT_FOLDER, io);
  const runner = new CommandRunner(command, setting.story, io);
  const junit = typed.junit === undefined ? null : openOutput(typed.junit, '--junit', io);
  const output = new ExecOutput(setting, forLines(context, typed));
  const [beganMs, cpuBefore] = [performance.now(), process.cpuUsage()];
  const searching = new Searching(setting, runner, output, typed.tolerate === true ? 'tolerates' : 'strict');
  const stopListening = io.onInterrupt(() => searching.stop());
  try {
    await searching.run().catch((error: unknown) => {
      if (!(error instanceof Interruption)) throw error;
    });
    const { user, system } = process.cpuUsage(cpuBefore);
    const cost = {
      elapsedMs: performance.now() - beganMs,
      cpuMs: (user + system) / 1_000,
      allRuns: runner.runs,
    };
    const report = { ...execReport(setting, searching, folder, context), ...cost };
    output.end(report);
    if (typed.json === true) printJson(execDocument(setting, report), context);
    junit?.finish(execJunit(setting, report, context));
    return exitCodeOf(report);
  } finally {
    stopListening();
    output.progress.clear();
    junit?.abandon();
  }
}

function exitCodeOf({ outcome }: ExecReport): number {
  const codes = { passed: EXIT.ok, failed: EXIT.broken, flaky: EXIT.wrongInput, unchecked: EXIT.incomplete };
  return outcome === 'interrupted' ? EXIT.interrupted : codes[outcome];
}

/** The phases of a search, and what they have found so far. */
class Searching {
  readonly clean: CommandRun[] = [];
  search: CommandSearch | null = null;
  isInterrupted = false;
  private readonly setting: ExecSetting;
  private readonly runner: CommandRunner;
  private readonly output: ExecOutput;
  private readonly tolerates: boolean;

  constructor(
    setting: ExecSetting,
    runner: CommandRunner,
    output: ExecOutput,
    errors: 'tolerates' | 'strict',
  ) {
    this.setting = setting;
    this.runner = runner;
    this.output = output;
    this.tolerates = errors === 'tolerates';
  }

  stop(): void {
    this.isInterrupted = true;
    this.runner.stop();
  }

  /** @throws InputError if a clean run fails; Interruption after `stop`. */
  async run(): Promise<void> {
    const { setting, runner, output } = this;
    const { given, kinds, combinations, isExpiryWanted } = setting;
    output.begin();
    const [first, second] = [await this.runClean(), await this.runClean()];
    const sites = sitesOf(first.log.requests, second.log.requests, setting.limits);
    const singles = given === null ? singleFaults(sites, kinds, runner.stage) : [given];
    if (singles.length === 0 || first.log.requests.length === 0) return;
    const limitMs =
      setting.timeoutMs ?? Math.ceil((SLOWER * Math.max(first.ms, second.ms) + WAITING_MS) / 1_000) * 1_000;
    const search = this.newSearch(limitMs);
    output.beginSweep(first, singles.length, limitMs);
    await search.sweep(singles);
    if (combinations !== null) {
      const mixed = kinds.filter((kind) => kind !== 'expire' || isExpiryWanted);
      output.beginCombinations(combinations);
      await search.combine(combinations, (choices) => drawCombination(choices, sites, mixed, runner.stage));
    }
    const groups = [...search.findings.weighing('failure'), ...search.findings.weighing('afterExpiry')];
    for (const [index, group] of groups.entries()) {
      output.status(execMessage('exec.confirming', { number: index + 1, of: groups.length }));
      if (given === null) await search.shrink(group);
      await search.rerun(group);
    }
    await search.control();
  }

  private async runClean(): Promise<CommandRun> {
    const ms = this.setting.timeoutMs ?? CLEAN_MS_MAX;
    this.output.status(execMessage('exec.cleanRun', { number: this.clean.length + 1 }));
    const run = await this.runner.run([], { ms, isPatient: false });
    if (run.exit !== 0) throw cleanFailure(run, this.clean.length + 1, this.output);
    this.clean.push(run);
    return run;
  }

  private newSearch(ms: number): CommandSearch {
    const { setting, runner, output, clean, tolerates } = this;
    const search = new CommandSearch({
      runner,
      clean,
      tolerates,
      minds: setting.isExpiryWanted ? 'expiry' : 'noExpiry',
      limit: { ms, isPatient: setting.timeoutMs === null },
      seed: setting.seed,
      workers: setting.workers,
      listeners: {
        onProgress: (done, elapsedMs) => output.show(done, elapsedMs),
        onBroken: ({ property }) => output.found(search.findings.verdicts.get(property)?.what),
        isInterrupted: () => this.isInterrupted,
      },
    });
    this.search = search;
    return search;
  }
}
