/** The lines that `fuzz --exec` prints. */
import { resolveScenario } from '../../../scenarios/index.ts';
import { errorIn } from '../../../scenarios/search/exec/errorMessage.ts';
import type { CommandRun } from '../../search/exec/commandRunner.ts';
import type { Verdict } from '../../search/exec/findings.ts';
import { FuzzProgress } from '../../search/fuzzProgress.ts';
import type { Summary } from '../../search/summary.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { clipped, padEnd, widthOf, wrap } from '../../terminal/width.ts';
import type { ExecSetting } from './execOptions.ts';
import type { Cost, ExecReport, Finding } from './execReport.ts';
import { execMessage } from './execTexts.ts';

const COLUMNS_MAX = 100;
const MESSAGE_COLUMNS_MAX = 300;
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
    const { servers, release } = resolveScenario(story).run.ensemble;
    this.print(
      oneLine(
        this.context.text(
          execMessage('exec.heading', { command, servers: servers.length, release, seed, workers }),
        ),
      ),
    );
  }

  beginSweep({ log, ms }: CommandRun, runs: number, limitMs: number): void {
    const clean = { requests: log.requests.length, clients: log.clients, seconds: ms / 1_000 };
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

  found(verdict: Verdict | undefined): void {
    if (verdict?.weight !== 'failure' || this.announced.has(verdict.name)) return;
    this.announced.add(verdict.name);
    const title = this.context.text(execMessage('exec.title', verdict));
    if (this.setting.given === null)
      this.progress.say(this.context.text(execMessage('exec.found', { title })));
  }

  end(report: ExecReport & Cost): void {
    const { failures, flaky, afterExpiry, warnings, unfired } = report;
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
    if (unfired.length > 0) {
      this.print('');
      this.paragraph(execMessage('exec.unfired', { count: unfired.length }));
      this.print(...unfired.slice(0, UNFIRED_SHOWN).map((trigger) => `  ${oneLine(trigger)}`));
    }
    this.print('');
    if (report.runs > 0) this.paragraph(summaryOf(report));
    if (report.outcome === 'unchecked') this.print(...wrap(report.unchecked, this.columns));
    if (report.outcome === 'interrupted') this.paragraph(execMessage('exec.interrupted'));
  }

  private get columns(): number {
    return Math.min(this.context.io.stdout.columns, COLUMNS_MAX);
  }

  private progressOf(limits: { readonly runs: number; readonly forMs: number }): FuzzProgress {
    return new FuzzProgress(limits, this.context, (params) => execMessage('exec.progress', params));
  }

  private section(heading: CliMessage | null, findings: readonly Finding[], colour: 'red' | 'yellow'): void {
    const { context } = this;
    const paint = context.paint(context.io.stdout);
    if (findings.length > 0 && heading !== null) {
      this.print('');
      this.paragraph(heading);
    }
    for (const finding of findings)
      this.print('', paint[colour](titleOf(finding, context)), ...detailsOf(finding, context));
  }

  private paragraph(message: CliMessage): void {
    this.print(...wrap(this.context.text(message), this.columns));
  }

  private print(...lines: readonly string[]): void {
    this.progress.clear();
    this.context.io.stdout.write(`${lines.join('\n')}\n`);
  }
}

const shown = (message: string): string => clipped(oneLine(message), MESSAGE_COLUMNS_MAX);

export const titleOf = ({ kind, message }: Finding, context: Context): string =>
  context.text(execMessage('exec.title', { kind, message: shown(message) }));

export function detailsOf(finding: Finding, context: Context): readonly string[] {
  const { sentence, again, recording, output } = finding;
  const all = [
    ['again', again],
    ['view', shellWords(['zablab', 'view', recording])],
    ['explain', shellWords(['zablab', 'explain', recording])],
    ['output', output],
  ] as const;
  const ways = finding.kind === 'twice' || finding.kind === 'orphan' ? all.slice(0, 2) : all;
  const labels = ways.map(([way]) => context.text(execMessage('exec.way', { way })));
  const width = Math.max(...labels.map(widthOf));
  return [
    oneLine(sentence),
    context.text(execMessage('exec.counts', finding)),
    ...ways.map(([, text], index) => `${padEnd(labels[index] ?? '', width)}  ${oneLine(text)}`),
  ].map((line) => `  ${line}`);
}

export function summaryOf(report: ExecReport & Cost): CliMessage {
  const runsOf = (findings: readonly Finding[]): number => findings.reduce((sum, { runs }) => sum + runs, 0);
  const { runs, passed, accepted, elapsedMs } = report;
  const [failed, flaky, afterExpiry] = [
    runsOf(report.failures),
    runsOf(report.flaky),
    runsOf(report.afterExpiry),
  ];
  return execMessage('exec.summary', {
    runs,
    passed,
    failed,
    flaky,
    accepted,
    afterExpiry,
    seconds: elapsedMs / 1_000,
  });
}

/** Prints the end of its output. @returns The error about a run without faults that has failed. */
export function cleanFailure(run: CommandRun, number: number, { context, progress }: ExecOutput): InputError {
  const { exit, output, ms, log } = run;
  const tail = output
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '')
    .slice(-TAIL_LINES);
  progress.clear();
  for (const line of tail) context.io.stderr.write(`  | ${shown(line.replaceAll('\t', '  '))}\n`);
  const message = exit === null ? '' : shown(errorIn(output, '').message);
  const params = { number, exit, message, seconds: Math.round(ms / 1_000), hasConnected: log.clients > 0 };
  return new InputError(execMessage('exec.cleanFails', params));
}
