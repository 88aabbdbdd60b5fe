/**
 * In formats 1 and 2, a link, a disk or a process had one fault of each kind at a time: the newest replaced the others, and the end of
 * any ended all. This file watches a run of format 3 for faults that outlast such a moment, and ends them with steps. Each step is
 * taken in the watched run at the place where it is written, so that roles, triggers and waits go on as in the migrated story.
 */
import { equalValues } from '../../../sim/data/equalValues.ts';
import { unlessThrown } from '../../../sim/data/thrown.ts';
import { type Fault, type FaultOf, type InForce, overlapIn, type Thing } from '../../../sim/faults/fault.ts';
import { effectsOf } from '../../../sim/faults/faultEffects.ts';
import { allInForce, faultsOn } from '../../../sim/faults/inForce.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { originOf, withOrigin } from '../../story/origin.ts';
import { changed, type Fields, stepOf, verbOf } from '../../story/parts.ts';
import { castOf } from '../../story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { resolveSteps } from '../../story/resolve/resolveSteps.ts';
import type { Cast } from '../../story/resolve/servers.ts';
import { TIME_US_MAX } from '../../story/syntax/time.ts';
import { duration } from '../../text/format.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { ZabRun } from '../runWith.ts';
import { beginningOf, endOf } from './stepsOfEntries.ts';
import { kernelOf } from '../waiting/obstacles.ts';
import { sourcesOf } from './sources.ts';

/** A flap begins with its link down, so one that was ended by the way waits for its next turn. */
interface WaitingFlap {
  readonly entry: InForce;
  readonly action: Fields;
  readonly atUs: number;
}

export class ImpliedEnds {
  /** In the order in which they happen. One that begins a fault again has the origin of that fault's step. */
  readonly steps: AuthoredStep[] = [];
  /** Those that must come before the other ends of their instant. The story has to be played again with them. */
  readonly early: AuthoredStep[] = [];
  /** The step of each fault, also of one that a step of `steps` has begun again. */
  readonly sources: Map<Fault, AuthoredStep | undefined>;
  readonly begunAgain = new Set<Fault>();
  /** Entries that a newer fault has replaced, or that wait to flap again, until a fault frees their thing. */
  replaced: readonly InForce[] = [];
  /** The entries that the old rules have ended. Each entry has a `Thing` of its own, which its copies keep. */
  private readonly ended = new Set<Thing>();
  /** Servers that the end of a kill or a power failure has left down. */
  private readonly leftDown = new Set<number>();
  private flaps: readonly WaitingFlap[] = [];
  /** A server looks names up as it starts. `start` or `restoreName`, if the old rules put it before the other in this instant. */
  private readonly firstVerbs = new Set<string>();
  private readonly story: Scenario;
  private readonly judgedUs: number;
  private readonly run: ZabRun;
  private readonly cast: Cast;
  /** `letGo` is valid only beside a `hold`, and `heal: all` does more beside an `isolate`. */
  private readonly context: readonly AuthoredStep[];

  constructor(story: Scenario, resolved: ResolvedScenario, run: ZabRun) {
    this.run = run;
    this.cast = { ...castOf(story), isServing: story.recorded !== undefined };
    this.context = story.steps.filter((step) => 'hold' in step || 'isolate' in step);
    this.sources = sourcesOf(resolved);
    this.story = story;
    this.judgedUs = resolved.run.expectAtUs ?? resolved.run.untilUs;
  }

  /** When `write` must be called although no event happens. */
  get dueUs(): number {
    return Math.min(...this.flaps.map(({ atUs }) => atUs));
  }

  /** @param fault - From the row of a fault that has just happened. */
  note(fault: Fault): void {
    const world = kernelOf(this.run.world);
    const overlap = overlapIn(fault);
    if (fault.kind === 'start' && overlap?.isEnd === true) this.leftDown.add(Number(fault.process));
    const restores = fault.kind === 'name' && fault.hiddenFrom.length === 0;
    if (restores && this.leftDown.size > 0) this.firstVerbs.add('start');
    const starts = fault.kind === 'start' || fault.kind === 'restart';
    if (starts && this.ended.values().some(({ kind }) => kind === 'name')) this.firstVerbs.add('restoreName');
    if (fault.kind === 'start' || fault.kind === 'kill' || fault.kind === 'powerOff') return;
    const effects = effectsOf(world, fault);
    this.replaced = [...new Set([...this.replaced, ...this.flaps.map(({ entry }) => entry)])].filter(
      (entry) => !effects.some(({ on, value }) => value === null && equalValues(on, entry.on)),
    );
    this.flaps = this.flaps.filter(({ entry }) => !effects.some(({ on }) => equalValues(on, entry.on)));
    // The end of a hang that names no thread spared a thread whose first hang named it.
    const first = [overlap?.ended ?? [], overlap?.lasting ?? []]
      .flat()
      .toSorted((a, b) => a.sinceUs - b.sinceUs)[0];
    if (fault.kind === 'hang' && fault.thread === undefined && first && 'thread' in first.fault) return;
    for (const { on, value } of effects) {
      const entries = value === null ? [] : faultsOn(world, on);
      const older = entries.filter((entry) => !equalValues(entry.value, entries.at(-1)?.value));
      this.replaced = [...this.replaced, ...older.filter((entry) => !this.ended.has(entry.on))];
      for (const entry of older) this.ended.add(entry.on);
    }
    for (const { on } of overlap?.lasting ?? []) this.ended.add(on);
  }

