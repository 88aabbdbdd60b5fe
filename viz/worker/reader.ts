/**
 * Reads a run while it advances, one window of its trace after the other: the lines, the facts of the servers, the visible state. It forks with its run, so
 * any window can be read again.
 */
import { electedLeader } from '../../model/index.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import {
  beginNarration,
  copyNarration,
  narrate,
  type Narration,
} from '../../scenarios/run/narration/narrate.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { SERVICE_WATCHES } from '../../scenarios/run/outages/serviceWatches.ts';
import { AssertionError, isOutside, type ProcessId, Trace, type TraceRow } from '../../sim/index.ts';
import { afterRow, withFacts } from '../trace/afterRow.ts';
import { type Cast, type ClusterState, stateBefore } from '../trace/clusterState.ts';
import type { FactsFrom } from '../trace/serverView.ts';
import { rowAt } from '../trace/rows.ts';
import { noLines, type LastLines, linesAfter, type TraceWindow } from '../trace/window.ts';
import { FactReader } from './factReader.ts';

/** A window ends with the event in which it comes to this many rows. */
export const WINDOW_ROWS = 2_048;

/** Where a run ends for those who look at it. */
export interface Limits {
  readonly untilUs: number;
  /** A run that has not ended after this many events is ended. */
  readonly eventsMax: number;
  /** The expectations of a story are about the run as it was written, not about a changed one. */
  readonly ignoresExpectations: boolean;
  /** Gives a row of the relay to its client; absent if the run has no relay. */
  readonly attributed?: ((row: TraceRow) => TraceRow) | undefined;
}

/** Hears of all that is read. */
export interface Listener {
  row(row: TraceRow, line: Line | null, state: ClusterState): void;
  /** From this row on this server leads with the votes of a quorum; null: no server does. */
  leader(row: number, leader: ProcessId | null): void;
  /** This many events have happened; the digest of all of them. */
  event(events: number, digest: () => string): void;
}

export const noListener: Listener = {
  row: () => undefined,
  leader: () => undefined,
  event: () => undefined,
};

const CHANGES_SERVICE = new Set(SERVICE_WATCHES);
const NO_FACTS: readonly FactsFrom[] = [];

export class Reader {
  readonly run: ZabRun;
  private readonly narration: Narration;
  private readonly facts: FactReader;
  private state: ClusterState;
  private lastLines: LastLines;
  private leader: ProcessId | null;
  private windowNumber: number;
  /** What ended the run before its time. */
  objection: AssertionError | null = null;
  isOver = false;

  private constructor(
    run: ZabRun,
    narration: Narration,
    facts: FactReader,
    at: { state: ClusterState; lastLines: LastLines; leader: ProcessId | null; windowNumber: number },
  ) {
    this.run = run;
    this.narration = narration;
    this.facts = facts;
    this.state = at.state;
    this.lastLines = at.lastLines;
    this.leader = at.leader;
    this.windowNumber = at.windowNumber;
  }

  /** @param run - At time 0. */
  static of(scenario: ResolvedScenario, run: ZabRun, cast: Cast): Reader {
    const facts = new FactReader();
    let state = stateBefore(cast);
    for (const { id } of cast.servers) {
      const known = facts.read(run, id, 0);
      if (known !== null) state = withFacts(state, id, known.facts, 0);
    }
    const at = { state, lastLines: noLines, leader: null, windowNumber: 0 };
    return new Reader(run, beginNarration(scenario), facts, at);
  }

  /** After the last row that was read. */
  get last(): ClusterState {
    return this.state;
  }

  fork(): Reader {
    const { run, narration, facts, state, lastLines, leader, windowNumber } = this;
    const at = { state, lastLines, leader, windowNumber };
    return new Reader(run.fork(), copyNarration(narration), facts.fork(), at);
  }

