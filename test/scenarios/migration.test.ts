/** Drawn stories of formats 1 and 2 with overlapping faults. Their outcomes were recorded with the last kernel that knew those formats. */
import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  readCapsule,
  readStory,
  replayCapsule,
  resolveScenario,
  runScenario,
  type Scenario,
  writeStory,
} from '../../api/index.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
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
  .map((line) => JSON.parse(line) as Recorded)
  // The verdicts were recorded with the fixes.
  .map((recorded): Recorded => ({ ...recorded, story: { bugs: 'fixed', ...recorded.story } }));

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

describe('a story whose implied end depends on its seed', () => {
  // The end of the power failure also started the follower, which is server 1 with some seeds, and 2 with others.
  const text = `zablab: 2
ensemble: { servers: 3, tickTime: 500 }
steps:
  - { at: 0s, start: all }
  - { at: 2s, kill: a follower, for: 60s }
  - { at: 3s, powerOff: all, for: 1s }
  - { at: 7s, write: { path: /x, value: new } }
expect: [{ value: { at: 1, path: /x, is: new } }, { value: { at: 2, path: /x, is: new } }]
until: 10s
`;
  const seeds = ['1', '2', '3', '4', '5', '6'];
  const folder = folderWith({ 'old.yaml': text });
  afterAll(() => folder.remove());
  const type = (...words: string[]) => zablab(words, { directory: folder.path });

  it('passes with each seed that a program gives it, although the ends of one seed do not fit all', () => {
    const { scenario } = readStory(text);
    const verdicts = (story: Scenario) => new Set(seeds.map((seed) => outcomeOf({ ...story, seed }).verdict));
    expect(verdicts(scenario)).toEqual(new Set(['passed']));
    expect(verdicts(readStory(writeStory(scenario)).scenario)).toContain('failed');
  });

  it('passes with each seed as a link', async () => {
    const link = `https://example.org/#file=${storyToLink(parse(text) as Scenario)}`;
    for (const seed of seeds) expect(await type('run', link, '--seed', seed)).toMatchObject({ code: 0 });
  });

  it('passes under the other delays of a search', async () => {
    expect(await type('fuzz', 'old.yaml', '--runs', '20', '--faults', 'clock')).toMatchObject({ code: 0 });
  });
});
