/**
 * A run, recorded for the page: all its rows in numbers, and a fork at the beginning of each window, so that any window can be read
 * again, backwards too.
 */
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { AssertionError } from '../../sim/index.ts';
import { type Columns, ColumnsBuilder } from '../trace/columns.ts';
import type { Stop } from '../trace/flights.ts';
import { OccurrencesFound } from '../trace/occurrences.ts';
import type { LeaderFrom } from '../trace/leadership.ts';
import { known } from '../trace/rows.ts';
import { TrailBuilder } from '../trace/trail.ts';
import type { TraceWindow } from '../trace/window.ts';
import { ClientReader } from './clientReader.ts';
import { OverviewReader } from './overviewReader.ts';
import { FlightLog } from './flightLog.ts';
import { type Limits, type Listener, noListener, type Reader } from './reader.ts';
import { RunAtRow } from './runAtRow.ts';
import { HappeningReader } from './happeningReader.ts';

/** This many windows are kept as they were read; others are read again. */
const WINDOWS_KEPT = 64;

interface WindowStart {
  readonly first: number;
  readonly reader: Reader;
}

export class PageRecording {
  /** Lines that alone tell the story. */
  readonly keys: Line[] = [];
  /** Who leads with the votes of a quorum, from which row on: as the model says it. */
  readonly leaders: LeaderFrom[] = [];
  readonly occurrences = new OccurrencesFound();
  readonly overview = new OverviewReader();
  readonly clients = new ClientReader();
  readonly happenings: HappeningReader;
  readonly trail = new TrailBuilder();
  /** At the end. */
  readonly reader: Reader;
  private readonly limits: Limits;
  private readonly starts: WindowStart[] = [];
  private readonly kept = new Map<number, TraceWindow>();
  private readonly builder = new ColumnsBuilder();
  private readonly flights = new FlightLog(this.builder);
  private readonly listener: Listener;
  private readonly runAtRow: RunAtRow;

  /** @param reader - At the beginning of its run. */
  constructor(reader: Reader, limits: Limits) {
    this.reader = reader;
    this.happenings = new HappeningReader(reader.last);
    this.limits = limits;
    this.runAtRow = new RunAtRow(limits.untilUs);
    this.listener = {
      row: (traceRow, line, state) => {
        const row = known(traceRow);
        this.builder.add(traceRow, line?.weight ?? 'silent');
        this.flights.note(row);
        this.occurrences.note(row);
        this.overview.note(row, state);
        this.clients.note(row, state);
        this.happenings.note(row, line, state);
        if (line?.weight === 'key') this.keys.push(line);
      },
      leader: (row, leader) => this.leaders.push({ row, leader }),
      event: (events, digest) => this.trail.note(events, digest),
    };
  }

  /**
   * Executes the next window.
   *
   * @returns False when the run is over.
   */
  advance(): boolean {
    const { reader, starts, kept } = this;
    if (reader.isOver) return false;
    starts.push({ first: reader.run.world.rowCount, reader: reader.fork() });
    const window = reader.readWindow(this.limits, this.listener);
    if (kept.size < WINDOWS_KEPT) kept.set(window.number, window);
    if (reader.isOver) this.flights.close();
    return !reader.isOver;
  }

  get objection(): AssertionError | null {
    return this.reader.objection;
  }

  /** First rows of the windows so far. */
  get firsts(): readonly number[] {
    return this.starts.map(({ first }) => first);
  }

  get stops(): ReadonlyMap<number, Stop> {
    return this.flights.stops;
  }

  columns(): Columns {
    return this.builder.build();
  }

  /** @returns A window, computed again unless it was kept; null: no such window. */
  window(number: number): TraceWindow | null {
    return this.kept.get(number) ?? this.readAgain(number);
  }

  /** @returns A window, computed by executing it again; null: no such window. */
  readAgain(number: number): TraceWindow | null {
    const start = this.starts[number];
    return start === undefined ? null : start.reader.fork().readWindow(this.limits, noListener);
  }

  /** @returns The run after the event of a row: only to be looked at, and only until the next call. Null: there is no such row. */
  runAfter(row: number): ZabRun | null {
    const start = this.starts.findLast(({ first }) => first <= row);
    return start === undefined
      ? null
      : this.runAtRow.after(row, { first: start.first, run: start.reader.run });
  }
}
