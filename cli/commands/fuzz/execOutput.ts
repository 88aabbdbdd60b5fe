/** The lines that `fuzz --exec` prints. */
import { resolveScenario } from '../../../api/runs.ts';
import { errorsIn } from '../../../search/exec/errorMessage.ts';
import { knownBugTexts } from '../../output/report/knownBugs.ts';
import type { Judged } from '../../output/report/record.ts';
import { failureLines, type Layout, layoutOf, missedLines } from '../../output/report/text.ts';
import { clientsIn, type CommandRun, requestsIn } from '../../search/exec/commandRun.ts';
import type { Ending } from '../../search/exec/endings.ts';
import { FuzzProgress } from '../../search/fuzzProgress.ts';
import type { Summary } from '../../search/summary.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { wrap } from '../../terminal/width.ts';
import { releaseText, withFixesText } from '../../output/releaseText.ts';
import { acceptedMessage } from './execAcceptedTexts.ts';
import { entryText, recordOf, shown, titleOf } from './execDocuments.ts';
import type { ExecSetting } from './execOptions.ts';
import type { ExecReport, Finding, ListedEntry } from './execReport.ts';
import { execMessage } from './execTexts.ts';

const TAIL_LINES = 15;
const UNFIRED_SHOWN = 5;

export class ExecOutput {
  progress: FuzzProgress;
  readonly context: Context;
  private readonly setting: ExecSetting;
  private readonly announced = new Set<string>();

  constructor(setting: ExecSetting, context: Context) {
    this.setting = setting;
    this.context = context;
    this.progress = this.progressOf({ runs: 1, forMs: Number.POSITIVE_INFINITY });
  }

  begin(): void {
    const { command, story, seed, workers } = this.setting;
    const { run, standIns, fixed } = resolveScenario(story);
    const { servers } = run.ensemble;
    const named = releaseText(run.ensemble.release, standIns, this.context);
    const release = withFixesText(named, fixed ?? run.ensemble, this.context);
    this.print(
      oneLine(
        this.context.text(
          execMessage('exec.heading', { command, servers: servers.length, release, seed, workers }),
        ),
      ),
    );
  }

  beginSweep(run: CommandRun, runs: number, limitMs: number): void {
    const clean = { requests: requestsIn(run).length, clients: clientsIn(run), seconds: run.ms / 1_000 };
    const singles = this.setting.given === null ? runs : null;
    this.paragraph(execMessage('exec.sweep', { ...clean, singles, limit: limitMs / 1_000 }));
    this.progress = this.progressOf({ runs, forMs: Number.POSITIVE_INFINITY });
  }

  beginCombinations(limits: { readonly runs: number; readonly forMs: number }): void {
    this.paragraph(execMessage('exec.combinations'));
    this.progress = this.progressOf(limits);
  }

  show(done: Pick<Summary, 'runs' | 'events' | 'reached' | 'groups'>, elapsedMs: number): void {
    this.progress.show(
      { ...done, groups: done.groups.filter(({ property }) => this.announced.has(property)) },
      elapsedMs,
    );
  }

  status(message: CliMessage): void {
    this.progress.showText(this.context.text(message));
  }

  found(ending: Ending | undefined): void {
    if (ending === undefined || this.announced.has(ending.name)) return;
    this.announced.add(ending.name);
    const title = titleOf(ending, this.context);
    if (this.setting.given === null)
      this.progress.say(this.context.text(execMessage('exec.found', { title })));
  }