  readWindow(limits: Limits, listener: Listener): TraceWindow {
    const { run, state: before, lastLines: linesBefore, windowNumber: number } = this;
    const { world } = run;
    const first = world.rowCount;
    const trace = new Trace(first);
    world.trace = trace;
    const window = { data: [] as unknown[], lines: [] as (Line | null)[], facts: [] as FactsFrom[] };
    let from = first;
    const readOn = (): void => {
      this.readRows(trace, from, window, limits, listener);
      from = first + trace.length;
    };
    try {
      while (trace.length < WINDOW_ROWS && this.step(limits)) {
        readOn();
        listener.event(world.eventCount, () => world.digest());
      }
      if (this.isOver) readOn(); // What the story expected at its end.
    } catch (error) {
      if (!(error instanceof AssertionError)) throw error;
      this.objection = error;
      this.isOver = true;
      readOn();
    }
    world.trace = null;
    this.windowNumber++;
    return { number, first, end: from, before, linesBefore, ...window };
  }

  private step({ untilUs, eventsMax }: Limits): boolean {
    const { run } = this;
    if (run.world.eventCount < eventsMax) {
      if (run.step(untilUs)) return true;
      run.advance(untilUs);
    }
    this.isOver = true;
    return false;
  }

  private readRows(
    trace: Trace,
    from: number,
    window: { data: unknown[]; lines: (Line | null)[]; facts: FactsFrom[] },
    { ignoresExpectations, attributed }: Limits,
    listener: Listener,
  ): void {
    const end = trace.firstRow + trace.length;
    if (from >= end) return;
    const rows: TraceRow[] = [];
    for (let i = from; i < end; i++) rows.push(rowAt(trace, i));
    const facts = this.factsOf(rows);
    if (facts.length > 0) window.facts.push(...facts);
    for (const original of rows) {
      const row = attributed?.(original) ?? original;
      const narrated = narrate(this.narration, original);
      const own =
        narrated === null || row.node === original.node ? narrated : { ...narrated, node: row.node };
      const line = ignoresExpectations && row.kind === 'expect' ? null : own;
      const after = afterRow(this.state, row);
      this.state = facts.length === 0 ? after : withFactsOf(after, facts, row.i);
      this.lastLines = linesAfter(this.lastLines, line);
      window.data.push(row.data);
      window.lines.push(line);
      listener.row(row, line, this.state);
    }
    this.readLeader(listener);
  }

  /** What an event has changed is shown at the first thing that its process observes, or at the last transaction that it applies or cuts. */
  private factsOf(rows: readonly TraceRow[]): readonly FactsFrom[] {
    const nodes: ProcessId[] = [];
    let changes: readonly FactsFrom[] = NO_FACTS;
    // An event is of one process, and at most of a few. But a fault or another server can cost a leader its quorum.
    const isRoutine = !rows.some(({ kind }) => CHANGES_SERVICE.has(kind));
    const affected: Pick<TraceRow, 'i' | 'node'>[] = rows.filter((row) => !isOutside(row));
    for (const { id, state } of isRoutine ? [] : this.state.servers)
      if (state === 'LEADING') affected.push({ i: rows.at(-1)?.i ?? 0, node: id });
    for (const { i, node } of affected) {
      if (nodes.includes(node)) continue;
      nodes.push(node);
      const change = this.facts.read(this.run, node, this.rowThatShows(node) ?? i, isRoutine);
      if (change !== null) changes = [...changes, change];
    }
    return changes.length < 2 ? changes : changes.toSorted((a, b) => a.row - b.row);
  }

  private rowThatShows(node: ProcessId): number | undefined {
    const { seen } = this.run.world;
    if (seen.length === 0) return undefined;
    const observed = seen.filter(({ process }) => process === node);
    const applied = observed.findLast(({ kind }) => kind === 'applied' || kind === 'truncated');
    return (applied ?? observed[0])?.row;
  }

  private readLeader(listener: Listener): void {
    const { seen } = this.run.world;
    const decisive = seen.find(({ kind }) => kind === 'stateChanged') ?? seen.at(-1);
    if (decisive === undefined) return; // A leader cannot change without an observation.
    const elected = electedLeader(this.run.world.states());
    if (elected === this.leader) return;
    this.leader = elected;
    listener.leader(decisive.row, elected);
  }
}

const withFactsOf = (state: ClusterState, facts: readonly FactsFrom[], i: number): ClusterState =>
  facts.reduce(
    (before, { row, server, facts: known }) => (row === i ? withFacts(before, server, known, i) : before),
    state,
  );
