/** A line that is dragged across the ring, with a mouse or a finger, cuts the network. */
import type { ProcessId } from '../../sim/index.ts';
import { xy } from './lane.ts';
import { distanceBetween, type Point, type Seats } from './ring.ts';

/** A shorter drag is a click that has slipped. */
const LENGTH_MIN = 70;

/** @returns The servers left of the straight line through two points; none unless it has servers on both sides. */
export function sideOfLine(start: Point, end: Point, seats: Seats): readonly ProcessId[] {
  const servers = [...seats.values()].filter(({ isClient }) => !isClient);
  const left = servers.filter(
    ({ x, y }) => (end.x - start.x) * (y - start.y) < (end.y - start.y) * (x - start.x),
  );
  return distanceBetween(start, end) < LENGTH_MIN || left.length === servers.length
    ? []
    : left.map(({ id }) => id);
}

interface Listener {
  /** Null: this picture cannot be cut. */
  readonly seats: () => Seats | null;
  readonly cut: (side: readonly ProcessId[]) => void;
}

/** @returns A function that stops listening. */
export function listenToCuts(svg: SVGSVGElement, { seats, cut }: Listener): () => void {
  const line = svg.ownerDocument.createElementNS('http://www.w3.org/2000/svg', 'path');
  line.setAttribute('class', 'wall dragged');
  let start: Point | null = null;
  const pointOf = ({ clientX, clientY }: PointerEvent | Touch): Point =>
    new DOMPoint(clientX, clientY).matrixTransform(svg.getScreenCTM()?.inverse());
  const stopper = new AbortController();
  const on = (
    type: 'pointerdown' | 'pointermove' | 'pointerup' | 'pointercancel',
    listener: (event: PointerEvent) => void,
  ) => svg.addEventListener(type, listener, { signal: stopper.signal });
  const end = (): void => {
    start = null;
    line.remove();
  };
  on('pointerdown', (event) => {
    end();
    if (event.isPrimary && event.button === 0 && seats() !== null) start = pointOf(event);
  });
  on('pointermove', (event) => {
    const now = pointOf(event);
    if (start === null || event.buttons === 0 || distanceBetween(start, now) < LENGTH_MIN / 4) return;
    svg.setPointerCapture(event.pointerId);
    line.setAttribute('d', `M${xy(start)}L${xy(now)}`);
    svg.append(line);
  });
  // Chromium takes a quick cut for a fling, and ignores the next tap, unless the page has used all of its moves.
  svg.addEventListener(
    'touchmove',
    (event) => {
      const [finger, second] = event.touches;
      if (start === null || finger === undefined || second !== undefined || !event.cancelable) return;
      const { x, y } = pointOf(finger);
      const isUpright = Math.abs(y - start.y) > Math.abs(x - start.x);
      if (!isUpright || !getComputedStyle(svg).touchAction.includes('pan-y')) event.preventDefault();
    },
    { signal: stopper.signal, passive: false },
  );
  on('pointerup', (event) => {
    const side = start === null ? [] : sideOfLine(start, pointOf(event), seats() ?? new Map());
    end();
    if (side.length > 0) cut(side);
  });
  on('pointercancel', end);
  return () => stopper.abort();
}
