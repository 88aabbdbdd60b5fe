/**
 * Shows the progress of a campaign: one changing line in a terminal, otherwise a new line from time to time.
 */
import { moment } from '../../scenarios/text/format.ts';
import type { Context } from '../terminal/context.ts';
import type { FuzzSetting } from './fuzzOptions.ts';
import { probeNames } from '../../search/tally.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import { possibleProbes } from './searchedBugs.ts';
import type { Summary } from './summary.ts';
import { LEVEL_RUNS } from '../../search/guided/spans.ts';

/** Time between two lines without a terminal. */
const LINE_EVERY_MS = 10_000;

type Limits = Pick<FuzzSetting, 'runs' | 'forMs'> | FuzzSetting;
type LineMessage = (params: Extract<CliMessage, { id: 'fuzz.progress' }>['params']) => CliMessage;

export class FuzzProgress {
  private readonly setting: Limits;
  private readonly messageOf: LineMessage;
  private readonly context: Context;
  private lineDueMs = LINE_EVERY_MS;

  constructor(
    setting: Limits,
    context: Context,
    messageOf: LineMessage = (params) => ({ id: 'fuzz.progress', params }),
  ) {
    this.messageOf = messageOf;
    this.setting = setting;
    this.context = context;
  }

  show(done: Pick<Summary, 'runs' | 'events' | 'reached' | 'groups'>, elapsedMs: number): void {
    const line = this.line(done, elapsedMs);
    const { stderr } = this.context.io;
    if (stderr.isTTY) this.context.progress.show(line);
    else if (elapsedMs >= this.lineDueMs) {
      this.lineDueMs = elapsedMs + LINE_EVERY_MS;
      stderr.write(`${line}\n`);
    }
  }

  /** Prints a permanent line above the progress line. */
  say(line: string): void {
    this.context.io.stderr.write(`${line}\n`);
  }

  /** Shows another text as the progress line. */
  showText(text: string): void {
    this.context.progress.show(text);
  }

  clear(): void {
    this.context.progress.clear();
  }

  private line(
    { runs, events, reached, groups }: Pick<Summary, 'runs' | 'events' | 'reached' | 'groups'>,
    elapsedMs: number,
  ): string {
    const { runs: all } = this.setting;
    const left = this.leftMs(runs, elapsedMs);
    const goals = 'bugs' in this.setting ? possibleProbes(this.setting) : probeNames;
    return this.context.text(
      this.messageOf({
        runs,
        of: Number.isFinite(all) ? all : null,
        ...ratesOf(runs, events, elapsedMs),
        probes: Object.keys(reached).length,
        // A search of each single fault does not watch the coverage goals.
        allProbes: 'listed' in this.setting ? 0 : goals.length,
        broken: groups.length,
        left: left === null ? null : moment(left * 1_000, 0),
      }),
    );
  }

  /** Null as long as it cannot be estimated. */
  private leftMs(runs: number, elapsedMs: number): number | null {
    const { runs: all, forMs } = this.setting;
    if (Number.isFinite(forMs)) return Math.max(0, forMs - elapsedMs);
    // The first runs of a search for a harm are much longer than the others.
    const isEarly = 'find' in this.setting && this.setting.find !== null && runs < 5 * LEVEL_RUNS;
    return runs === 0 || (isEarly && !('listed' in this.setting)) ? null : (elapsedMs / runs) * (all - runs);
  }
}

/** Rates that do not depend on the number of threads, nor on what else the machine does. */
export const ratesOfCpu = (
  { runs, groups }: Pick<Summary, 'runs' | 'groups'>,
  cpuMs: number,
): { readonly runsPerCpuMinute: number; readonly failuresPerCpuMinute: number } => {
  const minutes = Math.max(cpuMs, 1) / 60_000;
  const failures = groups.reduce((sum, group) => sum + group.runs, 0);
  return { runsPerCpuMinute: runs / minutes, failuresPerCpuMinute: failures / minutes };
};

export const ratesOf = (
  runs: number,
  events: number,
  elapsedMs: number,
): { readonly runsPerSecond: number; readonly eventsPerSecond: number } => {
  const seconds = Math.max(elapsedMs, 1) / 1_000;
  return { runsPerSecond: runs / seconds, eventsPerSecond: events / seconds };
};
