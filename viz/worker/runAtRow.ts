/** A run as it was after any of its rows, for questions that go beyond what the page is sent. */
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { AssertionError } from '../../sim/index.ts';

/** Where the run was forked. */
interface Start {
  /** The first row that comes after it. */
  readonly first: number;
  readonly run: ZabRun;
}

export class RunAtRow {
  private readonly untilUs: number;
  /** The last answer, which the next one continues from, and the row that its last event began with. */
  private last: { readonly run: ZabRun; eventRow: number } | null = null;

  constructor(untilUs: number) {
    this.untilUs = untilUs;
  }

  /**
   * @param start - The nearest one before the row.
   * @returns The run after the event of the row. It is only to be looked at, and only until the next call.
   */
  after(row: number, start: Start): ZabRun {
    const { last } = this;
    const isAhead = last === null || last.eventRow > row || last.run.world.rowCount < start.first;
    const at = isAhead ? { run: start.run.fork(), eventRow: start.first } : last;
    this.last = at;
    const { run } = at;
    try {
      while (run.world.rowCount <= row) {
        const { rowCount } = run.world;
        if (!run.step(this.untilUs)) break;
        if (run.world.rowCount > rowCount) at.eventRow = rowCount;
      }
    } catch (error) {
      // The model objects to itself here: the run ends with this row, and nothing can continue from it.
      if (!(error instanceof AssertionError)) throw error;
      this.last = null;
    }
    return run;
  }
}
