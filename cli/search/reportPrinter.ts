/** Prints the report of each failure of a search as soon as it is complete. */
import type { FailureRecord, Replays } from '../output/report/record.ts';
import type { Reported } from '../output/report/rows.ts';
import { belowHeadlines, isRepeat, type Layout, openingLines, repeatLines } from '../output/report/text.ts';
import type { Context } from '../terminal/context.ts';

/** Replays may add to the first report after the search has ended. So only its headlines are printed at once. */
export class ReportPrinter {
  private readonly about: Reported;
  private readonly layout: Layout;
  private readonly context: Context;
  private readonly reported: FailureRecord[] = [];
  private waiting: FailureRecord | null = null;

  constructor(about: Reported, layout: Layout, context: Context) {
    this.about = about;
    this.layout = layout;
    this.context = context;
  }

  /** @param mayGetReplays - Whether the search answers questions about its harm. */
  add(record: FailureRecord, mayGetReplays: boolean): void {
    this.finishWaiting();
    this.reported.push(record);
    if (isRepeat(record, this.reported, this.layout)) return;
    this.print(openingLines(record, this.layout, this.context));
    this.waiting = record;
    if (!mayGetReplays || this.reported.length > 1) this.finishWaiting();
  }

  readonly onAnswer = (replays: Replays): void => {
    this.waiting &&= { ...this.waiting, replays };
  };

  /** Call it also after an error or an interruption, so that no report is left unfinished. */
  end(): void {
    this.finishWaiting();
    this.print(repeatLines(this.reported, this.layout, this.context));
  }

  private finishWaiting(): void {
    if (this.waiting !== null)
      this.print(belowHeadlines(this.about, this.waiting, this.layout, this.context));
    this.waiting = null;
  }

  private print(lines: readonly string[]): void {
    if (lines.length > 0) this.context.io.stdout.write(`${lines.join('\n')}\n`);
  }
}
