/** Steps that are added to a story of an older format, by a user or by a search, must not end the story's own faults. */
import { AssertionError } from '../../sim/index.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { migrated } from '../story/migrate.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { beginRun } from './run.ts';

/** A story whose servers loop must not hold up its search. */
const EVENTS_MAX = 2_000_000;

/** @returns The story in format 3, if it has the same run there. Otherwise the story itself, which keeps its result. */
export function upgraded(story: Scenario): Scenario {
  if (story.zablab === 3 || story.recorded !== undefined) return story;
  const current = migrated(story);
  return digestOfRun(current) === digestOfRun(story) ? current : story;
}

function digestOfRun(story: Scenario): string {
  const scenario = resolveScenario(story);
  const run = beginRun(scenario, { isUnchecked: true, skipsOutages: true });
  try {
    while (run.world.eventCount < EVENTS_MAX && run.step(scenario.run.untilUs));
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
  }
  return `${run.world.digest()} ${run.world.cutShort.length}`;
}
