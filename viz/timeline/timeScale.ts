/** The time axis: linear, except that a long time without a key moment is compressed and marked. */
import { ticks } from 'd3';
import { moment } from '../../scenarios/text/format.ts';

export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

interface Stretch extends Span {
  readonly x: number;
  readonly width: number;
  readonly isCompressed: boolean;
}

export interface TimeScale extends Span {
  readonly width: number;
  readonly stretches: readonly Stretch[];
  readonly ticks: readonly { readonly x: number; readonly label: string }[];
  /** Both stay within the axis. */
  xOf(us: number): number;
  usAt(x: number): number;
}

const COMPRESSED_MAX = 6;
/** A gap is compressed if it would take this share of the axis. */
const GAP_SHARE = 0.3;

/**
 * @param moments - Times of the key moments, ascending.
 * @param letter - The size of a label's text, in pixels.
 */
export function timeScale(moments: readonly number[], shown: Span, width: number, letter = 12): TimeScale {
  const { fromUs, toUs } = shown;
  const gapWidth = Math.min(4 * letter, width / 8);
  const gaps = longGaps([fromUs, ...moments.filter((us) => us > fromUs && us < toUs), toUs]);
  const usPerPixel =
    (toUs - fromUs - gaps.reduce((sum, gap) => sum + lengthOf(gap), 0)) / (width - gaps.length * gapWidth);
  const edges = [fromUs, ...gaps.flatMap((gap) => [gap.fromUs, gap.toUs]), toUs];
  let x = 0;
  const stretches = edges.slice(1).map((end, at): Stretch => {
    const span = { fromUs: edges[at] ?? 0, toUs: end };
    const isCompressed = at % 2 === 1;
    const own = isCompressed ? gapWidth : lengthOf(span) / (usPerPixel || 1);
    x += own;
    return { ...span, x: x - own, width: own, isCompressed };
  });
  const xOf = (us: number): number => {
    const at = stretches.findLast((stretch) => stretch.fromUs <= us);
    return at === undefined ? 0 : at.x + at.width * Math.min(1, (us - at.fromUs) / (lengthOf(at) || 1));
  };
  const usAt = (place: number): number => {
    const at = stretches.findLast((stretch) => stretch.x <= place);
    return at === undefined
      ? fromUs
      : at.fromUs + lengthOf(at) * Math.min(1, (place - at.x) / (at.width || 1));
  };
  return { fromUs, toUs, width, stretches, xOf, usAt, ticks: ticksOf(stretches, xOf, letter) };
}

const lengthOf = ({ fromUs, toUs }: Span): number => toUs - fromUs;

/** @returns Ascending. A little of each gap stays on both sides, so that its key moments are not at the mark. */
function longGaps(times: readonly number[]): readonly Span[] {
  const all = times.slice(1).map((toUs, at) => ({ fromUs: times[at] ?? 0, toUs }));
  const longest = all.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, COMPRESSED_MAX + 1);
  let restUs = (times.at(-1) ?? 0) - (times[0] ?? 0);
  // The most gaps of which even the shortest is long beside all that is left.
  let [count, keptUs] = [0, 0];
  longest.slice(0, -1).forEach((gap, at) => {
    restUs -= lengthOf(gap);
    const isLong =
      lengthOf(gap) >= GAP_SHARE * (restUs + lengthOf(gap)) &&
      lengthOf(gap) > 3 * lengthOf(longest[at + 1] ?? gap);
    if (isLong && restUs > 0 && lengthOf(gap) >= 1_000_000)
      [count, keptUs] = [at + 1, Math.min(0.06 * restUs, 0.1 * lengthOf(gap))];
  });
  return longest
    .slice(0, count)
    .map(({ fromUs, toUs }) => ({ fromUs: fromUs + keptUs, toUs: toUs - keptUs }))
    .toSorted((a, b) => a.fromUs - b.fromUs);
}

function ticksOf(
  stretches: readonly Stretch[],
  xOf: (us: number) => number,
  letter: number,
): TimeScale['ticks'] {
  const marks: { x: number; label: string }[] = [];
  for (const { fromUs, toUs, x: left, width, isCompressed } of stretches) {
    if (isCompressed) continue;
    for (const us of ticks(fromUs, toUs, Math.max(1, width / (11 * letter)))) {
      const label = moment(us, 6).replace(/\.?0+ /, ' ');
      const [x, last] = [xOf(us), marks.at(-1)];
      const isFree = last === undefined || x - last.x > 0.62 * letter * (last.label.length + 1);
      if (isFree && x + 0.62 * letter * (label.length + 1) < left + width) marks.push({ x, label });
    }
  }
  return marks;
}

/** @returns What is shown after zooming by a factor around a time; never more than the whole run. */
export function zoomed(shown: Span, factor: number, aroundUs: number, endUs: number): Span {
  const length = Math.min(endUs, Math.max(LEAST_US, lengthOf(shown) / factor));
  const fromUs = Math.max(0, Math.min(endUs - length, aroundUs - length / 2));
  return { fromUs, toUs: fromUs + length };
}

const LEAST_US = 1_000;
