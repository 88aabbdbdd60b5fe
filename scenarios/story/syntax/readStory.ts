/** Reads a story from the text of a file: YAML, and so JSON too. Errors know their line and column. */
import { withCurrentNames } from '../oldNames.ts';
import { isRest } from '../resolve/targets.ts';
import type { Scenario } from '../authored/scenario.ts';
import { type Position, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { notText, STORY_BYTES_MAX, tooLarge } from './storyFile.ts';
import { plainValue } from './yaml/plainValue.ts';
import { type Place, placed, positionOf } from './yaml/position.ts';
import {
  asWrittenOrPasted,
  isMap,
  isScalar,
  readYaml,
  type YamlDocument,
  type YamlFormat,
} from './yaml/readYaml.ts';

export interface StoryText {
  readonly scenario: Scenario;
  /** @returns The same error with its place in this text, if it is about a part of the story that stands in it. */
  place(error: ScenarioError): ScenarioError;
  /** @returns Where in this text something is. */
  readonly positionOf: (place: Place) => Position | null;
}

const STORY: YamlFormat = {
  options: { intAsBigInt: true, uniqueKeys: false },
  refusesWarnings: true,
  prose: ['title', 'asks', 'answer', 'text', 'source', 'en', 'zh-CN'],
  hasData: true,
};

/** @param read - Checks the plain data. Its errors get their positions. */
export function readStoryWith<Read>(text: string, read: (value: unknown) => Read) {
  if (text.length > STORY_BYTES_MAX) throw tooLarge(text.length);
  if (text.includes('\0') || text.includes('\uFFFD')) throw notText();
  return asWrittenOrPasted(text, STORY, (format) => storyIn(text, format, read));
}

/** A side of one word needs no brackets: `partition: leader`, `partition: [leader, the rest]`. A list without sides is one side. */
export function withListsOfSides(story: unknown): unknown {
  const { steps } = Object(story) as { readonly steps?: unknown };
  if (!Array.isArray(steps)) return story;
  const withLists = (step: unknown): unknown => {
    const { partition } = Object(step) as { readonly partition?: unknown };
    if (partition === undefined || partition === null) return step;
    const items: readonly unknown[] = [partition].flat();
    const areSides = items.length === 0 || items.some((item) => Array.isArray(item) || isRest(item));
    return { ...(step as object), partition: areSides ? items.map((item) => [item].flat()) : [items] };
  };
  return { ...(story as object), steps: steps.map(withLists) };
}

/** Within braces, a comma ends a text, and what follows it becomes a key without a value. */
function withComma(document: YamlDocument, error: ScenarioError): ScenarioError {
  const { path, problem, atKey } = error;
  const map = document.parsed.getIn(path.slice(0, -1), true);
  if (!atKey || problem.id !== 'error.unknownWord' || !isMap(map) || map.flow !== true) return error;
  const at = map.items.findIndex(({ key }) => isScalar(key) && String(key.value) === path.at(-1));
  const from = map.items.findLastIndex(({ value }, index) => index <= at && value !== null);
  const until = map.items.findIndex(({ value }, index) => index > at && value !== null);
  const [whole, ...parts] = map.items.slice(from, until < 0 ? undefined : until);
  if (from === at || from < 0 || !isScalar(whole?.value) || typeof whole.value.value !== 'string')
    return error;
  const text = [whole.value.value, ...parts.map(({ key }) => String(key))].join(', ');
  const params = { key: String(whole.key), text: JSON.stringify(text) };
  return new ScenarioError(path, { id: 'error.commaInBraces', params }, { key: true });
}

function storyIn<Read>(text: string, format: YamlFormat, read: (value: unknown) => Read) {
  const document = readYaml(text, format);
  const place = (error: ScenarioError): ScenarioError => placed(document, error);
  try {
    const story = read(withListsOfSides(withCurrentNames(plainValue(document))));
    return { ...story, place, positionOf: (at: Place) => positionOf(document, at) };
  } catch (error) {
    throw error instanceof ScenarioError && error.position === null
      ? place(withComma(document, error))
      : error;
  }
}
