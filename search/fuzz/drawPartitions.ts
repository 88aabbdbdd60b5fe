/** The search tries both kinds of partition. */
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';

/**
 * Links that stall, and deliver at once when they heal, fit more elections into a run, so they are the more frequent. In such a run only
 * a server ends a session. What the story has set stays.
 */
export function withPartitions(story: Scenario, seed: string): Scenario {
  if (new RandomChoices(seed, 'partitions').chance(30)) return story;
  const ensemble = { ...story.ensemble, clientExpiry: story.ensemble.clientExpiry ?? false };
  return { ...story, ensemble, network: { partitions: 'stall', ...story.network } };
}
