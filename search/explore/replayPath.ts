/**
 * A path of a search as a story. In a search no step takes any time; here each gets a time of its own, so that the ordinary kernel
 * executes the same steps in the same order: every latency is chosen to fit.
 */
import type { GivenDecision } from '../../scenarios/story/resolve/resolved.ts';
import { assert, type Fault } from '../../sim/index.ts';
import { isDead, isSegment } from '../../sim/choices/choices.ts';
import { EVENT, type PendingEvent } from '../../sim/kernel/event.ts';
import { heldFor, LOST_SEGMENTS } from '../../sim/network/sendSegments.ts';
import { subjectOfItem, subjectOfSegment } from '../../sim/randomness/decisions.ts';
import { Differences } from './differences.ts';
import { isEager } from './eager.ts';
import { nextEvents, type ZabBranch } from './hashes.ts';
import { type Cast, outsideMoves } from './moves.ts';
import { outsidePlace, TIME_PASSES } from './search.ts';

interface TimedFault {
  readonly atUs: number;
  readonly fault: Fault;
}

export interface TimedPath {
  readonly faults: readonly TimedFault[];
  readonly decisions: readonly GivenDecision[];
  /** When the last step happens. */
  readonly endUs: number;
}

/** What is under way, and since which step. */
interface Travelling {
  readonly meaning: string;
  readonly step: number;
  /** Of what was under way when the search began. */
  readonly sentUs: number | null;
}

interface ArmedTimer {
  readonly order: number;
  readonly step: number;
  readonly delayUs: number;
}

/** When each event of the story was put into the queue. */
export type SentTimes = Map<PendingEvent, number>;

const LATER_US = 3_600_000_000;

/** @param root - The beginning of the search, in a world that keeps its decisions. */
export function timePath(
  root: ZabBranch,
  sent: SentTimes,
  path: readonly number[],
  budget: number,
  cast: Cast,
): TimedPath | null {
  const replay = new PathReplay(root, sent, budget, cast);
  for (const move of path) replay.take(move);
  return replay.times();
}

class PathReplay {
  private readonly branch: ZabBranch;
  private readonly cast: Cast;
  private readonly firstClient: number;
  private budget: number;
  private readonly differences = new Differences();
  /** Step 0 is the time at which the run began. */
  private step = 0;
  /** Index: process. Its last step. */
  private readonly last: number[] = [];
  private lastFault = 0;
  /** By the order of the event. */
  private readonly travelling = new Map<number, Travelling>();
  private readonly arrivals: {
    readonly travelling: Travelling;
    readonly event: PendingEvent;
    readonly step: number;
  }[] = [];
  private readonly timers = new Map<string, ArmedTimer>();
  private readonly faults: { readonly step: number; readonly fault: Fault }[] = [];
  /** Index: process. When its disk completed the last operation before the search. */
  private readonly diskDoneUs: number[] = [];
  private readonly startUs: number;

  constructor(root: ZabBranch, sent: SentTimes, budget: number, cast: Cast) {
    this.branch = root;
    this.cast = cast;
    this.budget = budget;
    this.firstClient = Math.max(...cast.servers) + 1;
    this.startUs = root.world.nowUs;
    this.nameRoot(sent);
    root.queue.onPush = (event) => this.noteSent(event);
    this.noteTimers();
    this.settle();
  }

  take(move: number): void {
    const { branch } = this;
    const outside = outsidePlace(move);
    if (outside !== null) {
      const chosen = outsideMoves(branch.world.states(), this.budget, this.cast)[outside];
      assert(chosen !== undefined, 'a move that a search made is possible');
      this.budget = chosen.budget;
      this.beginStep(null);
      this.faults.push({ step: this.step, fault: chosen.fault });
      branch.inject(chosen.fault);
      this.noteTimers();
    } else if (move === TIME_PASSES) this.passTime();
    else this.takeEvent(nextEvents(branch)[move]?.place ?? 0);
    this.settle();
  }

  times(): TimedPath | null {
    for (const { step, delayUs } of this.timers.values())
      this.differences.demand(this.step, step, 1 - delayUs);
    const times = this.differences.solve(this.step + 1);
    if (times === null) return null;
    const timeOf = (step: number): number => times[step] as number;
    const endUs = timeOf(this.step);
    const decisions: GivenDecision[] = [];
    const busyUs = [...this.diskDoneUs];
    for (const { travelling, event, step } of this.arrivals) {
      const sentUs = travelling.sentUs ?? timeOf(travelling.step);
      const isDisk = event.kind === EVENT.disk;
      const fromUs = isDisk ? Math.max(sentUs, busyUs[event.process] ?? 0) : sentUs;
      if (isDisk) busyUs[event.process] = timeOf(step);
      decisions.push({ meaning: travelling.meaning, value: timeOf(step) - fromUs });
    }
    for (const { meaning } of this.travelling.values()) decisions.push({ meaning, value: LATER_US });
    return {
      faults: this.faults.map(({ step, fault }) => ({ atUs: timeOf(step), fault })),
      decisions,
      endUs,
    };
  }

  private settle(): void {
    const { branch, firstClient } = this;
    for (;;) {
      const place = branch.firstEnabled((event) => isEager(event, firstClient, this.budget));
      if (place < 0) return;
      this.takeEvent(place);
    }
  }

