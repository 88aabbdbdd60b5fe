/**
 * The properties at work in one run, and what they know together.
 *
 * Tuned: each kind of observation has a linked list of its watchers. Following a link checks no bounds.
 */
import type { ProcessStates, Vocabulary } from '../actor.ts';
import { INPUT, type Knowledge, type Party, type Property, type PropertyVerdict } from '../property.ts';
import type { SeenObservation } from '../kernel/seenObservation.ts';
import { mapped } from '../data/mapped.ts';
import type { World } from '../world.ts';

/** One property. */
interface Monitor {
  /** Which world may change the ghost in place. */
  readonly owner: object;
  readonly ghost: unknown;
  readonly found: PropertyVerdict['found'];
  /** Changed in place, as the ghost is. */
  cases: number;
}

/** What several properties know. */
interface Learnt {
  readonly owner: object;
  readonly known: unknown;
}

/** A list of those that watch one kind of observation. */
interface Watcher<Who> {
  readonly who: Who;
  /** In `Watched.properties` or `Watched.knowledge`. */
  readonly index: number;
  /** Index of what a property knows, −1 if it knows nothing but its ghost. */
  readonly knows: number;
  readonly alsoKnows: number;
  /** Whether each observation is a case. */
  readonly countsAll: boolean;
  readonly next: Watcher<Who> | null;
}

/** Who watches one kind of observation. All others can ignore it. */
interface Watchers<State> {
  readonly knowledge: Watcher<Knowledge<unknown, State>> | null;
  readonly properties: Watcher<Property<State>> | null;
  /** Places in `Watched.timed` of those whose deadline may have moved. */
  readonly timed: readonly number[];
}

/** What does not change while a run advances, shared by its forks. */
interface Watched<State> {
  readonly properties: readonly Property<State>[];
  readonly knowledge: readonly Knowledge<unknown, State>[];
  /** Indices of the `eventually` ones. */
  readonly timed: readonly number[];
  readonly byKind: ReadonlyMap<string, Watchers<State>>;
  /** The channels, timers and ports that are watched. */
  readonly inputs: readonly { readonly name: string; readonly kind: string }[];
}

export class Monitors<State> {
  private readonly watched: Watched<State>;
  private monitors: Monitor[];
  private learnt: Learnt[];
  /** Of the `eventually` properties, in the order of `Watched.timed`. */
  private deadlinesUs: number[];
  /** Whether a fork has the same three lists: they are copied before the next change. */
  private isShared = false;
  /** The earliest deadline of an `eventually` property. */
  deadlineUs = Number.POSITIVE_INFINITY;
  /** How many properties that must hold are broken. */
  breachCount = 0;

  private constructor(watched: Watched<State>, monitors: Monitor[], learnt: Learnt[], deadlinesUs: number[]) {
    this.watched = watched;
    this.monitors = monitors;
    this.learnt = learnt;
    this.deadlinesUs = deadlinesUs;
  }

  static begin<State>(properties: readonly Property<State>[], owner: object): Monitors<State> {
    const watched = watchedBy(properties);
    const begun = new Monitors<State>(
      watched,
      mapped(properties, (property) => ({ owner, ghost: property.init(), found: null, cases: 0 })),
      mapped(watched.knowledge, (knowledge) => ({ owner, known: knowledge.init() })),
      mapped(watched.timed, () => Number.POSITIVE_INFINITY),
    );
    begun.updateDeadlines([...watched.timed.keys()]); // Something may be owed before anything is observed.
    return begun;
  }

  fork(): Monitors<State> {
    const fork = new Monitors(this.watched, this.monitors, this.learnt, this.deadlinesUs);
    this.isShared = true;
    fork.isShared = true;
    fork.deadlineUs = this.deadlineUs;
    fork.breachCount = this.breachCount;
    return fork;
  }

  /** @param properties - Some of its own. @returns A fork that has only these, with all that they have seen. */
  forkWith(properties: readonly Property<State>[]): Monitors<State> {
    const [own, watched] = [this.watched, watchedBy(properties)];
    const fork = new Monitors(
      watched,
      mapped(properties, (property) => this.monitors[own.properties.indexOf(property)] as Monitor),
      mapped(watched.knowledge, (knowledge) => this.learnt[own.knowledge.indexOf(knowledge)] as Learnt),
      mapped(watched.timed, () => Number.POSITIVE_INFINITY),
    );
    const isBroken = ({ found }: Monitor, index: number): boolean =>
      found !== null && properties[index]?.mood !== 'sometimes';
    fork.breachCount = fork.monitors.filter(isBroken).length;
    fork.updateDeadlines([...watched.timed.keys()]);
    return fork;
  }

