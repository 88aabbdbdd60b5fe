/** The settings of `zoo.cfg` that can prolong an outage, and the values that are worth a try. */
import { type EnsembleConfig, type FlagName, flagsOf } from '../../../model/index.ts';

export type TriedSetting =
  | 'initLimit'
  | 'syncLimit'
  | 'maxTimeToWaitForEpoch'
  | 'maxNotificationInterval'
  | 'cnxTimeout'
  | 'connectToLearnerMasterLimit'
  | 'snapCount'
  | 'snapshotTrustEmpty'
  | 'tcpKeepAlive'
  | 'tickTime';

/** Of a setting. */
export type SettingValue = number | boolean;

interface NumberRow {
  readonly key: TriedSetting;
  /** What the ensemble has now. */
  readonly now: (ensemble: EnsembleConfig) => number;
  /** In the order in which they are tried: small changes first. */
  readonly values: (now: number, ensemble: EnsembleConfig) => readonly number[];
}

export interface Trial {
  readonly key: TriedSetting;
  readonly value: SettingValue;
  readonly betters: readonly SettingValue[];
}

/** Limits whose unit is tickTime. */
export const COUNTS_TICKS: readonly string[] = ['initLimit', 'syncLimit', 'connectToLearnerMasterLimit'];

/** A new leader that has waited for a minute will hardly get its quorum. */
const LONG_MS = 60_000;

/** Settings with fewer side effects come first: of equal remedies the first is taken. The last one changes all limits, so it is tried alone. */
const numberRows: readonly NumberRow[] = [
  {
    key: 'maxTimeToWaitForEpoch',
    now: ({ maxTimeToWaitForEpoch = -1 }) => maxTimeToWaitForEpoch,
    values: (now) => (now < 0 ? [2_000] : [Math.ceil(now / 4)]),
  },
  {
    key: 'initLimit',
    now: ({ initLimit }) => initLimit,
    values: (now, { tickTime }) => [2 * now, 4 * now, 16 * now, ...(now * tickTime > LONG_MS ? [10] : [])],
  },
  {
    key: 'syncLimit',
    now: ({ syncLimit }) => syncLimit,
    values: (now) => [2 * now, 4 * now, 16 * now, ...(now > 2 ? [2] : [])],
  },
  {
    key: 'maxNotificationInterval',
    now: ({ maxNotificationInterval = 60_000 }) => maxNotificationInterval,
    values: (now) => (now > 2_000 ? [2_000] : []),
  },
  {
    key: 'cnxTimeout',
    now: ({ cnxTimeout }) => cnxTimeout,
    values: (now) => (now > 500 ? [500] : []),
  },
  {
    key: 'connectToLearnerMasterLimit',
    now: ({ connectToLearnerMasterLimit = 0, initLimit }) => connectToLearnerMasterLimit || initLimit,
    values: (now) => [4 * now],
  },
  {
    key: 'snapCount',
    now: ({ snapCount = 100_000 }) => snapCount,
    values: (now) => [10 * now],
  },
  {
    key: 'tickTime',
    now: ({ tickTime }) => tickTime,
    values: (now) => [4 * now, ...(now > 500 ? [500] : [])],
  },
];

/** What people switch on to be rid of a problem. */
const flags: readonly (FlagName & TriedSetting)[] = ['snapshotTrustEmpty', 'tcpKeepAlive'];

/** @returns What is tried for an ensemble, in this order. */
export function settingTrials(ensemble: EnsembleConfig): readonly Trial[] {
  const numbers = numberRows.map(({ key, now, values }): Trial => {
    const value = now(ensemble);
    return { key, value, betters: values(value, ensemble) };
  });
  const switched = flags
    .filter((key) => !flagsOf(ensemble)[key])
    .map((key): Trial => ({ key, value: false, betters: [true] }));
  return [...switched, ...numbers];
}
