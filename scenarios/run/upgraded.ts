/** Steps that are added to a story of an older format, by a user or by a search, must not end the story's own faults. */
import { AssertionError } from '../../sim/index.ts';
import type { AuthoredStep } from '../story/authored/authoredStep.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { applyChanges } from '../story/intervention/applyChanges.ts';
import type { RunChanges } from '../story/link/changesIn.ts';
import { migrated } from '../story/migrate.ts';
import { clientIn, isService } from '../story/resolve/clients.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { applySettings, type Setting } from '../story/settings.ts';
import type { ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import { cutShortWarnings } from './cutShort.ts';
import { beginRun } from './run.ts';
import { caught } from '../../sim/data/thrown.ts';

/** A story whose servers loop must not hold up its search. */
const EVENTS_MAX = 2_000_000;

/** Steps and lines of a `zoo.cfg` that decide, from format 3 on, whether a server can bind its ports. */
const OF_BINDING = /loseName|ListenOnAllIPs|BindRetry|localhost|127\.|::1/i;

/** A command asks several times about its story, and the page asks again for each added step. */
let last = { text: '', isSame: false };

/** @returns The story in format 3, if it has the same run there. Otherwise the story itself, which keeps its result. */
export function upgraded(story: Scenario): Scenario {
  if (story.zablab === 3 || story.recorded !== undefined) return story;
  const text = JSON.stringify(story);
  if (!mayOverlap(story) && !story.steps.some(namesNoServer) && !OF_BINDING.test(text))
    return migrated(story);
  if (text !== last.text) {
    const { digest, hasCutShort } = played(story);
    last = { text, isSame: !hasCutShort && digest === played(migrated(story)).digest };
  }
  return last.isSame ? migrated(story) : story;
}

/** As `applyChanges`. A story that gets steps is upgraded. */
export function upgradedWith(
  story: Scenario,
  settings: readonly Setting[],
  lines: readonly string[],
): Scenario {
  const changed = applyChanges(story, settings, lines);
  if (lines.length === 0 || story.zablab === 3) return changed;
  return upgraded(applySettings(story, settings)).zablab === 3 ? migrated(changed) : changed;
}

/** A story with its changes, as `--set`, `--seed` and `--do` make them. */
export function changed(
  story: Scenario,
  { seed, settings, interventions, keepsFormat }: RunChanges,
): Scenario {
  const words = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
  return (keepsFormat ? applyChanges : upgradedWith)(
    story,
    seed === null ? words : [...words, `seed=${seed}`],
    interventions,
  );
}

/** For a command that has no result of the whole run, or not yet. */
export const formatWarnings = (story: Scenario): readonly ScenarioWarning[] =>
  story.zablab < 3 && (mayOverlap(story) || story.recorded?.some((input) => 'do' in input))
    ? played(story).warnings
    : [];

/** A story that serves clients goes on after its `until`. @returns One that ends soon after its last fault. */
export const withAllEnds = ({ until: _until, ...story }: Scenario): Scenario => story;

const hasAny = (step: AuthoredStep, ...keys: readonly string[]): boolean => keys.some((key) => key in step);

function mayOverlap({ steps }: Scenario): boolean {
  const faults = steps.filter(
    (step) => clientIn(step) === null && !hasAny(step, 'expect', 'start', 'heal', 'resume'),
  );
  if (faults.length === 1 && !faults.some((step) => hasAny(step, 'every', 'on', 'apart'))) return false;
  // Without a duration, each of these replaces the one before it in all formats.
  return faults.some(
    (step) => 'for' in step || !hasAny(step, 'kill', 'powerOff', 'restart', 'pause', 'partition'),
  );
}

const namesNoServer = (step: AuthoredStep): boolean =>
  isService(step) &&
  Object.values(step).every(
    (asked) => typeof (asked as { through?: unknown } | undefined)?.through !== 'number',
  );

function played(story: Scenario) {
  const scenario = resolveScenario(story);
  const run = beginRun(scenario, { isUnchecked: true, skipsOutages: true });
  const { world } = run;
  caught(AssertionError, () => {
    while (world.eventCount < EVENTS_MAX && run.step(scenario.run.untilUs));
  });
  return {
    digest: world.digest(),
    hasCutShort: world.cutShort.length > 0,
    warnings: cutShortWarnings(scenario, run),
  };
}
