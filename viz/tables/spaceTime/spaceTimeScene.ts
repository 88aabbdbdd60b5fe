/**
 * One page of a run as lifelines and messages, in pixels: a pure function of the run, of where one looks and how, and of the row whose past and future are
 * lit. Time goes to the right, or down where there is little width.
 */
import type { ProcessId } from '../../../sim/index.ts';
import type { Look } from '../../look/palette.ts';
import { type Columns, kindAt, nodeAt, weightAt } from '../../trace/columns.ts';
import { type Cones, type Relation, relationOfEvent, type RowRange } from '../../trace/cones.ts';
import {
  type ProcessEvents,
  processEventsOf,
  isNarratedMessage,
  mainRowOf,
  type Quiet,
} from '../../trace/processEvents.ts';
import type { Replay } from '../../trace/replay.ts';
import { type Arrow, type ArrowMark, arrowsOn, type Point } from './arrowMarks.ts';
import { bandsOf } from './bandMarks.ts';
import { type Label, labelsFor, type Plot, type Tick, ticksFor } from './labelMarks.ts';
import { type Lane, lanesOf } from './lanes.ts';
import { type Page, pageAround, type Scale, type TimeAxis, timeAxis } from './page.ts';

/** Where one looks, and how. */
export interface ViewOptions {
  /** A row of the page. */
  readonly row: number;
  /** This many process events are on a page. */
  readonly zoom: number;
  readonly scale: Scale;
  readonly quiet: Quiet;
  readonly isVertical: boolean;
  readonly width: number;
  readonly height: number;
}

export interface BandMark {
  readonly server: ProcessId;
  readonly look: Look;
  readonly isHollow: boolean;
  readonly start: Point;
  readonly end: Point;
}

/** `message`: nothing but a message that comes or goes. */
export type EventKind = 'key' | 'detail' | 'message' | 'lost' | 'broken';

export interface EventMark extends Point {
  /** Its place among the process events of the run. */
  readonly eventIndex: number;
  /** The row that stands for it. */
  readonly row: number;
  readonly process: ProcessId;
  readonly kind: EventKind;
  readonly relation: Relation | null;
}

export interface LaneMark extends Lane {
  readonly start: Point;
  readonly end: Point;
}

export interface SpaceTimeScene {
  readonly page: Page;
  readonly isVertical: boolean;
  readonly width: number;
  readonly height: number;
  /** Where time passes: what lies beyond is cut off. */
  readonly plot: Plot;
  readonly lanes: readonly LaneMark[];
  readonly bands: readonly BandMark[];
  readonly arrows: readonly ArrowMark[];
  readonly processEvents: readonly EventMark[];
  readonly labels: readonly Label[];
  readonly ticks: readonly Tick[];
  /** Pings and handshakes of the page that are not shown. */
  readonly folded: number;
  /** A row of each window that is shown and has not come yet. */
  readonly missing: readonly number[];
  readonly axis: TimeAxis;
  /** @returns Where a row of the run lies. */
  readonly pointOf: (row: number) => Point;
}

/** Room for the names of lifelines, for times, and before the first process event; pixels. */
const NAMES_BESIDE = 34;
const NAMES_ABOVE = 30;
const TIMES_BELOW = 16;
const TIMES_BESIDE = 62;
const EDGE = 14;
const TICKS_APART = 96;
const TICKS_APART_DOWN = 40;
/** Half the width of a time such as `123.4567 s`, which stands centred below its event. */
const TICK_REACH = 36;
/** How far a message came that was lost on the way, or at the door; and one that never arrives, with its length in time. */
const LOST_AT_THE_DOOR = 0.84;
const LOST_ON_THE_WAY = 0.6;
const WAITS_AT = 0.42;
const WAITS_LENGTH = 60;

/** The frame of a page: what all its marks are placed in. */
interface Frame {
  readonly replay: Replay;
  readonly processEvents: ProcessEvents;
  readonly page: Page;
  readonly cones: Cones | null;
  readonly axis: TimeAxis;
  /** Along the axis, where the plot begins and ends. */
  readonly from: number;
  readonly to: number;
  readonly place: (along: number, process: ProcessId) => Point;
}

