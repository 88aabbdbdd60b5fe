/** One branch of a search through all orders: a world in which the caller chooses what comes next, and the properties that watch it. */
import type { Vocabulary } from '../actor.ts';
import type { Fault } from '../faults/fault.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import type { PendingEvent } from '../kernel/event.ts';
import type { Property } from '../property.ts';
import { Monitors } from '../replay/monitors.ts';
import type { World } from '../world.ts';
import { enabledEvents, firstEnabled, passTime, tidy } from './choices.ts';
import { PendingList } from './pendingList.ts';

/** @returns Properties at work in a world that has not begun. */
export const watch = <State, V extends Vocabulary>(
  world: World<State, V>,
  properties: readonly Property<State>[],
): Monitors<State> => Monitors.begin(properties, world.token);

/** Shows properties what the last event of a world led to. */
export function noteSeen<State, V extends Vocabulary>(
  world: World<State, V>,
  monitors: Monitors<State>,
): void {
  for (const seen of world.seen) monitors.note(seen, world, world.token, world.eventCount);
}

export class Branch<State, V extends Vocabulary> {
  readonly world: World<State, V>;
  /** The same world, with what only the kernel and a search look at. */
  readonly kernel: AnyWorld;
  readonly monitors: Monitors<State>;
  readonly queue: PendingList;

  private constructor(world: World<State, V>, monitors: Monitors<State>, queue: PendingList) {
    this.world = world;
    this.kernel = world;
    this.monitors = monitors;
    this.queue = queue;
  }

  /** @param monitors - They have seen all that has happened so far. */
  static from<State, V extends Vocabulary>(
    world: World<State, V>,
    monitors: Monitors<State>,
  ): Branch<State, V> {
    const events = world.queue.inOrder().toSorted((a, b) => a.order - b.order);
    const queue = new PendingList();
    for (const event of events) queue.push(event);
    const branch = new Branch(world.forkWith(queue), monitors.fork(), queue);
    tidy(branch.world, queue);
    return branch;
  }

  fork(): Branch<State, V> {
    const queue = this.queue.fork();
    return new Branch(this.world.forkWith(queue), this.monitors.fork(), queue);
  }

  /** @returns Places in `queue` of the events that can come next; none: only time can pass. */
  enabled(): readonly number[] {
    return enabledEvents(this.world, this.queue);
  }

  /** @returns The first of these places whose event fits, or −1. */
  firstEnabled(fits: (event: PendingEvent) => boolean): number {
    return firstEnabled(this.world, this.queue, fits);
  }

  /** Executes the event at this place. */
  take(place: number): void {
    const event = this.queue.events[place] as PendingEvent;
    this.queue.removeAt(place);
    this.world.take(event, this.world.nowUs);
    this.note();
  }

  /** Executes the next timer. @returns It, or null without one. */
  passTime(): PendingEvent | null {
    const timer = passTime(this.world, this.queue);
    this.note();
    return timer;
  }

  inject(fault: Fault): void {
    this.world.inject(fault);
    this.note();
  }

  private note(): void {
    noteSeen(this.world, this.monitors);
    tidy(this.world, this.queue);
  }
}
