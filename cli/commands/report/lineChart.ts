/** One line over a plane, such as the speed of a campaign over time. */
import { element, label, ticks } from '../../output/svg.ts';

export interface LineChart {
  /** Sorted by x; at least one. */
  readonly points: readonly { readonly x: number; readonly y: number }[];
  readonly title: string;
  readonly xText: (x: number) => string;
  readonly yText: (y: number) => string;
}

const SIZE = { width: 900, height: 260 } as const;
const PLANE = { left: 70, right: 880, top: 15, bottom: 225 } as const;

export function lineChart({ points, title, xText, yText }: LineChart): string {
  const xMax = Math.max(1, ...points.map(({ x }) => x));
  const yMax = Math.max(1, ...points.map(({ y }) => y));
  const xOf = (x: number): number => PLANE.left + (x * (PLANE.right - PLANE.left)) / xMax;
  const yOf = (y: number): number => PLANE.bottom - (y * (PLANE.bottom - PLANE.top)) / yMax;
  const line = points.map(
    ({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${xOf(x).toFixed(1)} ${yOf(y).toFixed(1)}`,
  );
  const marks = [
    ...ticks(yMax, 4).map(
      (y) =>
        element('line', { class: 'grid', x1: PLANE.left, x2: PLANE.right, y1: yOf(y), y2: yOf(y) }) +
        label(yText(y), PLANE.left - 8, yOf(y) + 4, 'end'),
    ),
    ...ticks(xMax, 6).map((x) => label(xText(x), xOf(x), PLANE.bottom + 20, 'middle')),
  ];
  const inside = [...marks, element('path', { class: 'a', d: line.join('') })].join('');
  const viewBox = `0 0 ${SIZE.width} ${SIZE.height}`;
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', viewBox, role: 'img', 'aria-label': title },
    inside,
  );
}
