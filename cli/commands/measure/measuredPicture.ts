/** What `zablab measure --picture` draws. */
import { distributionOf, moment, situations } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import { type Band, distributions } from './distributions.ts';
import { type Measurement, situationText, timesOf } from './measureOutput.ts';
import { measureMessage } from './texts.ts';

export function measuredPicture(measurements: readonly Measurement[], context: Context): string {
  const bands = situations.map((situation): Band => {
    const times = measurements.map(({ samples }) => timesOf(samples, situation));
    return {
      title: situationText(situation, context),
      times: times.map((some) => some.flatMap((us) => us ?? [])),
      medians: times.map((some) => {
        const { medianUs } = distributionOf(some);
        return medianUs === null ? context.text(measureMessage('measure.never')) : moment(medianUs, 2);
      }),
    };
  });
  const runs = measurements[0]?.samples.length ?? 0;
  const settings = measurements.map(({ change }) => change ?? context.text(measureMessage('measure.asItIs')));
  const title = context.text(measureMessage('measure.heading', { runs }));
  const median = context.text(measureMessage('measure.median'));
  return distributions({ title, median, settings }, bands);
}
