/**
 * Times of many runs as a picture: one band for each kind of outage. The first setting is drawn above the line of a band and the second
 * below it, so that both can be compared. The scale is logarithmic.
 */
import { duration } from '../../../scenarios/text/format.ts';
import { columnOf, countsOf, scaleOf } from '../../terminal/histogram.ts';
import { element, escapeMarkup, label } from '../../output/svg.ts';

export interface Band {
  readonly title: string;
  /** For each setting, in microseconds; those that did not end are left out. */
  readonly times: readonly (readonly number[])[];
  /** For each setting: its median. */
  readonly medians: readonly string[];
}

const COLUMNS = 80;
const PLANE = { left: 190, right: 760, top: 60 } as const;
const BAND = { height: 74, bar: 28 } as const;
const WIDTH = 900;
/** Blue and orange, which people who cannot tell red from green can tell apart. Readable on white and on black. */
const COLORS = ['#3f7fc4', '#d0692c'] as const;

interface Texts {
  readonly title: string;
  readonly median: string;
  /** At most two, as a legend names them. */
  readonly settings: readonly string[];
}

/** @returns A file of its own. */
export function distributions({ title, median, settings }: Texts, bands: readonly Band[]): string {
  const all = bands.flatMap(({ times }) => times.flat());
  const scale = scaleOf([...all, 1_000_000], COLUMNS);
  const width = (PLANE.right - PLANE.left) / COLUMNS;
  const xOf = (us: number): number => PLANE.left + columnOf(us, scale) * width;
  const height = PLANE.top + bands.length * BAND.height + 30;
  const powers: number[] = [];
  for (let us = scale.fromUs; us < scale.untilUs; us *= 10) powers.push(us);
  const axis = powers.map(
    (us) =>
      element('line', { stroke: '#8888', x1: xOf(us), x2: xOf(us), y1: PLANE.top - 8, y2: height - 30 }) +
      label(duration(us), xOf(us), height - 12, 'middle'),
  );
  const legend = settings.map((setting, index) => {
    const x = PLANE.left + index * 280;
    return (
      element('rect', { fill: COLORS[index] ?? '', x, y: 32, width: 12, height: 12 }) +
      label(setting, x + 18, 43)
    );
  });
  const drawn = bands.map((band, index) => {
    const y = PLANE.top + index * BAND.height + BAND.height / 2;
    const line = element('line', { stroke: 'currentColor', x1: PLANE.left, x2: PLANE.right, y1: y, y2: y });
    const bars = band.times.map((times, setting) => {
      const counts = countsOf(times, scale);
      const most = Math.max(1, ...counts);
      return counts
        .flatMap((count, column) => {
          if (count === 0) return [];
          const bar = (count * BAND.bar) / most;
          const place = { x: PLANE.left + column * width, y: setting === 0 ? y - bar : y };
          return [
            element('rect', { fill: COLORS[setting] ?? '', ...place, width: width - 0.5, height: bar }),
          ];
        })
        .join('');
    });
    const notes = band.medians.map((note, setting) =>
      label(note, PLANE.right + 10, setting === 0 ? y - 8 : y + 18),
    );
    return [label(band.title, PLANE.left - 12, y + 4, 'end'), line, ...bars, ...notes].join('');
  });
  const inside = [
    element('style', {}, 'text{font:13px system-ui,sans-serif;fill:currentColor}'),
    element('title', {}, escapeMarkup(title)),
    label(title, 12, 20),
    ...legend,
    label(median, PLANE.right + 10, 43),
    ...axis,
    ...drawn,
  ];
  const viewBox = `0 0 ${WIDTH} ${height}`;
  // A viewer without a style of its own draws on white.
  const attributes = { xmlns: 'http://www.w3.org/2000/svg', viewBox, role: 'img', color: '#333' };
  return `${element('svg', attributes, `\n${inside.join('\n')}\n`)}\n`;
}
