/**
 * Shrunk failures of campaigns: each still breaks the same property, only because of the variant that it
 * names.
 */
import { describe, expect, it } from 'vitest';
import {
  playStory,
  resolveScenario,
  runScenario,
  type Scenario,
  shrinkStory,
  storyNamed,
} from '../../../api/index.ts';
import { oneIn } from '../../support/amount.ts';
import { given } from '../../support/given.ts';

const JIRA_IDS = [335, 962, 1154, 1156, 1192, 1282, 2355, 2845, 2959, 3911, 4394, 4646, 4712];
const INVENTED = [
  'ack-before-sync',
  'deliver-at-proposal',
  'half-of-two',
  'no-trunc',
  'observers-count',
  'vote-ignores-zxid',
];

const shrunk = [...JIRA_IDS.map((id) => `zookeeper-${id}`), ...INVENTED].map((file) => ({
  file,
  story: given(storyNamed(file)),
}));

const withoutVariants = (story: Scenario): Scenario => ({
  ...story,
  ensemble: { ...story.ensemble, variants: [] },
  breaks: [],
});

/** The plan and the digest, which are the same whether a fault ends by `for` or by a step of its own. */
function outcomeOf(story: Scenario) {
  const resolved = resolveScenario(story);
  const plan: unknown = JSON.parse(
    JSON.stringify(resolved.run, (key, value: unknown) => (key === '$for' ? undefined : value)),
  );
  return { plan, digest: runScenario(resolved).digest };
}

describe('shrunk stories', () => {
  it.each(oneIn(3, shrunk))('$file: breaks what it says, and nothing without its variant', ({ story }) => {
    const { isOk, properties } = runScenario(resolveScenario(story));
    const broken = properties.flatMap(({ name, mood, held }) => (mood === 'sometimes' || held ? [] : [name]));
    expect(broken.toSorted()).toEqual([...(story.breaks ?? [])].toSorted());
    expect(isOk).toBe(true);
    expect(playStory(resolveScenario(withoutVariants(story))).failure).toBeNull();
  });

  it.each(shrunk)(
    '$file: has no more than twelve steps, and no more than six delays of its own',
    ({ story }) => {
      expect(story.steps.length).toBeLessThanOrEqual(12);
      expect(story.decisions?.length ?? 0).toBeLessThanOrEqual(6);
    },
  );

  it.each(oneIn(21, shrunk))('$file: another shrink changes nothing', ({ story }) => {
    const again = shrinkStory(story, story.breaks?.[0] ?? '', { attemptsMax: 2_000 });
    expect(outcomeOf(given(again).story)).toEqual(outcomeOf(story));
  });
});
