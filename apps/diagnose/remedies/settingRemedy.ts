/** Finds the setting that a problem depends on, by running the story with other values. */
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { type Measured, NOTICEABLE_US } from './measure.ts';
import { waitOf } from './problems.ts';
import { settingTrials, type SettingValue, type Trial, type TriedSetting } from './settingTrials.ts';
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
  for (const row of settingTrials(resolveScenario(story).run, problem, before)) {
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

/** @returns The first value of a setting that helps: larger steps would change more than necessary. */
function tryValues(trials: Trials, { key, value, betters }: Trial): SettingRemedy | null {
  let isUnused = false;
  for (const better of betters) {
    // A limit that was never reached is not reached either if it is still higher.
    if (isUnused && better > value) continue;
    const tried = tryValue(trials, { key, value, better });
    if (tried === null) continue;
    if (trials.helps(tried)) return tried;
    if (better > value) isUnused = isSameRun(trials.before, tried.after);
  }
  return null;
}

const isSameRun = (a: Measured, b: Measured): boolean =>
  a.events === b.events && a.avoidableUs === b.avoidableUs && a.outageUs === b.outageUs;

function tryValue(
  trials: Trials,
  { key, value, better }: Pick<SettingChange, 'key' | 'value' | 'better'>,
): SettingRemedy | null {
  const change = changed(trials.story, ['--set', `${key}=${better}`]);
  return trials.run(change && { ...change, kind: 'setting' as const, key, value, better });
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
  let best = found;
  let tooLittle = value;
  let smallest = better;
  for (let count = 0; count < REFINEMENTS; count++) {
    const middle = plainNumber((tooLittle + smallest) / 2);
    if (middle === tooLittle || middle === smallest) break;
    const tried = tryValue(trials, { ...found, better: middle });
    if (tried === null) break;
    if (waitUs(tried) <= waitUs(found) * CLEARLY && trials.helps(tried)) {
      best = tried;
      smallest = middle;
    } else tooLittle = middle;
  }
  return best;
}
