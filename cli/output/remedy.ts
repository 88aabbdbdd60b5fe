/** What would have shortened the outages of a run, and the command that shows it. */
import {
  diagnose,
  droppedPacketsNote,
  type Remedy,
  remedyText,
  resolveScenario,
  type RunResult,
  type SafetyRemedy,
  safetyRemedy,
  say,
  type Scenario,
} from '../../scenarios/index.ts';
import type { Context } from '../terminal/context.ts';
import { shellWords } from '../terminal/oneLine.ts';

export interface FoundRemedy {
  readonly remedy: Remedy | SafetyRemedy;
  readonly text: string;
  readonly command: string | null;
}

/** Events of all alternatives together, where a remedy is only an addition: less than a second of work. */
const EVENTS_BESIDE = 50_000;
/** The same for a command that explains a run: a few seconds. */
const EVENTS_MAX = 200_000;
/** Shorter outages are part of every election. */
const OUTAGE_US = 3_000_000;
/** Whether a server was late is known only after another run, which must be short. */
const EVENTS_QUICK = 20_000;

const isFine = ({ outages, endedAtUs }: Pick<RunResult, 'outages' | 'endedAtUs'>): boolean =>
  outages.every(({ fromUs, untilUs }) => (untilUs ?? endedAtUs) - fromUs < OUTAGE_US);

/** @returns Whether clients of this story have to wait noticeably longer than for an election. */
export const hasOutage = (story: Scenario): boolean =>
  diagnose(story, EVENTS_MAX, { isQuick: true })?.hasProblem ?? false;

const violatedIn = (result: Pick<RunResult, 'properties'> | null): readonly string[] =>
  result?.properties.flatMap(({ name, mood, held }) => (mood === 'sometimes' || held ? [] : [name])) ?? [];

/**
 * @param result - Of a run that was just printed: then the search is short. Null searches for the best remedy.
 * @returns Null if the run is fine, if no change helps, or if the run is too long to try any.
 */
export function findRemedy(
  word: string,
  settings: readonly string[],
  story: Scenario,
  result: Pick<RunResult, 'outages' | 'endedAtUs' | 'events' | 'properties'> | null,
  { language }: Context,
  violated: readonly string[] = violatedIn(result),
): FoundRemedy | null {
  const isShort = result === null || result.events <= EVENTS_BESIDE;
  const safe = isShort ? safetyRemedy(story, violated, EVENTS_MAX) : null;
  if (safe !== null) {
    const change = ['--set', `${safe.key}=${safe.better}`];
    const command = shellWords(['zablab', 'run', word, ...settings, ...change]);
    return { remedy: safe, text: say(safe.text, language), command };
  }
  if (result !== null && result.events > EVENTS_QUICK && isFine(result)) return null;
  const isQuick = result !== null;
  const diagnosis = diagnose(story, isQuick ? EVENTS_BESIDE : EVENTS_MAX, { isQuick });
  if (diagnosis === null || diagnosis.remedy === null) return null;
  const { remedy } = diagnosis;
  return {
    remedy,
    text: say(remedyText(diagnosis, resolveScenario(story).run.ensemble), language),
    command: remedyCommand(word, settings, remedy, true),
  };
}

/**
 * @param settings - The options of this run that change the story.
 * @param isStory - Whether `zablab run` takes the word.
 * @returns Null if there is no remedy.
 */
export function remedyCommand(
  word: string,
  settings: readonly string[],
  remedy: Remedy | null,
  isStory: boolean,
): string | null {
  if (remedy === null) return null;
  if (remedy.kind === 'setting' && isStory)
    return shellWords(['zablab', 'run', word, ...settings, '--set', `${remedy.key}=${remedy.better}`]);
  if (remedy.kind === 'release' && isStory)
    return shellWords(['zablab', 'run', word, ...settings, '--set', `release=${remedy.better}`]);
  // Other changes need another story, which a file can hold.
  return shellWords(['zablab', 'diagnose', word, ...settings, '--out', 'changed.yaml']);
}

/** @returns What dropped packets would change in a story of format 1; null if nothing. */
export function networkNoteOf(story: Scenario, { language }: Context): string | null {
  const note = droppedPacketsNote(story, EVENTS_MAX);
  return note === null ? null : say(note, language);
}