  private takeEvent(place: number): void {
    const taken = this.branch.queue.events[place] as PendingEvent;
    const held = this.firstHeld(taken);
    // In the story no segment waits for a cut link: its latency lasts until it is read.
    if (held !== undefined && taken.kind !== EVENT.drainPipe) return this.branch.take(place);
    const event = held ?? taken;
    const isOfFault = event.kind === EVENT.boot || event.kind === EVENT.command;
    this.beginStep(event.process);
    if (isOfFault) this.differences.exactly(this.lastFault, this.step, 0);
    const travelling = this.travelling.get(event.order);
    if (travelling !== undefined) {
      this.travelling.delete(event.order);
      if (travelling.sentUs === null) this.differences.demand(travelling.step, this.step, 1);
      this.arrivals.push({ travelling, event, step: this.step });
    }
    this.branch.take(place);
    this.noteTimers();
  }

  /** @returns What has waited longest in the direction in which this event travels. */
  private firstHeld(event: PendingEvent): PendingEvent | undefined {
    const connection = isSegment(event) ? this.branch.kernel.network.findConnection(event.key) : undefined;
    const held = connection === undefined ? undefined : heldFor(connection, event.process);
    return held === LOST_SEGMENTS ? undefined : held?.first();
  }

  private passTime(): void {
    const { branch } = this;
    const before = new Map(this.timers);
    const next = branch.fork().passTime();
    assert(next !== null, 'time passes to a timer');
    const { process, name, key } = next;
    this.beginStep(process);
    branch.passTime();
    const armed = before.get(timerKey(process, name, key));
    if (armed !== undefined) {
      this.differences.exactly(armed.step, this.step, armed.delayUs);
      this.timers.delete(timerKey(process, name, key));
    }
    this.noteTimers();
  }

  /** @param process - Where it happens; null: its place in the order of all processes counts. */
  private beginStep(process: number | null): void {
    this.step++;
    const { step, last, differences } = this;
    differences.demand(0, step, this.startUs + 1);
    if (process === null) {
      for (const before of last) if (before !== undefined) differences.demand(before, step, 1);
      differences.demand(this.lastFault, step, 1);
      this.lastFault = step;
      return;
    }
    differences.demand(this.lastFault, step, 0);
    if (last[process] !== undefined) differences.demand(last[process], step, 1);
    last[process] = step;
  }

  private noteSent(event: PendingEvent): void {
    const subject = this.subjectOf(event);
    if (subject === null) return;
    const number = this.branch.world.decisions?.countOf(subject) ?? 0;
    this.travelling.set(event.order, { meaning: `${subject} #${number}`, step: this.step, sentUs: null });
  }

  private subjectOf({ kind, process, peer, key, name, payload }: PendingEvent): string | null {
    switch (kind) {
      case EVENT.message:
      case EVENT.accepted:
      case EVENT.connected:
      case EVENT.refused:
      case EVENT.closed:
        return subjectOfSegment(peer, process, kind, name, payload);
      case EVENT.post:
        return subjectOfItem(process, name, this.branch.kernel.network.partnerOf(process, key));
      case EVENT.disk:
        return `disk ${process} ${name}`;
      default:
        return null;
    }
  }

  /** What was under way before: of several with one name, the last was sent last. */
  private nameRoot(sent: SentTimes): void {
    const { world, queue } = this.branch;
    const later = new Map<string, number>();
    for (const { kind, process, atUs } of sent.keys())
      if (kind === EVENT.disk && atUs <= world.nowUs) this.diskDoneUs[process] = atUs;
    for (const event of queue.events.toReversed()) {
      const subject = this.subjectOf(event);
      if (subject === null) continue;
      const after = later.get(subject) ?? 0;
      later.set(subject, after + 1);
      const meaning = `${subject} #${(world.decisions?.countOf(subject) ?? 0) - after}`;
      this.travelling.set(event.order, { meaning, step: 0, sentUs: sent.get(event) ?? world.nowUs });
    }
  }

  /** Timers that this step has set, or stopped: one that was stopped must not have fired before. */
  private noteTimers(): void {
    const { step, timers } = this;
    const armed = new Set<string>();
    for (const { name, order, dueUs } of deadlinesOf(this.branch)) {
      armed.add(name);
      const before = timers.get(name);
      if (before?.order === order) continue;
      if (before !== undefined) this.differences.demand(step, before.step, 1 - before.delayUs);
      timers.set(name, { order, step, delayUs: step === 0 ? dueUs : dueUs - this.branch.world.nowUs });
    }
    for (const [name, before] of timers)
      if (!armed.has(name)) {
        this.differences.demand(step, before.step, 1 - before.delayUs);
        timers.delete(name);
      }
  }
}

/** Timers, and time-outs of dials. */
function* deadlinesOf({
  kernel,
  queue,
}: ZabBranch): Generator<{ name: string; order: number; dueUs: number }> {
  for (const process of kernel.processes)
    for (const { timer, key, order, dueUs, isCancelled } of process?.timers ?? [])
      if (!isCancelled) yield { name: timerKey(process?.id ?? 0, timer, key), order, dueUs };
  for (const event of queue.timeouts)
    if (event.kind === EVENT.connectTimeout && !isDead(kernel, event))
      yield { name: timerKey(event.process, event.name, event.key), order: event.order, dueUs: event.atUs };
}

const timerKey = (process: number, timer: string, key: number): string => `${process}/${timer}/${key}`;
