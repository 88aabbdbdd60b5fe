/** Runs a story and checks the built-in properties. */
import { properties, type ZabProcess } from '../../model/index.ts';
import type { Property, Trace } from '../../sim/index.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { foundInstead } from './expectations/foundInstead.ts';
import { requireKnownEvents, unseenWarning, withUnseen } from './ownProperty.ts';
import { type RunResult, resultOf } from './runResult.ts';
import { recorders, type RunParts, runWith, type ZabRun } from './runWith.ts';
import { chronicleProperty } from './chronicle.ts';

export interface RunOptions {
  /** Keeps the rows of the run. */
  readonly trace?: Trace;
  /** Called now and then with the virtual time reached. */
  readonly onProgress?: (atUs: number) => void;
  /** Checked besides the built-in ones. */
  readonly properties?: readonly Property<ZabProcess>[];
}

/** Virtual time between two calls of `onProgress`. */
const PROGRESS_US = 1_000_000;

/** @returns The run at time 0: nothing has happened yet. */
export function beginRun(scenario: Pick<ResolvedScenario, 'run'>, parts: RunParts = {}): ZabRun {
  const { properties: own = [], isUnchecked = false, skipsOutages = false } = parts;
  const recording = skipsOutages ? [chronicleProperty] : recorders;
  requireKnownEvents(own);
  return runWith([...(isUnchecked ? [] : properties), ...recording, ...own], scenario, parts, foundInstead);
}

/** Runs a story from its beginning to its end. */
export function runScenario(scenario: ResolvedScenario, options: RunOptions = {}): RunResult {
  const own = (options.properties ?? []).map(withUnseen);
  const run = beginRun(scenario, { properties: own.map(({ watched }) => watched) });
  if (options.trace !== undefined) run.world.trace = options.trace;
  const { untilUs } = scenario.run;
  for (let atUs = PROGRESS_US; atUs < untilUs; atUs += PROGRESS_US) {
    run.advance(atUs);
    options.onProgress?.(atUs);
  }
  run.advance(untilUs);
  const result = resultOf(scenario, run);
  const warnings = own
    .filter(({ watched }) =>
      result.properties.some(({ name, found }) => name === watched.name && found === null),
    )
    .flatMap(({ watched, unseen }) => [...unseen].map((kind) => unseenWarning(watched.name, kind)));
  return { ...result, warnings: [...result.warnings, ...warnings] };
}
