/** The settings of `zoo.cfg` that a problem can depend on, and the values that are worth a try. */
import { type EnsembleConfig, flagsOf } from '../../../model/index.ts';
import { hindranceOf } from '../../../sim/faults/fault.ts';
import type { RunDescription } from '../../../scenarios/story/resolve/resolved.ts';
import type { Measured } from './measure.ts';
import { expiredIn, losesData, type Problem } from './problems.ts';
import { badAddressesIn } from '../../../scenarios/run/bindLimits.ts';

export type TriedSetting =
  | (typeof numberRows)[number]['key']
  | (typeof flags)[number]
  | (typeof safeValues)[number][0]
  | 'quorumListenOnAllIPs'
  | 'maxSessionTimeout';

/** Of a setting. */
export type SettingValue = number | boolean;

interface NumberRow {
  readonly key: keyof EnsembleConfig;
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

/** Settings that change few runs at all. Each has one value to try. */
export const SELDOM_USED: readonly TriedSetting[] = [
  'snapshotTrustEmpty',
  'tcpKeepAlive',
  'maxTimeToWaitForEpoch',
  'cnxTimeout',
  'connectToLearnerMasterLimit',
  'snapCount',
];

/** A new leader that has waited for a minute will hardly get its quorum. */
const LONG_MS = 60_000;

/** Settings with fewer side effects come first: of equal remedies the first is taken. The last one changes all limits, so it is tried alone. */
const numberRows = [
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
] as const satisfies readonly NumberRow[];

/** What people switch on to be rid of a problem. */
const flags = ['snapshotTrustEmpty', 'tcpKeepAlive'] as const;

/** Of each: the value that is safe. Ensembles have the other because it is faster, or needs no extra step. */
const safeValues = [
  ['forceSync', true],
  ['dbAutocreate', false],
] as const;

/** @returns What is tried for a problem, in this order. */
export function settingTrials(
  { ensemble, steps }: RunDescription,
  problem: Problem,
  run: Measured,
): readonly Trial[] {
  const isCut = steps.some(({ action }) => action.do === 'fault' && hindranceOf(action.fault) === 'links');
  // Across a cut link a higher limit only makes servers notice later, while their clients' sessions expire.
  const waits = ofWaits(ensemble).map((trial) =>
    isCut && (trial.key === 'syncLimit' || trial.key === 'tickTime')
      ? { ...trial, betters: trial.betters.filter((better) => better < trial.value) }
      : trial,
  );
  if (badAddressesIn({ steps }).length > 0 && ensemble.quorumListenOnAllIPs !== true)
    waits.unshift({ key: 'quorumListenOnAllIPs', value: false, betters: [true] });
  if (problem === 'outage' || problem === 'late') return waits;
  if (problem === 'violation' || (problem === 'safety' && !losesData(run))) return [];
  if (problem !== 'sessions')
    return safeValues
      .filter(([key, safe]) => flagsOf(ensemble)[key] !== safe)
      .map(([key, safe]) => ({ key, value: !safe, betters: [safe] }));
  const value = ensemble.maxSessionTimeout ?? 20 * ensemble.tickTime;
  const askedMs = Math.max(...expiredIn(run).map((session) => session.askedMs));
  // A client leaves a server that is cut off only when that has noticed.
  const noticing = waits.filter(({ key }) => key === 'syncLimit');
  return askedMs > value ? [{ key: 'maxSessionTimeout', value, betters: [askedMs] }, ...noticing] : noticing;
}

function ofWaits(ensemble: EnsembleConfig): readonly Trial[] {
  const numbers = numberRows.map(({ key, now, values }): Trial => {
    const value = now(ensemble);
    return { key, value, betters: values(value, ensemble) };
  });
  const switched = flags
    .filter((key) => !flagsOf(ensemble)[key])
    .map((key): Trial => ({ key, value: false, betters: [true] }));
  return [...switched, ...numbers];
}
