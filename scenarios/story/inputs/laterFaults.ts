/** What is still to come of inputs that take effect later, such as the end of `partition 1,2|3 for 5s`: soonest first. */
import type { Fault } from '../../../sim/index.ts';

export interface LaterFault {
  readonly us: number;
  readonly fault: Fault;
}

export class LaterFaults {
  private waiting: readonly LaterFault[] = [];

  get first(): LaterFault | undefined {
    return this.waiting[0];
  }

  add(later: LaterFault): void {
    this.waiting = [...this.waiting, later].toSorted((a, b) => a.us - b.us);
  }

  /** @returns Those that are due by then, which are no longer here. */
  take(untilUs: number): readonly LaterFault[] {
    const due = this.waiting.filter(({ us }) => us <= untilUs);
    if (due.length > 0) this.waiting = this.waiting.slice(due.length);
    return due;
  }
}
