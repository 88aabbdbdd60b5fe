/** Which time counts against the limit of a `within`. */
import { hindranceOf, isEnd } from '../../../sim/faults/fault.ts';
import { plannedFaults } from '../../../sim/faults/injectFault.ts';
import type { Fault, SeenObservation } from '../../../sim/index.ts';
import { type Conditions, conditionsProperty } from '../account/conditions.ts';
import { hasUnhinderedQuorum } from '../account/leaderless.ts';
import type { ZabStates } from '../serverFacts.ts';
import { addedAt, type AddedFaults, takeLastQuorum } from './addedFaults.ts';
import type { Setting } from './calls.ts';
import { RARE } from './watch.ts';

const OF_CONDITIONS = new Set(conditionsProperty.watches);

export function beginsFault({ kind, data }: SeenObservation): boolean {
  if (kind !== 'fault') return kind === 'linkCut';
  return hindranceOf(data as Fault) !== 'nothing' && !isEnd(data as Fault);
}

export class Stopwatch {
  /** Since when it runs; infinite while a fault stops it. */
  fromUs = 0;
  /** How long it has run before that. */
  private beforeUs = 0;
  /** When a fault that a search has added was last felt. */
  addedUs = 0;
  private added: AddedFaults = { things: [], quorums: [] };
  private readonly conditions = conditionsProperty.init() as Conditions;
  /** Until when messages and disk operations are under way that a fault has slowed. */
  private slowedUntilUs = 0;

  copy(): Stopwatch {
    return Object.assign(new Stopwatch(), this, { conditions: { ...this.conditions } });
  }

  readAt(atUs: number): number {
    return this.beforeUs + Math.max(0, atUs - this.fromUs);
  }

  /** @returns Whether it may have to stop or start now. */
  note(seen: SeenObservation, states: ZabStates, { isAdded }: Setting): boolean {
    const { kind, atUs, data } = seen;
    if (this.added.things.length > 0) this.addedUs = atUs;
    if (!RARE.has(kind) && !OF_CONDITIONS.has(kind)) return false;
    const { slowing } = this.conditions;
    if (OF_CONDITIONS.has(kind)) conditionsProperty.observe(this.conditions, seen, states, null);
    if (this.conditions.slowing.length < slowing.length) this.slowedUntilUs = states.underWayUntilUs();
    const asked = kind === 'fault' ? plannedFaults.get(data as Fault) : undefined;
    const begun = asked && isAdded(asked) ? [asked, data as Fault] : undefined;
    if (begun) this.addedUs = atUs;
    this.added = addedAt(this.added, states, atUs, begun);
    return true;
  }

  excuseAdded({ atUs }: SeenObservation, states: ZabStates): void {
    if (takeLastQuorum(this.added, states)) [this.beforeUs, this.fromUs] = [this.readAt(atUs), Infinity];
    else this.fromUs = Math.min(this.fromUs, atUs);
  }

  excuseAll(seen: SeenObservation, states: ZabStates): void {
    const fromUs = beginsFault(seen) || this.fromUs === Infinity ? seen.atUs : this.fromUs;
    const counts = hasUnhinderedQuorum(this.conditions, states.servers, states);
    this.fromUs = counts ? Math.max(this.slowedUntilUs, fromUs) : Infinity;
  }
}
