/** Finds the setting that a problem depends on, by running the story with other values. */
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { type Measured, NOTICEABLE_US } from './measure.ts';
import { waitOf } from './problems.ts';
import {
  SELDOM_USED,
  settingTrials,
  type SettingValue,
  type Trial,
  type TriedSetting,
} from './settingTrials.ts';
import { type Change, changed, type Tried, type Trials } from './trials.ts';

interface SettingChange extends Change {
  readonly kind: 'setting';
  readonly key: TriedSetting;
  readonly value: SettingValue;
  readonly better: SettingValue;
}

export type SettingRemedy = Tried<SettingChange>;

/** Of two remedies the second is better only if it saves this much more. */
const CLEARLY = 1.25;
/** The value found is refined by this many further runs. */
const REFINEMENTS = 4;

/** @param choice - The `first` setting that helps, or the `best`. */
export function settingRemedy(trials: Trials, choice: 'first' | 'best'): SettingRemedy | null {
  const { story, problem, before } = trials;
  const waitUs = ({ after }: SettingRemedy): number => waitOf(problem, before, after);
  let best: SettingRemedy | null = null;
  for (const row of withoutUnused(trials, settingTrials(resolveScenario(story).run, problem, before))) {
    // It changes every limit that counts ticks: only if nothing else helps.
    if (row.key === 'tickTime' && best !== null) break;
    const found = tryValues(trials, row);
    if (found === null) continue;
    const isBetter =
      best === null || waitUs(best) + NOTICEABLE_US > (waitUs(found) + NOTICEABLE_US) * CLEARLY;
    if (!isBetter || !trials.isSound(found)) continue;
    best = found;
    if (choice === 'first' || waitUs(found) <= NOTICEABLE_US * (CLEARLY - 1)) break;
  }
  if (best === null || best.key === 'maxSessionTimeout') return best;
  const smallest = refined(trials, best);
  return smallest === best || trials.isSound(smallest) ? smallest : best;
}

/** If the run stays the same with all seldom used settings changed together, it does so with each of them. */
function withoutUnused(trials: Trials, rows: readonly Trial[]): readonly Trial[] {
  const seldom = rows.filter(({ key }) => SELDOM_USED.includes(key));
  if (seldom.length < 2) return rows;
  const story = seldom
    .flatMap(({ key, betters }) => betters.map((better) => `${key}=${better}`))
    .reduce((soFar, setting) => changed(soFar, ['--set', setting])?.story ?? soFar, trials.story);
  const together = trials.run({ story, option: null });
  const isUnused = together !== null && isSameRun(trials.before, together.after);
  return isUnused ? rows.filter((row) => !seldom.includes(row)) : rows;
}

/** @returns The first value of a setting that helps: larger steps would change more than necessary. */
function tryValues(trials: Trials, { key, value, betters }: Trial): SettingRemedy | null {
  const isOfWaits = trials.problem === 'outage' || trials.problem === 'late';
  let isUnused = false;
  for (const better of betters) {
    // A limit that was never reached is not reached either if it is still higher.
    if (isUnused && better > value) continue;
    const tried = tryValue(trials, { key, value, better });
    if (tried === null) continue;
    if (trials.helps(tried)) return tried;
    if (better > value)
      isUnused =
        isSameRun(trials.before, tried.after) || (isOfWaits && hasSameWaits(trials.before, tried.after));
  }
  return null;
}

/** A run that has ended early is compared as far as it has come: a higher limit would end there, too. */
const isSameRun = (before: Measured, after: Measured): boolean =>
  after.isPartial === true
    ? after.eventsByStage.every((events, stage) => events === before.eventsByStage[stage]) &&
      endsOf(before, after.endedAtUs).join() === endsOf(after, after.endedAtUs).join()
    : before.events === after.events &&
      before.avoidableUs === after.avoidableUs &&
      before.outageUs === after.outageUs;

/** Delays are random, so a wait in which the limit had a part would not end in the same microsecond. */
function hasSameWaits(before: Measured, after: Measured): boolean {
  const endsUs = endsOf(after, after.endedAtUs);
  return !endsUs.includes(Infinity) && endsUs.join() === endsOf(before, after.endedAtUs).join();
}

/** @returns When the outages and waits ended that began before a time; Infinity for those that had not ended by then. */
const endsOf = ({ outages, waits }: Measured, byUs: number): readonly number[] =>
  [...outages, ...waits]
    .filter(({ fromUs }) => fromUs < byUs)
    .map(({ untilUs }) => (untilUs === null || untilUs >= byUs ? Infinity : untilUs))
    .sort((a, b) => a - b);

function tryValue(
  trials: Trials,
  { key, value, better }: Pick<SettingChange, 'key' | 'value' | 'better'>,
  waitUsMax?: number,
): SettingRemedy | null {
  const change = changed(trials.story, ['--set', `${key}=${better}`]);
  return trials.run(change && { ...change, kind: 'setting' as const, key, value, better }, waitUsMax);
}

/** Numbers of three digits and more end in zeros: 750, 1500. */
function plainNumber(value: number): number {
  const step = value < 100 ? 1 : Number(`5${'0'.repeat(String(Math.round(value)).length - 2)}`);
  return Math.round(value / step) * step;
}

/** @returns The same setting with the smallest change that helps as much. */
function refined(trials: Trials, found: SettingRemedy): SettingRemedy {
  const { value, better } = found;
  // Below 0 a setting is off.
  if (typeof value !== 'number' || typeof better !== 'number' || value < 0) return found;
  const waitUs = ({ after }: SettingRemedy): number => waitOf(trials.problem, trials.before, after);
  const waitUsMax = waitUs(found) * CLEARLY;
  let best = found;
  let tooLittle = value;
  let smallest = better;
  for (let count = 0; count < REFINEMENTS; count++) {
    const middle = plainNumber((tooLittle + smallest) / 2);
    if (middle === tooLittle || middle === smallest) break;
    const tried = tryValue(trials, { ...found, better: middle }, waitUsMax);
    if (tried === null) break;
    if (waitUs(tried) <= waitUsMax && trials.helps(tried)) {
      best = tried;
      smallest = middle;
    } else tooLittle = middle;
  }
  return best;
}
