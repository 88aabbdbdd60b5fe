/** Finds the setting that an outage depends on, by running the story with other values. */
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { applySettings } from '../../story/settings.ts';
import { duration } from '../../text/format.ts';
import { type Budget, type Measured, measure, NOTICEABLE_US } from './measure.ts';
import {
  COUNTS_TICKS,
  settingTrials,
  type SettingValue,
  type Trial as TriedValues,
  type TriedSetting,
} from './settingTrials.ts';

export interface SettingRemedy {
  readonly kind: 'setting';
  readonly key: TriedSetting;
  readonly value: SettingValue;
  readonly better: SettingValue;
  readonly after: Measured;
  readonly story: Scenario;
}

interface Trial extends SettingRemedy {
  /** Its place in the list of settings. */
  readonly order: number;
}

/** A remedy saves at least this part of the avoidable time. */
const WORTHWHILE = 0.4;
/** Of two remedies the second is better only if it saves this much more. */
const CLEARLY = 1.25;
/** Of two elections one can take this much longer. */
const BY_CHANCE_US = 250_000;
/** The value found is refined by this many further runs. */
const REFINEMENTS = 4;

/** @param isQuick - Takes the first setting that helps; by default the one that helps most. */
export function settingRemedy(
  story: Scenario,
  before: Measured,
  budget: Budget,
  isQuick: boolean,
): SettingRemedy | null {
  const { ensemble } = resolveScenario(story).run;
  const trials: Trial[] = [];
  for (const [order, row] of settingTrials(ensemble).entries()) {
    // It changes every limit that counts ticks: only if nothing else helps.
    if (row.key === 'tickTime' && trials.length > 0) break;
    const found = tryValues(story, before, row, budget);
    if (found === null || !lasts(story, found, budget) || !holdsForOtherSeeds(story, found, budget)) continue;
    trials.push({ ...found, order });
    if (isQuick || found.after.avoidableUs <= NOTICEABLE_US * (CLEARLY - 1)) break;
  }
  const [best] = trials.toSorted(compare);
  if (best === undefined) return null;
  const smallest = refined(story, before, best, budget);
  return smallest.better === best.better || lasts(story, smallest, budget) ? smallest : best;
}

/** @returns The first value of a setting that helps: larger steps would change more than necessary. */
function tryValues(
  story: Scenario,
  before: Measured,
  { key, value, betters }: TriedValues,
  budget: Budget,
): SettingRemedy | null {
  let isUnused = false;
  for (const better of betters) {
    // A limit that was never reached is not reached either if it is still higher.
    if (isUnused && better > value) continue;
    const tried = tryValue(story, { key, value, better }, budget);
    if (tried === null) continue;
    if (helps(before, tried.after)) return tried;
    if (better > value) isUnused = isSameRun(before, tried.after);
  }
  return null;
}

const isSameRun = (a: Measured, b: Measured): boolean =>
  a.events === b.events && a.avoidableUs === b.avoidableUs && a.outageUs === b.outageUs;

/**
 * A link is cut without end, and the story ends soon after the leader has dropped the follower at its other end. With a higher limit the story ends
 * before that, which helps no client. So a higher limit must help in a longer story, too.
 */
function lasts(story: Scenario, { key, value, better }: SettingRemedy, budget: Budget): boolean {
  const { untilUs, ensemble } = resolveScenario(story).run;
  const { tickTime, initLimit, syncLimit } = ensemble;
  const factor =
    key === 'tickTime' ? Math.max(initLimit, syncLimit) : COUNTS_TICKS.includes(key) ? tickTime : 0;
  if (factor === 0 || Number(better) < Number(value)) return true;
  const longer = { ...story, until: duration(untilUs + 3 * Number(better) * factor * 1_000) };
  const before = measure(longer, budget);
  const after = before === null ? null : tryValue(longer, { key, value, better }, budget);
  return before !== null && after !== null && helps(before, after.after);
}

const helps = (before: Measured, after: Measured): boolean =>
  after.avoidableUs <= before.avoidableUs * (1 - WORTHWHILE) &&
  before.avoidableUs - after.avoidableUs >= NOTICEABLE_US / 2 &&
  after.outageUs <= before.outageUs + BY_CHANCE_US;

function compare(a: Trial, b: Trial): number {
  const [first, second] = [a.after.avoidableUs + NOTICEABLE_US, b.after.avoidableUs + NOTICEABLE_US];
  if (first > second * CLEARLY) return 1;
  if (second > first * CLEARLY) return -1;
  return a.order - b.order;
}

function tryValue(
  story: Scenario,
  { key, value, better }: Pick<SettingRemedy, 'key' | 'value' | 'better'>,
  budget: Budget,
): SettingRemedy | null {
  const changed = withSetting(story, `${key}=${better}`);
  const after = changed === null ? null : measure(changed, budget);
  return changed === null || after === null
    ? null
    : { kind: 'setting', key, value, better, after, story: changed };
}

function withSetting(story: Scenario, setting: string): Scenario | null {
  try {
    return applySettings(story, [setting]);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

/** With other delays an election may end sooner by luck: a remedy helps with those, too. */
function holdsForOtherSeeds(story: Scenario, { key, better }: SettingRemedy, budget: Budget): boolean {
  return ['remedy/1', 'remedy/2'].every((seed) => {
    const other = { ...story, seed };
    const before = measure(other, budget);
    const changed = withSetting(other, `${key}=${better}`);
    const after = changed === null ? null : measure(changed, budget);
    return before === null || after === null || after.avoidableUs <= before.avoidableUs;
  });
}

/** Numbers of three digits and more end in zeros: 750, 1500. */
function plainNumber(value: number): number {
  const step = value < 100 ? 1 : Number(`5${'0'.repeat(String(Math.round(value)).length - 2)}`);
  return Math.round(value / step) * step;
}

/** @returns The same setting with the smallest change that helps as much. */
function refined(story: Scenario, before: Measured, found: SettingRemedy, budget: Budget): SettingRemedy {
  const { kind, key, value, better, after, story: changed } = found;
  let best: SettingRemedy = { kind, key, value, better, after, story: changed };
  // Below 0 a setting is off.
  if (typeof value !== 'number' || typeof better !== 'number' || value < 0) return best;
  let tooLittle = value;
  let smallest = better;
  for (let count = 0; count < REFINEMENTS; count++) {
    const middle = plainNumber((tooLittle + smallest) / 2);
    if (middle === tooLittle || middle === smallest) break;
    const tried = tryValue(story, { ...found, better: middle }, budget);
    if (tried === null) break;
    const isAsGood = tried.after.avoidableUs <= found.after.avoidableUs * CLEARLY;
    if (isAsGood && helps(before, tried.after)) {
      best = tried;
      smallest = middle;
    } else tooLittle = middle;
  }
  return best;
}
