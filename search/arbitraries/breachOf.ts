import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { areProperties, optionsAfter, type OrIndex } from '../../scenarios/run/options.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { RunParts } from '../../scenarios/run/runWith.ts';
import type { PlainStory } from '../../scenarios/story/authored/plainStory.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import { hasExpectations } from '../subjects/expectations.ts';
import { judgeAlone, requireVerdict } from './judgeAlone.ts';

/**
 * Returns the first thing that goes wrong in a story: a violated property, also one that it lists in `breaks`; an expectation that is not met; or
 * an ensemble that stays without a leader.
 *
 * @param options - `properties`: checked besides the built-in ones.
 * @returns Null if the story passes.
 * @throws ScenarioError if the story is wrong. Error if there is no verdict; fast-check then draws another story, unless a request
 *   is refused without a fault.
 */
export function breachOf(story: PlainStory, options?: OrIndex<Pick<RunParts, 'properties'>>): Failure | null;
export function breachOf(story: PlainStory, ...rest: unknown[]): Failure | null {
  const options = optionsAfter<Pick<RunParts, 'properties'>>('breachOf', story, rest, {
    properties: areProperties,
  });
  const checked = checkScenario(story);
  const { properties = [] } = options;
  const first = hasExpectations(checked)
    ? playStory(resolveScenario(checked), { parts: { properties } }).failure
    : null;
  if (first !== null) return first;
  const judged = judgeAlone(checked, properties);
  requireVerdict(judged, (missed) => `no verdict: ${missed.map((one) => remarkText(one, 'en')).join('; ')}`);
  return judged.failure;
}
