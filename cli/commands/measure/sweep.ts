/** The rows of `measure --set`: each value of a setting, with each value of the other settings. */
import type { MeasuredEnsemble } from '../../../apps/diagnose/measure/sampleOutages.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import {
  applySettings,
  isListSetting,
  parseSetting,
  settingNamed,
} from '../../../scenarios/story/settings.ts';
import { InputError } from '../../terminal/errors.ts';
import { measureMessage } from './texts.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';

const ROWS_MAX = 24;

/** @returns What a measurement takes from a story. Its steps and its end are those of the measurement. */
export const measuredIn = ({
  ensemble,
  network,
  disk,
  handOver,
  bugs,
  seed,
}: Scenario): MeasuredEnsemble => ({
  ensemble,
  ...(network !== undefined && { network }),
  ...(disk !== undefined && { disk }),
  ...(handOver !== undefined && { handOver }),
  ...(bugs !== undefined && { bugs }),
  ...(seed !== undefined && { seed }),
});

/** `tickTime=200,500` is the same as `tickTime=200` and `tickTime=500`. In a list such as `fixes`, a comma keeps its meaning. */
export function rowsOf(story: Scenario, set: readonly string[]): readonly (readonly string[])[] {
  const byKey = new Map<string, Set<string>>();
  for (const { key, value } of set.map(parseSetting)) {
    const values = isListSetting(key) ? [value] : value.split(',').map((one) => one.trim());
    const name = settingNamed(key) ?? key;
    byKey.set(name, new Set([...(byKey.get(name) ?? []), ...values.map((one) => `${key}=${one}`)]));
  }
  const count = [...byKey.values()].reduce((product, { size }) => product * size, 1);
  if (count > ROWS_MAX) throw new InputError(measureMessage('measure.tooManyRows', { count, max: ROWS_MAX }));
  const rows = [...byKey.values()].reduce<readonly (readonly string[])[]>(
    (before, values) => before.flatMap((row) => [...values].map((one) => [...row, one])),
    [[]],
  );
  for (const row of rows) refuseUnused(story, row);
  return set.length === 0 ? [] : rows;
}

/** @throws InputError if a setting changes only what a measurement does not take from its story, such as `start.2=1s`. */
function refuseUnused(story: Scenario, row: readonly string[]): void {
  const isSame = (a: object, b: object): boolean => JSON.stringify(a) === JSON.stringify(b);
  const changed = applySettings(story, row);
  for (const setting of row) {
    const others = row.filter((other) => other !== setting);
    const without = ifPossible(() => applySettings(story, others));
    if (without !== null && !isSame(without, changed) && isSame(measuredIn(without), measuredIn(changed)))
      throw new InputError(measureMessage('measure.unused', { setting }));
  }
}