  /**
   * Passes an observation to the properties that watch it.
   *
   * @param event - Number of the event it belongs to.
   */
  note(seen: SeenObservation, states: ProcessStates<State>, owner: object, event: number): void {
    const watchers = this.watched.byKind.get(seen.kind);
    if (watchers === undefined) return;
    if (this.isShared) this.copyLists();
    for (let one = watchers.knowledge; one !== null; one = one.next) {
      const learnt = this.learnt[one.index] as Learnt;
      one.who.note(learnt.owner === owner ? learnt.known : this.ownKnown(one, owner), seen, states, event);
    }
    for (let one = watchers.properties; one !== null; one = one.next) {
      let monitor = this.monitors[one.index] as Monitor;
      if (monitor.found !== null) continue;
      if (monitor.owner !== owner) monitor = this.ownMonitor(one, owner);
      const { ghost } = monitor;
      const known = one.knows < 0 ? null : (this.learnt[one.knows] as Learnt).known;
      const also = one.alsoKnows < 0 ? null : (this.learnt[one.alsoKnows] as Learnt).known;
      const finding = one.who.observe(ghost, seen, states, known, also);
      if (finding !== null || one.countsAll) monitor.cases++;
      if (finding === null || finding.isHeld === true) continue;
      this.monitors[one.index] = { ...monitor, found: { finding, event, atUs: finding.atUs ?? seen.atUs } };
      if (one.who.mood !== 'sometimes') this.breachCount++;
    }
    if (watchers.timed.length > 0) this.updateDeadlines(watchers.timed);
  }

  /** Passes the last event of a world to the properties that watch its channel, its timer, its disk operation or the port that it has reached. @internal */
  noteInput<V extends Vocabulary>(world: World<State, V>): void {
    const { inputs } = this.watched;
    if (inputs.length === 0) return;
    const { input } = world.setting;
    let own: string;
    if (input.kind === 'post') own = input.channel;
    else if (input.kind === 'timer') own = input.timer;
    else if (input.kind === 'connected') own = input.port;
    else if (input.kind === 'disk') own = input.operation;
    else return;
    for (let index = 0; index < inputs.length; index++) {
      const { name, kind } = inputs[index] as (typeof inputs)[number];
      if (name !== own || input.process < 0) continue;
      const row = world.seen[0]?.row ?? world.currentRow;
      const seen = { kind, process: input.process, atUs: world.nowUs, row, data: null };
      this.note(seen, world, world.token, world.eventCount);
    }
  }

  /** What an `eventually` property owed by now and did not get is a breach. */
  checkDeadlines(nowUs: number, event: number): void {
    if (nowUs <= this.deadlineUs) return;
    if (this.isShared) this.copyLists();
    const { properties, timed } = this.watched;
    for (const index of timed) {
      const { owner, ghost, found, cases } = this.monitors[index] as Monitor;
      if (found !== null) continue;
      const deadlineUs = (properties[index] as Property<State>).deadlineUs(ghost);
      if (nowUs <= deadlineUs) continue;
      const finding = properties[index]?.overdue?.(ghost) ?? { rows: [], values: { deadlineUs } };
      this.monitors[index] = { owner, ghost, found: { finding, event, atUs: deadlineUs }, cases: cases + 1 };
      this.breachCount++;
    }
    this.updateDeadlines([...timed.keys()]);
  }

  forget(before: number, gone: readonly Party[]): void {
    const { properties, knowledge } = this.watched;
    for (const [index, { ghost }] of this.monitors.entries())
      properties[index]?.forget?.(ghost, before, gone);
    for (const [index, { known }] of this.learnt.entries()) knowledge[index]?.forget?.(known, before, gone);
  }

  knownOf<Known>(knowledge: Knowledge<Known, State>): Readonly<Known> | undefined {
    return this.learnt[this.watched.knowledge.indexOf(knowledge)]?.known as Known | undefined;
  }

  verdicts(): readonly PropertyVerdict[] {
    return this.watched.properties.map((property, index) => {
      const { name, mood } = property;
      const { ghost, found, cases: exercised } = this.monitors[index] as Monitor;
      const held = mood === 'sometimes' ? found !== null : found === null;
      const undecided = held ? this.whyUndecided(property, ghost, exercised) : undefined;
      return undecided === undefined
        ? { name, mood, held, exercised, found }
        : { name, mood, held, exercised, found, undecided };
    });
  }

  private whyUndecided(
    property: Property<State>,
    ghost: unknown,
    cases: number,
  ): PropertyVerdict['undecided'] {
    if (property.isOff === undefined) return undefined;
    if (property.deadlineUs(ghost) < Number.POSITIVE_INFINITY) return 'waiting';
    // A property that has had no case, and waits for none, has nothing that a fault could excuse.
    if (cases === 0) return undefined;
    const { knows, alsoKnows } = property;
    const isOff = property.isOff(ghost, knows && this.knownOf(knows), alsoKnows && this.knownOf(alsoKnows));
    return isOff ? 'excused' : undefined;
  }

  /** Adds to `totals`, by index of property, the cases that were judged since this was forked from `before`. */
  addCasesSince(before: Monitors<State>, totals: number[]): void {
    if (this.knowsTheSame(before)) return;
    for (let index = 0; index < this.monitors.length; index++) {
      const cases = (this.monitors[index] as Monitor).cases - (before.monitors[index] as Monitor).cases;
      totals[index] = (totals[index] ?? 0) + cases;
    }
  }

