/**
 * From an outage to its remedy: which setting it depends on, and which value would have helped. Each answer comes from runs of the same
 * story with one change.
 */
import type { Scenario } from '../../story/authored/scenario.ts';
import { type Measured, measure, NOTICEABLE_US } from './measure.ts';
import { type ReleaseRemedy, releaseRemedy } from './releaseRemedy.ts';
import { type RestartRemedy, restartRemedy } from './restartRemedy.ts';
import { type ServerRemedy, serverRemedy } from './serverRemedy.ts';
import { type SettingRemedy, settingRemedy } from './settingRemedy.ts';

export type Remedy = SettingRemedy | RestartRemedy | ServerRemedy | ReleaseRemedy;

export interface Diagnosis {
  readonly before: Measured;
  /** Null if the run is fine, or if none of the changes tried helps. */
  readonly remedy: Remedy | null;
  /** Whether clients had to wait noticeably longer than for an election. */
  readonly hasProblem: boolean;
  /** Whether all changes were tried; if not, the run is too long for that. */
  readonly isComplete: boolean;
}

/** Enough for some forty runs of a small story; they take a second or two. */
const EVENTS_MAX = 1_000_000;
/** Settings have many values to try; other releases get a part of their own. */
const PART_FOR_RELEASES = 5;

export interface DiagnoseOptions {
  /** Takes the first setting that helps; by default the one that helps most. */
  readonly isQuick?: boolean;
}

/** @returns Null if the run alone has too many events. */
export function diagnose(
  story: Scenario,
  eventsMax: number = EVENTS_MAX,
  { isQuick = false }: DiagnoseOptions = {},
): Diagnosis | null {
  const budget = { events: eventsMax };
  const before = measure(story, budget);
  if (before === null) return null;
  const { avoidableUs, withoutQuorumUs } = before;
  const bySettings = () =>
    avoidableUs < NOTICEABLE_US ? null : settingRemedy(story, before, budget, isQuick);
  const byServers = () =>
    withoutQuorumUs < NOTICEABLE_US
      ? null
      : (restartRemedy(story, before, budget) ?? serverRemedy(story, before, budget));
  const byRelease = () =>
    avoidableUs < NOTICEABLE_US || isQuick
      ? null
      : releaseRemedy(story, before, { events: eventsMax / PART_FOR_RELEASES });
  const remedy =
    (avoidableUs >= withoutQuorumUs ? (bySettings() ?? byServers()) : (byServers() ?? bySettings())) ??
    byRelease();
  return {
    before,
    remedy,
    hasProblem: Math.max(avoidableUs, withoutQuorumUs) >= NOTICEABLE_US,
    isComplete: budget.events > 0,
  };
}
