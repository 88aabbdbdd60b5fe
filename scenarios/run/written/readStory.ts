/** Reads each story that a command reads. */
import { casesOf } from './cases.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { readStoryWith, type StoryText } from '../../story/syntax/readStory.ts';
import { caught } from '../../../sim/data/thrown.ts';
import { isWritten } from '../../story/shape/checkScenario.ts';
import { wrongArgument } from '../../text/mistakes/wrongArgument.ts';
import { migrated } from '../migration/migrate.ts';

/**
 * @param text - The contents of a story file.
 * @returns A story of plain steps, in format 3. One that has `forEach` or names files stays as it is written, for `casesOf`.
 * @throws ScenarioError with its position at the first mistake.
 */
export function readStory(text: string): StoryText {
  if (typeof (text as unknown) !== 'string') throw wrongArgument('readStory', 'text', "'zablab: 3 …'", text);
  return readStoryWith(text, (value) => {
    const scenario = value as Scenario;
    const read = caught(ScenarioError, () => casesOf(value));
    // What follows a file can be checked only with that file.
    if (read instanceof ScenarioError && read.problem.id !== 'site.noFiles') throw read;
    const isOne = !(read instanceof ScenarioError) && isWritten(value) && read.names.length === 0;
    return { scenario: isOne ? (read.cases[0]?.story ?? scenario) : migrated(scenario) };
  });
}
