/** The outages of many runs as a table, each row with a picture of its times. */
import { distributionOf } from '../../../apps/diagnose/measure/distribution.ts';
import type { Sampled } from '../../../apps/diagnose/measure/sampleOutages.ts';
import { type Situation, situations } from '../../../apps/diagnose/measure/situations.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { ensembleText } from '../../output/releaseText.ts';
import type { Context } from '../../terminal/context.ts';
import { axis, histogram, scaleOf } from '../../terminal/histogram.ts';
import { padEnd, padStart, widthOf } from '../../terminal/width.ts';
import { measureMessage } from './texts.ts';
import { type Band, distributions } from './distributions.ts';

export interface Measurement {
  /** The settings that differ from the first one. */
  readonly change: string | null;
  /** One for each run, at least one. */
  readonly samples: readonly Sampled[];
}

export const timesOf = (samples: readonly Sampled[], situation: Situation): readonly (number | null)[] =>
  samples.map((sampled) => sampled[situation].lastedUs);

export const mostRoundsOf = (samples: readonly Sampled[], situation: Situation): number =>
  Math.max(...samples.map((sampled) => sampled[situation].rounds));

/** Wider pictures are hard to compare. */
const PICTURE_MAX = 40;
const PICTURE_MIN = 10;
const GAP = '  ';

export const situationText = (situation: Situation, context: Context): string =>
  context.text(measureMessage(`measure.${situation}`));

export function measureLines(
  measurements: readonly Measurement[],
  resolved: ResolvedScenario,
  context: Context,
): readonly string[] {
  const { ensemble } = resolved.run;
  const { stdout } = context.io;
  const paint = context.paint(stdout);
  const head = (id: 'median' | 'p95' | 'longest' | 'rounds'): string =>
    context.text(measureMessage(`measure.${id}`));
  const time = (us: number | null): string =>
    us === null ? context.text(measureMessage('measure.never')) : moment(us, 2);
  const times = measurements.flatMap(({ samples }) =>
    situations.flatMap((situation) => timesOf(samples, situation).flatMap((us) => us ?? [])),
  );
  // Below each situation, one row for each measurement: so both can be compared.
  const rows = situations.flatMap((situation) =>
    measurements.map(({ change, samples }) => {
      const lasted = timesOf(samples, situation);
      const { medianUs, p95Us, longestUs } = distributionOf(lasted);
      const rounds = mostRoundsOf(samples, situation);
      const label = change === null ? situationText(situation, context) : `${GAP}${change}`;
      return { cells: [label, time(medianUs), time(p95Us), time(longestUs), String(rounds)], lasted };
    }),
  );
  const header = ['', head('median'), head('p95'), head('longest'), head('rounds')];
  const widths = header.map((text, column) =>
    Math.max(widthOf(text), ...rows.map(({ cells }) => widthOf(cells[column] ?? ''))),
  );
  const lineOf = (cells: readonly string[], picture: string): string =>
    [
      ...cells.map((cell, column) => (column === 0 ? padEnd : padStart)(cell, widths[column] ?? 0)),
      picture,
    ].join(GAP);
  const taken = widths.reduce((sum, width) => sum + width + GAP.length, 0);
  const columns = Math.max(PICTURE_MIN, Math.min(PICTURE_MAX, stdout.columns - taken));
  const scale = scaleOf([...times, 1_000_000], columns);
  const runs = measurements[0]?.samples.length ?? 0;
  const voters = ensemble.servers.filter(({ role }) => role !== 'observer').length;
  const isTooFew = voters < 3 && timesOf(measurements[0]?.samples ?? [], 'leader-killed').includes(null);
  return [
    paint.bold(context.text(measureMessage('measure.heading', { runs }))),
    paint.dim(ensembleText(ensemble, context, resolved)),
    '',
    paint.dim(lineOf(header, axis(scale))),
    ...rows.map(({ cells, lasted }) =>
      lineOf(
        cells,
        histogram(
          lasted.flatMap((us) => us ?? []),
          scale,
        ),
      ),
    ),
    ...(isTooFew ? ['', context.text(measureMessage('measure.tooFew', { voters }))] : []),
  ];
}

export function measuredPicture(measurements: readonly Measurement[], context: Context): string {
  const bandOf = (title: string, situation: Situation, shown: readonly Measurement[]): Band => {
    const times = shown.map(({ samples }) => timesOf(samples, situation));
    return {
      title,
      times: times.map((some) => some.flatMap((us) => us ?? [])),
      medians: times.map((some) => {
        const { medianUs } = distributionOf(some);
        return medianUs === null ? context.text(measureMessage('measure.never')) : moment(medianUs, 2);
      }),
    };
  };
  // A band has two sides. With more settings, each row of the table has a band of its own.
  const isSweep = measurements.length > 2;
  const bands = situations.flatMap((situation) => {
    const title = situationText(situation, context);
    return isSweep
      ? measurements.map((one) => bandOf(one.change ?? title, situation, [one]))
      : [bandOf(title, situation, measurements)];
  });
  const runs = measurements[0]?.samples.length ?? 0;
  const settings = measurements.map(({ change }) => change ?? context.text(measureMessage('measure.asItIs')));
  const title = context.text(measureMessage('measure.heading', { runs }));
  const median = context.text(measureMessage('measure.median'));
  return distributions({ title, median, settings: isSweep ? [] : settings }, bands);
}
