/**
 * Positions in the picture. Servers on an ellipse in the order of their ids, the first on top, clockwise, each with a plate for its data. Clients in a
 * row below, and their znodes below them. The layout fills the room that it is given, so that texts keep their size on each screen.
 */
import type { Layers } from '../state/lab.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Cast } from '../trace/clusterState.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle as SVG wants it. */
export type Frame = Point & Size;

export interface Seat extends Point {
  readonly id: ProcessId;
  /** Its place on the ring, in radians. */
  readonly angle: number;
  readonly radius: number;
  readonly isClient: boolean;
}

export type Seats = ReadonlyMap<ProcessId, Seat>;

/** `votes` also has the buttons of the chosen server. */
export type PlateRow = 'votes' | 'facts' | 'promise' | 'members' | 'starts' | 'log';

export interface Layout {
  readonly seats: Seats;
  readonly frame: Frame;
  /** Half axes of the ring, whose centre is (0, 0). */
  readonly orbit: Size;
  /** Plates are left and right of the ring if there is room, else above and below the servers. */
  readonly plate: Size & {
    readonly isBeside: boolean;
    readonly rows: readonly PlateRow[];
  };
  /** The width for each client, and the height at which znodes are. */
  readonly clientWidth: number;
  readonly znodesY: number;
}

export const CENTRE: Point = { x: 0, y: 0 };
/** No text of the picture is smaller, in its own units. */
export const TEXT_SIZE = 18;
export const rowHeights: Readonly<Record<PlateRow, number>> = {
  votes: 48,
  facts: 32,
  promise: 32,
  members: 32,
  starts: 30,
  log: 34,
};
/** From the edge of a server to its plate: room for its rings. */
const PLATE_GAP = 15;
const CLIENT_RADIUS = 18;

const BESIDE_FROM = 840;
/** More servers leave no room for plates. */
const PLATES_MAX = 9;
const NARROW_LOGS_MAX = 7;
const EDGE = 4;
const CLIENT_ABOVE = 46;
const CLIENT_BELOW = 56;
const ZNODES = 62;
/** From the middle of a client to the far edge of its padlock. */
const PADLOCK_REACH = 60;

type Drawn = Pick<Cast, 'servers' | 'clients' | 'quorum'>;

/** @param room - In units of the picture. If it is too low, the frame is higher. */
export function layoutOf(cast: Drawn, layers: Layers, room: Size): Layout {
  const radii = room.width >= BESIDE_FROM ? [40, 35] : [36, 33];
  const layouts = radii.map((radius) => layoutWith(radius, cast, layers, room));
  return (
    layouts.find(({ frame }) => frame.height <= room.height + 0.01) ?? layoutWith(30, cast, layers, room)
  );
}

function layoutWith(largest: number, cast: Drawn, layers: Layers, room: Size): Layout {
  const count = cast.servers.length;
  const plate = plateOf(cast, layers, room);
  const radius = count <= 5 ? largest : Math.max(22, Math.min(largest, 230 / count));
  const angles = cast.servers.map(
    (_, index) => (index / count) * 2 * Math.PI - (count === 2 ? Math.PI : Math.PI / 2),
  );
  const [top, bottom] = [Math.min, Math.max].map((end) => end(...angles.map(Math.sin))) as [number, number];
  const outside = radius + PLATE_GAP + EDGE + (plate.isBeside ? 0 : plate.height);
  const above = Math.max(outside, plate.isBeside ? plate.height : 0);
  const under = count < 3 && !plate.isBeside ? 2.5 * radius : above;
  const clients = layers.has('clients') ? cast.clients : [];
  const hasZnodes = layers.has('locks') || layers.has('watches');
  const below = clients.length === 0 ? 0 : CLIENT_ABOVE + CLIENT_BELOW + (hasZnodes ? ZNODES : 0);
  const aside = plate.isBeside ? radius + PLATE_GAP + plate.width : Math.max(radius + 30, plate.width / 2);
  const widest = room.width / 2 - aside - EDGE;
  // Plates of three rows, or of more than seven servers, would reach those of their neighbours.
  const inPlates =
    count > 7 ? count / 3.9 : plate.rows.length > 2 ? count / (plate.rows.length > 3 ? 5 : 5.5) : 0;
  const forPlates = plate.isBeside ? inPlates * plate.height : 0;
  const least = Math.max(forPlates, count <= 3 ? 2.3 * radius : 0.58 * count * radius);
  const free = (room.height - above - under - below) / Math.max(1, bottom - top);
  const height = count < 3 ? 0 : Math.max(least, Math.min(free, 1.15 * widest, 80 * count));
  const orbit = { width: count === 1 ? 0 : Math.min(widest, Math.max(200, 1.55 * height)), height };
  const servers = cast.servers.map(({ id }, index): Seat => {
    const angle = angles[index] ?? 0;
    return { id, angle, radius, isClient: false, ...onOrbit(orbit, angle) };
  });
  const y = bottom * height + under + CLIENT_ABOVE;
  const forPadlocks = layers.has('locks')
    ? (room.width - 2 * PADLOCK_REACH) / Math.max(1, clients.length - 1)
    : 220;
  const clientWidth = Math.min(220, forPadlocks, room.width / Math.max(1, clients.length));
  const row = clients.map((id, index): Seat => {
    const x = clientWidth * (index - (clients.length - 1) / 2);
    return { id, angle: Math.PI / 2, radius: CLIENT_RADIUS, x, y, isClient: true };
  });
  const used = above + (bottom - top) * height + under + below;
  const spare = Math.max(0, room.height - used);
  return {
    seats: new Map([...servers, ...row].map((seat) => [seat.id, seat])),
    frame: {
      x: -room.width / 2,
      y: top * height - above - spare / 2,
      width: room.width,
      height: used + spare,
    },
    orbit,
    plate,
    clientWidth,
    znodesY: y + CLIENT_BELOW + ZNODES - 20,
  };
}

