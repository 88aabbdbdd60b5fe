/** The properties at work in one run, and what they know together. */
import type { ProcessStates } from '../actor.ts';
import type { Knowledge, Property, PropertyVerdict } from '../property.ts';
import type { SeenObservation } from '../kernel/seenObservation.ts';

/** One property. */
interface Monitor {
  /** Which world may change the ghost in place. */
  readonly owner: object;
  readonly ghost: unknown;
  readonly found: PropertyVerdict['found'];
}

/** What several properties know. */
interface Learnt {
  readonly owner: object;
  readonly known: unknown;
}

/** The properties that watch one kind of observation. All others can ignore it. */
interface Watchers {
  /** Indices of what is known, and of properties. */
  readonly knowledge: readonly number[];
  readonly properties: readonly number[];
  /** Places in `Watched.timed` of those whose deadline may have moved. */
  readonly timed: readonly number[];
}

/** What does not change while a run advances, shared by its forks. */
interface Watched<State> {
  readonly properties: readonly Property<State>[];
  readonly knowledge: readonly Knowledge<unknown, State>[];
  /** Of each property: index of what it knows, −1 if it knows nothing but its ghost. */
  readonly knows: readonly number[];
  /** Indices of the `eventually` ones. */
  readonly timed: readonly number[];
  readonly byKind: ReadonlyMap<string, Watchers>;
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
      properties.map((property) => ({ owner, ghost: property.init(), found: null })),
      watched.knowledge.map((knowledge) => ({ owner, known: knowledge.init() })),
      watched.timed.map(() => Number.POSITIVE_INFINITY),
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

  /**
   * Passes an observation to the properties that watch it.
   *
   * @param event - Number of the event it belongs to.
   */
  note(seen: SeenObservation, states: ProcessStates<State>, owner: object, event: number): void {
    const watchers = this.watched.byKind.get(seen.kind);
    if (watchers === undefined) return;
    if (this.isShared) this.copyLists();
    const { knowledge, properties } = watchers;
    for (let n = 0; n < knowledge.length; n++) this.learn(knowledge[n] as number, seen, states, owner);
    for (let n = 0; n < properties.length; n++)
      this.observe(properties[n] as number, seen, states, owner, event);
    if (watchers.timed.length > 0) this.updateDeadlines(watchers.timed);
  }

  /** What an `eventually` property owed by now and did not get is a breach. */
  checkDeadlines(nowUs: number, event: number): void {
    if (nowUs <= this.deadlineUs) return;
    if (this.isShared) this.copyLists();
    const { properties, timed } = this.watched;
    for (const index of timed) {
      const { owner, ghost, found } = this.monitors[index] as Monitor;
      if (found !== null) continue;
      const deadlineUs = (properties[index] as Property<State>).deadlineUs(ghost);
      if (nowUs <= deadlineUs) continue;
      const finding = { rows: [], values: { deadlineUs } };
      this.monitors[index] = { owner, ghost, found: { finding, event, atUs: deadlineUs } };
      this.breachCount++;
    }
    this.updateDeadlines([...timed.keys()]);
  }

  verdicts(): readonly PropertyVerdict[] {
    return this.watched.properties.map(({ name, mood }, index) => {
      const { found } = this.monitors[index] as Monitor;
      return { name, mood, held: mood === 'sometimes' ? found !== null : found === null, found };
    });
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

  private learn(index: number, seen: SeenObservation, states: ProcessStates<State>, owner: object): void {
    const knowledge = this.watched.knowledge[index] as Knowledge<unknown, State>;
    let learnt = this.learnt[index] as Learnt;
    if (learnt.owner !== owner) {
      learnt = { owner, known: knowledge.copy(learnt.known) };
      this.learnt[index] = learnt;
    }
    knowledge.note(learnt.known, seen, states);
  }

  private observe(
    index: number,
    seen: SeenObservation,
    states: ProcessStates<State>,
    owner: object,
    event: number,
  ): void {
    const monitor = this.monitors[index] as Monitor;
    if (monitor.found !== null) return;
    const property = this.watched.properties[index] as Property<State>;
    const knows = this.watched.knows[index] as number;
    const isOwn = monitor.owner === owner;
    const ghost = isOwn ? monitor.ghost : property.copy(monitor.ghost);
    const finding = property.observe(ghost, seen, states, knows < 0 ? null : this.learnt[knows]?.known);
    const found = finding === null ? null : { finding, event, atUs: seen.atUs };
    if (found !== null && property.mood !== 'sometimes') this.breachCount++;
    if (!isOwn || found !== null) this.monitors[index] = { owner, ghost, found };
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
const known = new WeakMap<object, unknown>();

function watchedBy<State>(properties: readonly Property<State>[]): Watched<State> {
  const last = properties.at(-1) ?? properties;
  const before = known.get(last) as Watched<State> | undefined;
  const isSame =
    before?.properties.length === properties.length &&
    before.properties.every((property, index) => property === properties[index]);
  if (isSame) return before;
  const watched = lookThrough([...properties]);
  known.set(last, watched);
  return watched;
}

function lookThrough<State>(properties: readonly Property<State>[]): Watched<State> {
  const knowledge = [...new Set(properties.flatMap(({ knows }) => (knows === null ? [] : [knows])))];
  const kinds = new Set([...properties, ...knowledge].flatMap(({ watches }) => watches));
  const timed = indicesWhere(properties, ({ mood }) => mood === 'eventually');
  const byKind = new Map<string, Watchers>();
  for (const kind of kinds) {
    const watching = indicesWhere(properties, ({ watches }) => watches.includes(kind));
    byKind.set(kind, {
      knowledge: indicesWhere(knowledge, ({ watches }) => watches.includes(kind)),
      properties: watching,
      timed: indicesWhere(timed, (index) => watching.includes(index)),
    });
  }
  return {
    properties,
    knowledge,
    knows: properties.map(({ knows }) => (knows === null ? -1 : knowledge.indexOf(knows))),
    timed,
    byKind,
  };
}

const indicesWhere = <T>(list: readonly T[], fits: (element: T) => boolean): readonly number[] =>
  [...list.keys()].filter((index) => fits(list[index] as T));