  end(report: ExecReport, checked: Judged): void {
    const { context, setting } = this;
    const { failures, flaky, afterExpiry, warnings, unfired, acceptedErrors, toAccept } = report;
    const apart = failures.filter(({ kind }) => kind === 'connectionError');
    this.section(
      null,
      failures.filter((one) => !apart.includes(one)),
      'red',
    );
    this.section(execMessage('exec.apart'), apart, 'red');
    this.section(execMessage('exec.flaky'), flaky, 'red');
    this.section(execMessage('exec.warnings'), warnings, 'yellow');
    this.section(execMessage('exec.afterExpiry'), afterExpiry, 'yellow');
    this.list(
      execMessage('exec.acceptedErrors'),
      acceptedErrors.map(
        (error) =>
          `  ${context.text(execMessage('exec.errorRuns', { ...error, message: shown(error.message) }))}`,
      ),
    );
    const path = oneLine(setting.accept ?? '');
    const entryLine = (entry: ListedEntry): string => `  ${path}:${entry.line}: ${entryText(entry, context)}`;
    this.list(acceptedMessage('accepted.known', { path }), report.known.map(entryLine));
    this.list(acceptedMessage('accepted.gone', { path }), report.notOccurring.map(entryLine));
    for (const text of knownBugTexts(checked.account, context)) this.paragraph({ en: text, 'zh-CN': text });
    // The account names those of `--do`.
    const triggers = setting.given === null ? unfired.slice(0, UNFIRED_SHOWN) : [];
    this.list(
      execMessage('exec.unfired', { count: unfired.length }),
      triggers.map((trigger) => `  ${oneLine(trigger)}`),
    );
    this.list(
      execMessage('exec.missedWrites', { count: report.missedWrites.length }),
      report.missedWrites
        .slice(0, UNFIRED_SHOWN)
        .map((missed) => `  ${oneLine(context.text(execMessage('exec.missedWrite', missed)))}`),
    );
    this.list(acceptedMessage('accepted.toPaste', { path: setting.accept && path }), toAccept);
    if (report.runs > 0) this.print('', ...wrap(checked.summary, this.layout.columns));
    if (report.isInterrupted) this.paragraph(execMessage('exec.interrupted'));
    else if (checked.missed.length > 0) this.print(...missedLines(checked, this.layout, context));
  }

  private get layout(): Layout {
    return layoutOf(this.context.io.stdout, this.context);
  }

  private progressOf(limits: { readonly runs: number; readonly forMs: number }): FuzzProgress {
    return new FuzzProgress(limits, this.context, (params) => execMessage('exec.progress', params));
  }

  private section(heading: CliMessage | null, findings: readonly Finding[], colour: 'red' | 'yellow'): void {
    const { context, layout } = this;
    // What does not count has no cross.
    const mark = colour === 'red' ? '✗' : '!';
    const coloured = { ...layout, mark, paint: { ...layout.paint, red: layout.paint[colour] } };
    // The command that repeats it has the steps.
    const lines = findings.flatMap((finding) =>
      failureLines(
        { shown: this.setting.command },
        { ...recordOf(finding, context), steps: [] },
        coloured,
        context,
      ),
    );
    this.list(heading, lines);
  }

  private list(heading: CliMessage | null, lines: readonly string[]): void {
    if (lines.length === 0) return;
    if (heading !== null) this.print('', ...wrap(this.context.text(heading), this.layout.columns));
    this.print(...lines);
  }

  private paragraph(message: CliMessage): void {
    this.print(...wrap(this.context.text(message), this.layout.columns));
  }

  private print(...lines: readonly string[]): void {
    this.progress.clear();
    this.context.io.stdout.write(`${lines.join('\n')}\n`);
  }
}

/** Prints the end of its output. @returns The error about a run without faults that has failed. */
export function cleanFailure(run: CommandRun, number: number, { context, progress }: ExecOutput): InputError {
  const { exit, output, ms } = run;
  const tail = output
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '')
    .slice(-TAIL_LINES);
  progress.clear();
  for (const line of tail) context.io.stderr.write(`  | ${shown(line.replaceAll('\t', '  '))}\n`);
  const message = exit === null ? '' : shown(errorsIn(output, '')[0].message);
  const params = { number, exit, message, seconds: Math.round(ms / 1_000), hasConnected: clientsIn(run) > 0 };
  return new InputError(execMessage('exec.cleanFails', params));
}
