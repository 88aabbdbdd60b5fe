/** Times of many runs as a picture of one line. Its scale is logarithmic, because outages last from a fifth of a second to minutes. */
import { duration } from '../../scenarios/text/format.ts';

const BARS = '▁▂▃▄▅▆▇█';

/** What the ends of the line stand for: microseconds above 0. */
export interface Scale {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly columns: number;
}

/** @param times - At least one above 0. @returns A scale that begins with a power of ten. */
export function scaleOf(times: readonly number[], columns: number): Scale {
  const shortest = Math.min(...times.filter((us) => us > 0));
  return { fromUs: 10 ** Math.floor(Math.log10(shortest)), untilUs: Math.max(...times) + 1, columns };
}

/** @returns The column of a time, from 0. */
export const columnOf = (us: number, { fromUs, untilUs, columns }: Scale): number =>
  Math.min(
    columns - 1,
    Math.floor((Math.max(0, Math.log(us / fromUs)) * columns) / Math.log(untilUs / fromUs)),
  );

/** @returns How many outages lasted that long, for each column. */
export function countsOf(times: readonly number[], scale: Scale): readonly number[] {
  const counts = Array.from({ length: scale.columns }, () => 0);
  for (const us of times) {
    const column = columnOf(Math.max(us, scale.fromUs), scale);
    counts[column] = (counts[column] ?? 0) + 1;
  }
  return counts;
}

/** @returns A bar for each part of the time: the higher, the more outages lasted that long. */
export function histogram(times: readonly number[], scale: Scale): string {
  const counts = countsOf(times, scale);
  const most = Math.max(...counts);
  return counts
    .map((many) => (many === 0 ? '·' : BARS.charAt(Math.ceil((many * BARS.length) / most) - 1)))
    .join('');
}

/** @returns The powers of ten, each above its column: `100ms    1s       10s`. */
export function axis(scale: Scale): string {
  let line = '';
  for (let us = scale.fromUs; us < scale.untilUs; us *= 10) {
    const column = columnOf(us, scale);
    const label = duration(us);
    if (column >= line.length && column + label.length <= scale.columns) line = line.padEnd(column) + label;
  }
  return line;
}