  /** @returns What a property knows by itself; undefined where none has this name. */
  ghostOf(name: string): unknown {
    return this.monitors[this.watched.properties.findIndex((property) => property.name === name)]?.ghost;
  }

  /** How many ghosts there are: one of each property, then those that several share. */
  get partCount(): number {
    return this.monitors.length + this.learnt.length;
  }

  /** @returns The state of a property, or of shared knowledge. A fork that has changed it returns another object. */
  knownAt(index: number): unknown {
    const { monitors, learnt } = this;
    return index < monitors.length ? monitors[index]?.ghost : learnt[index - monitors.length]?.known;
  }

  /** @returns Whether one is a fork of the other, and neither has seen anything since. */
  knowsTheSame(other: Monitors<State>): boolean {
    return this.monitors === other.monitors;
  }

  private copyLists(): void {
    this.monitors = this.monitors.slice();
    this.learnt = this.learnt.slice();
    this.deadlinesUs = this.deadlinesUs.slice();
    this.isShared = false;
  }

  private ownKnown({ who, index }: Watcher<Knowledge<unknown, State>>, owner: object): unknown {
    const known = who.copy((this.learnt[index] as Learnt).known);
    this.learnt[index] = { owner, known };
    return known;
  }

  private ownMonitor({ who, index }: Watcher<Property<State>>, owner: object): Monitor {
    const { ghost, cases } = this.monitors[index] as Monitor;
    const monitor = { owner, ghost: who.copy(ghost), found: null, cases };
    this.monitors[index] = monitor;
    return monitor;
  }

  private updateDeadlines(places: readonly number[]): void {
    const { deadlinesUs, watched } = this;
    for (let n = 0; n < places.length; n++) {
      const place = places[n] as number;
      const index = watched.timed[place] as number;
      const { ghost, found } = this.monitors[index] as Monitor;
      const property = watched.properties[index] as Property<State>;
      deadlinesUs[place] = found === null ? property.deadlineUs(ghost) : Number.POSITIVE_INFINITY;
    }
    let earliestUs = Number.POSITIVE_INFINITY;
    for (let n = 0; n < deadlinesUs.length; n++) earliestUs = Math.min(earliestUs, deadlinesUs[n] as number);
    this.deadlineUs = earliestUs;
  }
}

/** By the last property of a list. Thousands of runs have equal lists, and working one out takes a fifth of a short run. */
const workedOut = new WeakMap<object, unknown>();

function watchedBy<State>(properties: readonly Property<State>[]): Watched<State> {
  const last = properties.at(-1) ?? properties;
  const before = workedOut.get(last) as Watched<State> | undefined;
  const isSame =
    before?.properties.length === properties.length &&
    before.properties.every((property, index) => property === properties[index]);
  if (isSame) return before;
  const watched = lookThrough([...properties]);
  workedOut.set(last, watched);
  return watched;
}

function lookThrough<State>(properties: readonly Property<State>[]): Watched<State> {
  const knowledge = [
    ...new Set(properties.flatMap(({ knows, alsoKnows }) => [knows ?? [], alsoKnows ?? []].flat())),
  ];
  const kinds = new Set([...properties, ...knowledge].flatMap(({ watches }) => watches));
  const timed = indicesWhere(properties, ({ mood }) => mood === 'eventually');
  const byKind = new Map<string, Watchers<State>>();
  for (const kind of kinds)
    byKind.set(kind, {
      knowledge: watchersOf(kind, knowledge),
      properties: watchersOf(kind, properties, knowledge),
      timed: indicesWhere(timed, (index) => properties[index]?.watches.includes(kind) === true),
    });
  // As the key of an object, a name is compared by its address.
  const inputs = Object.entries(
    Object.fromEntries(
      [...kinds].filter((kind) => kind.startsWith(INPUT)).map((kind) => [kind.slice(INPUT.length), kind]),
    ),
  ).map(([name, kind]) => ({ name, kind }));
  return { properties, knowledge, timed, byKind, inputs };
}

const watchersOf = <
  Who extends {
    readonly watches: readonly string[];
    readonly knows?: unknown;
    readonly alsoKnows?: unknown;
    readonly countsCases?: boolean;
    readonly mood?: string;
  },
>(
  kind: string,
  all: readonly Who[],
  knowledge: readonly unknown[] = [],
): Watcher<Who> | null =>
  all.reduceRight<Watcher<Who> | null>(
    (next, who, index) =>
      who.watches.includes(kind)
        ? {
            who,
            index,
            knows: knowledge.indexOf(who.knows),
            alsoKnows: knowledge.indexOf(who.alsoKnows),
            countsAll: who.countsCases !== true && who.mood !== 'sometimes',
            next,
          }
        : next,
    null,
  );

const indicesWhere = <T>(list: readonly T[], fits: (element: T) => boolean): readonly number[] =>
  [...list.keys()].filter((index) => fits(list[index] as T));
