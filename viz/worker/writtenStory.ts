/** A story with `roll`, `sites` or `forEach`, as the page plays it. */
import { casesOf, type StoryCase } from '../../scenarios/run/written/cases.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { readStoryWith } from '../../scenarios/story/syntax/readStory.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { runScenario } from '../../scenarios/run/run.ts';
import { worstCase } from '../../scenarios/run/written/worstCase.ts';

/** @returns With plain steps; of several cases, the one that `zablab run` reports. */
export function caseToShow(text: string): Scenario {
  const { cases } = readStoryWith(text, (value) => casesOf(value));
  const judged = (one: StoryCase) => ({
    ...one,
    result: runScenario(resolveScenario(one.story)),
  });
  const { story, label } = worstCase(cases.length > 1 ? cases.map(judged) : []) ?? (cases[0] as StoryCase);
  return label === undefined ? story : { ...story, title: label };
}
