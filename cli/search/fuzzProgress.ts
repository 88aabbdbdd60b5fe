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
import { guaranteeNames } from '../../search/guarantees/guarantee.ts';
import { isFailing } from '../../search/guarantees/table.ts';

/** Time between two lines without a terminal. */
const LINE_EVERY_MS = 10_000;

/** The first runs of a search of a story take about this many times as long as a random one. */
const PLANNED_COST = 7;

type Limits = Pick<FuzzSetting, 'runs' | 'forMs'> | FuzzSetting;
type SoFar = Pick<Summary, 'runs' | 'events' | 'reached' | 'groups' | 'counterexamples'>;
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

  show(done: SoFar, elapsedMs: number): void {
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

  private line({ runs, events, reached, groups, counterexamples = [] }: SoFar, elapsedMs: number): string {
    const { runs: all } = this.setting;
    const left = this.leftMs(runs, elapsedMs);
    const failing = counterexamples.filter(({ broken }) => isFailing(broken, guaranteeNames));
    const goals = 'bugs' in this.setting ? possibleProbes(this.setting) : probeNames;
    return this.context.text(
      this.messageOf({
        runs,
        of: Number.isFinite(all) ? all : null,
        ...ratesOf(runs, events, elapsedMs),
        probes: Object.keys(reached).length,
        // A search of a story does not watch the coverage goals.
        allProbes: 'listed' in this.setting ? 0 : goals.length,
        broken: new Set([
          ...groups.map(({ property }) => property),
          ...failing.map(({ failure }) => failure.property),
        ]).size,
        left: left === null ? null : moment(left * 1_000, 0),
      }),
    );
  }

  /** Null as long as it cannot be estimated. */
  private leftMs(runs: number, elapsedMs: number): number | null {
    const { runs: all, forMs } = this.setting;
    if (Number.isFinite(forMs)) return Math.max(0, forMs - elapsedMs);
    const { plannedRuns = 0 } = ('listed' in this.setting && this.setting.listed) || {};
    const costOf = (some: number): number => some + (PLANNED_COST - 1) * Math.min(some, plannedRuns);
    return runs === 0 ? null : (elapsedMs / costOf(runs)) * (costOf(all) - costOf(runs));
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
