/** Drawn stories of formats 1 and 2 with overlapping faults. Their outcomes were recorded with the last kernel that knew those formats. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  readCapsule,
  readStory,
  replayCapsule,
  resolveScenario,
  runScenario,
  type Scenario,
  writeStory,
} from '../../api/index.ts';
import { oneIn } from '../support/amount.ts';

function outcomeOf(story: Scenario) {
  const { verdict, properties, expectations } = runScenario(resolveScenario(story));
  return {
    verdict,
    violated: properties.flatMap(({ name, mood, found }) =>
      mood !== 'sometimes' && found !== null ? name : [],
    ),
    unmet: expectations.flatMap(({ met }, index) => (met ? [] : index)),
  };
}

type Recorded = ReturnType<typeof outcomeOf> & { readonly about: string; readonly story: Scenario };

const textOf = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');
const recorded = textOf('olderStories.ndjson')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Recorded);

/** Only the number and the defaults. */
const renumbered = (story: Scenario): Scenario => ({
  ...story,
  zablab: 3,
  ...(story.zablab === 1 && {
    ensemble: { ...story.ensemble, clientExpiry: false },
    network: { ...story.network, partitions: 'stall' },
  }),
});

it.each(recorded)('$about, seed $story.seed: still $verdict', ({ about: _about, story, ...outcome }) => {
  expect(outcomeOf(story)).toEqual(outcome);
});

it.each(oneIn(4, recorded))(
  '$about, seed $story.seed: needs its migration, which can be saved',
  ({ about: _about, story, ...outcome }) => {
    expect(outcomeOf(renumbered(story))).not.toEqual(outcome);
    const saved = writeStory(readStory(JSON.stringify(story)).scenario);
    expect(saved).toContain('zablab: 3');
    expect(outcomeOf(readStory(saved).scenario)).toEqual(outcome);
  },
);

it('a capsule whose failure needs an implied end is replayed exactly', () => {
  const capsule = readCapsule(textOf('olderCapsule.zsim'));
  expect(capsule.story.zablab).toBe(3);
  expect(replayCapsule(capsule)).toMatchObject({ breaks: true, isExact: true });
});
