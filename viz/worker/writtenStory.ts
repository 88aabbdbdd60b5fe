/** A story with `roll`, `sites` or `forEach`, as the page plays it. */
import { casesOf, type StoryCase } from '../../scenarios/run/written/cases.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { LinkedCases } from '../../scenarios/story/link/storyLink.ts';
import { readStoryWith } from '../../scenarios/story/syntax/readStory.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { storyWithoutSecrets } from '../../scenarios/story/resolve/withoutSecrets.ts';
import { runScenario } from '../../scenarios/run/run.ts';
import { worstCase } from '../../scenarios/run/written/worstCase.ts';

export interface ShownCase {
  /** With plain steps. */
  readonly story: Scenario;
  /** Null: the story has only one. */
  readonly cases: LinkedCases | null;
}

/** @returns Of several cases, the one that `zablab run` reports. */
export function caseToShow(text: string): ShownCase {
  const { cases, written } = readStoryWith(text, (value) => ({ ...casesOf(value), written: value }));
  const judged = (cases.length > 1 ? cases : []).map((storyCase) => ({
    ...storyCase,
    result: runScenario(resolveScenario(storyCase.story)),
  }));
  const worst = worstCase(judged);
  if (worst === undefined) return { story: titled(cases[0] as StoryCase), cases: null };
  const all = judged.map(({ name, label = { en: name }, result }) => ({
    name,
    label,
    verdict: result.verdict,
  }));
  return {
    story: titled(worst),
    cases: { shown: worst.name, all, written: storyWithoutSecrets(written as Scenario) },
  };
}

/** @returns Null if the story has no such case. @throws ScenarioError if the story has a mistake. */
export function otherCase(cases: LinkedCases, name: string): ShownCase | null {
  const [found] = casesOf(cases.written, undefined, { only: { name } }).cases;
  return found === undefined ? null : { story: titled(found), cases: { ...cases, shown: name } };
}

const titled = ({ story, label }: StoryCase): Scenario =>
  label === undefined ? story : { ...story, title: label };
