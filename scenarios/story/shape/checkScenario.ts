/** From unknown data to a story in the authored form: the shape is right, whatever it says. */
import { checkShape } from './checkShape.ts';
import type { Scenario } from '../authored/scenario.ts';
import { withCurrentNames } from '../oldNames.ts';
import { equalValues } from '../../../sim/data/equalValues.ts';
import { caught } from '../../../sim/data/thrown.ts';
import { fileShape, scenarioShape } from './scenarioShape.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { integer } from './shape.ts';
import { clip } from '../syntax/time.ts';
import { FORMAT_VERSION } from '../words/vocabulary.ts';
import type { Keyed } from './typed.ts';

/**
 * @param value - Plain data, as JSON has it.
 * @returns The story, with today's names. What it says is checked by `resolveScenario`.
 * @throws ScenarioError at the first mistake.
 */
export function checkScenario(value: unknown): Scenario {
  if (value === null || value === undefined)
    throw new ScenarioError([], { id: 'error.emptyFile', params: {} });
  checkVersion(value);
  if (isWritten(value)) throw new ScenarioError([], { id: 'site.unread', params: {} });
  const story = withCurrentNames(value);
  const error = caught(ScenarioError, () => checkShape(scenarioShape, story, []));
  if (error instanceof ScenarioError) throw withKeysOfFiles(error, story);
  // The shape is the table of this type; the tests hold the two together.
  return story as Scenario;
}

/** An unknown key may be a misspelt `roll`, `sites`, `forEach` or `zooCfgFile`, which no plain story has. */
function withKeysOfFiles(error: ScenarioError, story: unknown): ScenarioError {
  if (!error.atKey) return error;
  const ofFile = caught(ScenarioError, () => checkShape(fileShape, story, []));
  return ofFile instanceof ScenarioError && equalValues(ofFile.path, error.path) ? ofFile : error;
}

/** Whether it has words that `casesOf` replaces. */
export function isWritten(story: unknown): boolean {
  const { ensemble, steps, sites, forEach } = (Array.isArray(story) ? {} : Object(story)) as Keyed;
  return (
    (sites ?? forEach) !== undefined ||
    isForReader(ensemble) ||
    (Array.isArray(steps) && steps.some(isForReader))
  );
}

export const isForReader = (part: unknown): boolean =>
  typeof part === 'object' &&
  part !== null &&
  ((part as Keyed)['zooCfgFile'] ?? (part as Keyed)['roll']) !== undefined;

/** Before anything else: a story of another version may differ in everything. */
function checkVersion(value: unknown): void {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return;
  const known = FORMAT_VERSION;
  if (!Object.hasOwn(value, 'zablab'))
    throw new ScenarioError([], { id: 'error.noVersion', params: { known } });
  const version: unknown = (value as { readonly zablab?: unknown }).zablab;
  if (typeof version !== 'number' && (typeof version !== 'string' || /^\d$/.test(version)))
    return checkShape(integer(1, known), version, ['zablab']);
  if (version !== 1 && version !== 2 && version !== known)
    throw new ScenarioError(['zablab'], {
      id: 'error.version',
      params: { found: clip(String(version)), known },
    });
}
