/** A story as people write it: a file, and its steps one line each. */
import type { PlainStory } from '../authored/plainStory.ts';
import { requireField } from '../../text/mistakes/wrongArgument.ts';
import { writeYaml } from './yaml/writeYaml.ts';

/** @returns The text of a story file: YAML, each step in one line. `readStory` reads it back. */
export function writeStory(story: PlainStory): string {
  requireField('writeStory', 'story', story, 'ensemble');
  return writeYaml(story, { sharesTexts: true }, 1);
}

/** @returns The steps as that file has them, without indentation. */
export const writeSteps = (story: Pick<PlainStory, 'steps'>): readonly string[] =>
  writeYaml(story.steps, { sharesTexts: true }, 0).trimEnd().split('\n');