export function spaceTimeScene(replay: Replay, outlook: ViewOptions, cones: Cones | null): SpaceTimeScene {
  const { columns, summary } = replay;
  const { isVertical, width, height, zoom, scale, quiet } = outlook;
  const processEvents = processEventsOf(columns, quiet, summary.cast.clients);
  const page = pageAround(processEvents, outlook.row, zoom);
  const from = isVertical ? NAMES_ABOVE : NAMES_BESIDE;
  const to = isVertical ? height : width;
  const lanes = isVertical
    ? lanesOf(summary.cast, TIMES_BESIDE, width)
    : lanesOf(summary.cast, 0, height - TIMES_BELOW);
  const axis = timeAxis(columns, processEvents, page, scale, { from: from + EDGE, to: to - EDGE });
  const place = (along: number, process: ProcessId): Point => {
    const across = lanes.get(process)?.at ?? 0;
    return isVertical ? { x: across, y: along } : { x: along, y: across };
  };
  const frame: Frame = { replay, processEvents, page, cones, axis, from, to, place };
  const arrows = arrowsOn(replay, processEvents, page, quiet, cones).map((arrow) => arrowMark(frame, arrow));
  const plot = isVertical
    ? { x: 0, y: from, width, height: height - from }
    : { x: from, y: 0, width: width - from, height: height - TIMES_BELOW };
  const ticks = ticksFor(columns, processEvents, page, axis, isVertical ? TICKS_APART_DOWN : TICKS_APART);
  const acrosses = [...lanes.values()].map((lane) => lane.at);
  return {
    page,
    isVertical,
    width,
    height,
    plot,
    lanes: [...lanes.values()].map((lane) => laneMark(frame, lane)),
    bands: bandMarks(frame),
    arrows,
    processEvents: eventMarks(frame),
    labels: labelsFor(arrows, plot, acrosses, isVertical),
    ticks: isVertical ? ticks : ticks.filter(({ at }) => at + TICK_REACH <= width),
    folded: quiet === 'shown' ? 0 : foldedOn(replay, rowsOf(processEvents, page)),
    missing: missingOn(replay, rowsOf(processEvents, page)),
    axis,
    pointOf: (row) => place(axis.ofRow(row), nodeAt(columns, row)),
  };
}

const laneMark = ({ place, from, to }: Frame, lane: Lane): LaneMark => ({
  ...lane,
  start: place(from, lane.process),
  end: place(to, lane.process),
});

function arrowMark({ replay, axis, place }: Frame, arrow: Arrow): ArrowMark {
  const { send, end, from, to, outcome } = arrow;
  const sent = axis.ofRow(send);
  const ended = outcome === 'waits' ? sent + WAITS_LENGTH : axis.ofRow(end);
  const isAtDoor = outcome === 'lost' && kindAt(replay.columns, end) === 'drop';
  const reach =
    outcome === 'arrives'
      ? 1
      : outcome === 'waits'
        ? WAITS_AT
        : isAtDoor
          ? LOST_AT_THE_DOOR
          : LOST_ON_THE_WAY;
  return { ...arrow, start: place(sent, from), tip: place(ended, to), reach };
}

function bandMarks({ replay, processEvents, page, axis, from, to, place }: Frame): readonly BandMark[] {
  const { first, end } = rowsOf(processEvents, page);
  const within = (along: number): number => Math.max(from, Math.min(to, along));
  return bandsOf(replay.summary.overview)
    .filter((band) => band.from < end && band.to > first)
    .map((band) => ({
      server: band.server,
      look: band.look,
      isHollow: band.isHollow,
      start: place(within(axis.ofRow(band.from)), band.server),
      end: place(band.to > replay.lastRow ? to : within(axis.ofRow(band.to)), band.server),
    }));
}

function eventMarks({ replay, processEvents, page, cones, axis, place }: Frame): readonly EventMark[] {
  const { columns, summary } = replay;
  const breach = summary.breach?.row ?? -1;
  return Array.from({ length: page.end - page.first }, (_, index) => {
    const eventIndex = page.first + index;
    const row = mainRowOf(columns, processEvents, eventIndex);
    const process = nodeAt(columns, row);
    const isBroken =
      breach >= (processEvents.firsts[eventIndex] ?? 0) && breach <= (processEvents.lasts[eventIndex] ?? -1);
    return {
      eventIndex,
      row,
      process,
      kind: isBroken ? 'broken' : kindOf(columns, row),
      relation: cones === null ? null : relationOfEvent(cones, columns, processEvents, eventIndex),
      ...place(axis.of(eventIndex), process),
    };
  });
}

function kindOf(columns: Columns, row: number): EventKind {
  if (weightAt(columns, row) === 'key') return 'key';
  const kind = kindAt(columns, row);
  if (kind === 'drop') return 'lost';
  return kind === 'send' || kind === 'deliver' ? 'message' : 'detail';
}

const rowsOf = ({ firsts, lasts }: ProcessEvents, page: Page): RowRange => ({
  first: firsts[page.first] ?? 0,
  end: (lasts[page.end - 1] ?? -1) + 1,
});

function foldedOn({ columns, summary }: Replay, { first, end }: RowRange): number {
  const { clients } = summary.cast;
  let folded = 0;
  for (let i = first; i < end; i++)
    if (kindAt(columns, i) === 'send' && !isNarratedMessage(columns, i, clients)) folded++;
  return folded;
}

function missingOn({ store }: Replay, { first, end }: RowRange): readonly number[] {
  const missing: number[] = [];
  for (let number = store.windowOf(first); number < store.firsts.length; number++) {
    const row = Math.max(first, store.firsts[number] ?? 0);
    if (row >= end) break;
    if (!store.hasWindow(number)) missing.push(row);
  }
  return missing;
}
