/** Errors and warnings about a story, on one line each, from the catalogue of one language. */
import {
  isAboutOption,
  placeIn,
  type Position,
  type ScenarioError,
  type ScenarioWarning,
} from './scenarioError.ts';
import { sayFrom } from '../catalogue.ts';
import { withHiddenNamed } from '../hiddenCharacters.ts';
import type { Mistakes } from './mistakes.ts';

/**
 * @param file - Name of the file the story came from; left out where the error is about an option and not about the file.
 * @returns One line: `story.yaml:7:12: steps[2].kill: there is no server 9 (servers are 1, 2, 3)`.
 */
export function tellErrorFrom(
  mistakes: Mistakes,
  error: Pick<ScenarioError, 'path' | 'problem' | 'within' | 'position'>,
  file?: string,
): string {
  const text = sentence(mistakes, error);
  return isAboutOption(error.path) ? text : `${placeText(file, error.position)}${text}`;
}

/** @returns One line: `story.yaml:9:5: warning: ensemble.zooCfg:4:1: …`. */
export function tellWarningFrom(
  mistakes: Mistakes,
  warning: ScenarioWarning,
  file?: string,
  position: Position | null = null,
): string {
  const text = sentence(mistakes, warning);
  if (warning.problem.id === 'error.inFile') return text; // It has its own place.
  return `${placeText(file, position)}${sayFrom(mistakes, { id: 'error.warning', params: { text } })}`;
}

function placeText(file: string | undefined, position: Position | null): string {
  if (file === undefined) return '';
  return position === null ? `${file}: ` : `${file}:${position.line}:${position.column}: `;
}

function sentence(mistakes: Mistakes, warning: ScenarioWarning): string {
  const place = placeIn(warning);
  const text = sayFrom(mistakes, warning.problem);
  return withHiddenNamed(place === '' ? text : `${place} ${text}`);
}
