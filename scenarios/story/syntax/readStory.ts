/** Reads a story from the text of a file: YAML, and so JSON too. Errors know their line and column. */
import { checkScenario } from '../shape/checkScenario.ts';
import { resolveScenario } from '../resolve/resolve.ts';
import type { Scenario } from '../authored/scenario.ts';
import { type Position, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { notText, STORY_BYTES_MAX, tooLarge } from './storyFile.ts';
import { plainValue } from './yaml/plainValue.ts';
import { type Place, placed, positionOf } from './yaml/position.ts';
import { asWrittenOrPasted, readYaml, type YamlFormat } from './yaml/readYaml.ts';
import { wrongArgument } from '../../text/mistakes/wrongArgument.ts';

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

/**
 * @param text - The contents of a story file.
 * @throws ScenarioError with its position at the first mistake.
 */
export function readStory(text: string): StoryText {
  if (typeof (text as unknown) !== 'string') throw wrongArgument('readStory', 'text', "'zablab: 2 …'", text);
  if (text.length > STORY_BYTES_MAX) throw tooLarge(text.length);
  if (text.includes('\0') || text.includes('\uFFFD')) throw notText();
  return asWrittenOrPasted(text, STORY, (format) => storyIn(text, format));
}

function storyIn(text: string, format: YamlFormat): StoryText {
  const document = readYaml(text, format);
  const place = (error: ScenarioError): ScenarioError => placed(document, error);
  try {
    const scenario = checkScenario(plainValue(document));
    resolveScenario(scenario);
    return { scenario, place, positionOf: (at) => positionOf(document, at) };
  } catch (error) {
    throw error instanceof ScenarioError && error.position === null ? place(error) : error;
  }
}