function plateOf({ servers, quorum }: Drawn, layers: Layers, room: Size): Layout['plate'] {
  const hasFacts = layers.has('epochs') || layers.has('rounds') || quorum.kind === 'hierarchical';
  const isBeside = room.width >= BESIDE_FROM;
  const wanted = {
    facts: hasFacts,
    promise: layers.has('promises'),
    members: layers.has('members'),
    starts: layers.has('starts'),
    // Four rows above and below the ring would flatten it, and the logs are shown beside the picture anyway.
    log: layers.has('logs') && (isBeside || !hasFacts || !(layers.has('members') || layers.has('promises'))),
    votes: layers.has('votes') || layers.has('actions'),
  };
  const rows = (['facts', 'promise', 'members', 'starts', 'log', 'votes'] as const).filter(
    (row) => wanted[row] && servers.length <= (row === 'log' && !isBeside ? NARROW_LOGS_MAX : PLATES_MAX),
  );
  const share = servers.length <= 3 ? 0.44 : servers.length <= 5 ? 0.37 : 0.27;
  const width = isBeside ? (hasFacts || wanted.members ? 205 : 165) : share * room.width;
  return {
    isBeside,
    rows,
    width: rows.length === 0 ? 0 : width,
    height: rows.reduce((sum, row) => sum + rowHeights[row], 0),
  };
}

export const onOrbit = ({ width, height }: Size, angle: number): Point => ({
  x: width * Math.cos(angle),
  y: height * Math.sin(angle),
});

export interface PlateFrame extends Frame {
  readonly align: 'start' | 'middle' | 'end';
  /** Its rows are counted from the server, so upwards here. */
  readonly isAbove: boolean;
}

/** @returns Where the plate of a server is: outside the ring, where no link and no message is. */
export function plateFrame(
  { x, y, radius, angle }: Seat,
  { plate, frame }: Pick<Layout, 'plate' | 'frame'>,
): PlateFrame {
  const { width, height, isBeside } = plate;
  const away = radius + PLATE_GAP;
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  if (isBeside) {
    const isLeft = cos < -0.01;
    // At the top and the bottom, links leave sideways.
    const shift = Math.abs(cos) < 0.3 ? 0.4 * height * Math.sign(sin) : 0;
    const left = isLeft ? x - away - width - EDGE : x + away + EDGE;
    return {
      x: left,
      y: y - height / 2 + shift,
      width,
      height,
      align: isLeft ? 'end' : 'start',
      isAbove: false,
    };
  }
  const isAbove = sin < 0.2;
  const left = Math.max(
    frame.x + EDGE,
    Math.min(x + 30 * cos - width / 2, frame.x + frame.width - EDGE - width),
  );
  return { x: left, y: isAbove ? y - away - height : y + away, width, height, align: 'middle', isAbove };
}

/** @returns The point `distance` away in that direction. */
export const towards = ({ x, y }: Point, angle: number, distance: number): Point => ({
  x: x + distance * Math.cos(angle),
  y: y + distance * Math.sin(angle),
});

export const directionFrom = (from: Point, to: Point): number => Math.atan2(to.y - from.y, to.x - from.x);
export const distanceBetween = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);

/** @returns The seat of a server or client of the cast. */
export function seatIn(seats: Seats, id: ProcessId): Seat {
  const seat = seats.get(id);
  if (seat === undefined) throw new RangeError(`process ${id} has no seat`);
  return seat;
}

/** @returns About how wide a text is; fonts differ between machines. */
export const widthOf = (text: string): number =>
  Array.from(text).reduce(
    (sum, sign) => sum + (sign > '\u2e80' ? 18 : /[ .,:/ijlrtf]/.test(sign) ? 7 : 11.4),
    0,
  );
