import type { ZabProcess } from '../../../model/index.ts';
import type { Property } from '../../../sim/index.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import type { Failure } from '../../run/failure.ts';
import { playStory } from '../../run/play.ts';

/**
 * Runs a story until a property is violated.
 *
 * @param options - `properties`: checked besides the built-in ones.
 * @returns The first property that must hold and did not, and when; null if none.
 * @throws ScenarioError if the story is wrong.
 */
export const breachOf = (
  story: Scenario,
  options: { readonly properties?: readonly Property<ZabProcess>[] } = {},
): Failure | null => playStory(resolveScenario(story), { parts: options }).failure;
