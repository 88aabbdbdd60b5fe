/** A story is played once more for the rows that explain its problems. Each problem goes on from a copy at its beginning. */
import { UNCHECKED } from './measure.ts';
import { beginRun } from '../../../scenarios/run/run.ts';
import { Attempts } from '../../../scenarios/run/waiting/attempts.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import type { InForce } from '../../../sim/faults/fault.ts';
import { allInForce } from '../../../sim/faults/inForce.ts';
import type { TraceRow } from '../../../sim/index.ts';

/** A fault is named by the first row of its step, and by its place among the faults of that step. */
export const nameOf = ({ by, fault }: InForce): string => `${by.row} ${by.faults.indexOf(fault)}`;

export class Retelling {
  readonly attempts: Attempts;
  /** Without those of messages, queues and timers. */
  readonly rows: TraceRow[];
  /** By the name of each fault that has ended, when it did. */
  readonly endsUs: Map<string, number>;
  private inForce: ReadonlySet<string>;

  constructor(attempts: Attempts, earlier?: Retelling) {
    this.attempts = attempts;
    this.rows = earlier?.rows.slice() ?? [];
    this.endsUs = new Map(earlier?.endsUs);
    this.inForce = earlier?.inForce ?? new Set();
  }

  fork(): Retelling {
    return new Retelling(this.attempts.fork(), this);
  }

  /** As `step` of its run. */
  step(untilUs: number): boolean {
    const { world } = this.attempts.run;
    if (!this.attempts.step(untilUs, this.rows)) return false;
    if (!world.seen.some(({ kind }) => kind === 'fault')) return true;
    const now = new Set(allInForce(world.states()).map(nameOf));
    for (const name of this.inForce) if (!now.has(name)) this.endsUs.set(name, world.nowUs);
    this.inForce = now;
    return true;
  }
}

export interface Retellings {
  /** The rows have its faults, which are told apart by identity. */
  readonly resolved: ResolvedScenario;
  /** @returns A copy for the caller, with all events up to that time. Ask for earlier times first. */
  readonly retellingAt: (atUs: number) => Retelling;
}

export function retellingsOf(resolved: ResolvedScenario): Retellings {
  const kept = new Map<number, Retelling>();
  function retellingAt(atUs: number): Retelling {
    const lastUs = Math.max(...[...kept.keys()].filter((us) => us <= atUs));
    const retelling =
      kept.get(lastUs)?.fork() ?? new Retelling(new Attempts(resolved, beginRun(resolved, UNCHECKED)));
    while (retelling.step(atUs));
    kept.set(atUs, retelling);
    return retelling.fork();
  }
  return { resolved, retellingAt };
}