  /** Takes the steps that are due. None can stand between two steps or recorded inputs of one instant, so they follow the last. */
  write(): void {
    const { run, ended, leftDown } = this;
    const world = kernelOf(run.world);
    if (ended.size + leftDown.size + this.flaps.length === 0 || run.isDueNow) return;
    for (const { entry, action } of this.flaps.filter(({ atUs }) => atUs <= world.nowUs))
      this.begin(entry, action);
    this.flaps = this.flaps.filter(({ atUs }) => atUs > world.nowUs);
    const all = allInForce(world.states()).filter(({ on }) => ended.has(on));
    ended.clear();
    for (const { on } of all) ended.add(on);
    for (const entry of all) if (this.shows(entry)) this.end(entry);
    for (const id of leftDown)
      if (!run.world.isUp(id) && (world.processes[id]?.incarnation ?? 0) > 0) this.take({ start: id });
    leftDown.clear();
    this.firstVerbs.clear();
  }

  /** Whether an ended entry makes a difference. While a newer fault hides it, a step that ends both would. */
  private shows({ on, value, strength }: InForce): boolean {
    const world = kernelOf(this.run.world);
    const entries = faultsOn(world, on);
    if (!entries.some((entry) => entry.on === on)) return false;
    if (on.kind === 'hang' && world.states().isPaused(on.process)) return false;
    const others = entries.filter((entry) => !this.ended.has(entry.on));
    return others.every((other) => other.strength < strength && !equalValues(other.value, value));
  }

  private end(entry: InForce): void {
    const inForce = (): readonly InForce[] => allInForce(this.run.world.states());
    const others = inForce().filter(({ on }) => !this.ended.has(on));
    const healsAll =
      ['cut', 'port'].includes(entry.on.kind) &&
      !others.some(({ on }) => ['cut', 'port', 'command'].includes(on.kind));
    const action = healsAll ? { heal: 'all' } : endOf(entry);
    if (action === null || !this.take(action)) this.ended.delete(entry.on);
    const left = new Set(inForce().map(({ on }) => on));
    for (const other of others.filter(({ on }) => !left.has(on))) {
      if (other.fault.kind === 'flap') this.flapAgain(other, other.fault);
      else this.begin(other, beginningOf(other, this.cast));
    }
  }

  private flapAgain(entry: InForce, { between, downUs, upUs }: FaultOf<'flap'>): void {
    const { nowUs } = this.run.world;
    const turnUs = nowUs - ((nowUs - entry.by.sinceUs) % (downUs + upUs));
    if (entry.strength > 0) this.begin(entry, beginningOf(entry, this.cast), turnUs + downUs);
    const action = { flap: between, down: duration(downUs), up: duration(upUs) };
    if (!this.flaps.some((other) => other.entry.fault === entry.fault))
      this.flaps = [...this.flaps, { entry, action, atUs: turnUs + downUs + upUs }];
  }

  /** Begins a fault again, for the rest of its time. */
  private begin({ by }: InForce, action: Fields | null, untilUs = by.untilUs): void {
    const forUs = Math.min(untilUs, by.untilUs) - this.run.world.nowUs;
    if (action !== null && forUs > 0)
      this.take(
        untilUs > TIME_US_MAX ? action : { ...action, for: duration(forUs) },
        this.sources.get(by.asked),
      );
  }

  /** @returns False if the story cannot have this step, as one that ends a hold of a recording. */
  private take(action: Fields, source?: AuthoredStep): boolean {
    const { run } = this;
    const moment = { at: duration(run.world.nowUs), behind: run.eventsOfInstant };
    const step = withOrigin(stepOf(moment, { ...action, optional: true }), originOf(source));
    const unfolded = unlessThrown(ScenarioError, () => resolveSteps([step, ...this.context], this.cast));
    if (!unfolded) return false;
    this.steps.push(step);
    // The final expectations are judged, and the other ends of the instant happen, before a step with `behind` can happen.
    const isEarly = run.world.nowUs === this.judgedUs || this.firstVerbs.has(verbOf(step));
    const early = changed(step, { behind: undefined });
    if (isEarly && !this.story.steps.some((other) => equalValues(other, early))) this.early.push(early);
    for (const { step: planned, isEnd, path } of unfolded.steps) {
      if (path[1] !== 0 || planned.action.do !== 'fault') continue;
      this.sources.set(planned.action.fault, source);
      if (source && !isEnd) this.begunAgain.add(planned.action.fault);
      if (isEnd) run.addSteps([planned]);
      else run.inject(planned.action.fault);
    }
    return true;
  }
}
