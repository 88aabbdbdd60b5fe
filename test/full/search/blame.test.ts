/** Each known bug is hidden among all open bugs, and the report of its failure is held against replays of its story. */
import { expect, it } from 'vitest';
import { playStory, resolveScenario, type Scenario, seedOfCase } from '../../../api/index.ts';
import { defaultSearch, type Exhibit, exhibits } from '../../../bench/score/exhibits.ts';
import { openBugs } from '../../../model/index.ts';
import { harmsOf } from '../../../scenarios/run/harm/harmsOf.ts';
import { micros } from '../../../scenarios/story/syntax/latencyText.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import { optionsOfBug } from '../../../search/fuzz/swarm.ts';
import { SHRINK_ATTEMPTS_MAX } from '../../../search/subject.ts';
import { storedFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { given } from '../../support/given.ts';
import { oneIn } from '../../support/amount.ts';

const SEED = process.env['ZABLAB_PROPERTY_SEED'] ?? '1';
/** A bug that takes more runs is tested with its stored failure, if it has one. */
const RUNS = { withStored: 15, withoutStored: 300 };
/** A `hold` or a write has its line a little later. */
const TOLD_AT_ONCE = [
  'kill',
  'restart',
  'powerOff',
  'pause',
  'partition',
  'cut',
  'reset',
  'slowDisk',
  'reconfig',
  'settle',
];

const withBugs = (story: Scenario, variants: readonly string[]): Scenario => ({
  ...story,
  bugs: 'fixed',
  ensemble: { ...story.ensemble, variants },
});

/** @returns The first failure that the hidden bug has a part in, shrunk; null if the search finds none. */
async function found(bug: Exhibit, runs: number) {
  const subject = defaultSearch({ ...optionsOfBug(bug), bugs: 'as-released' });
  const others = [...bug.others, ...openBugs].filter((name) => !bug.variants.includes(name as never));
  for (let run = 0; run < runs; run++) {
    const drawn = subject.draw(seedOfCase(SEED, run));
    if (drawn.program !== undefined) continue;
    const { failure, failed = drawn } = await subject.play(drawn);
    if (failure === null) continue;
    const { property } = failure;
    const without = playStory(resolveScenario(withBugs(failed.story, others)), {
      property,
      eventsMax: 100_000,
    });
    if (bug.variants.length > 0 && without.failure !== null) continue;
    const shrunk = await subject.shrink(failed, property, {
      find: 'any',
      attemptsMax: SHRINK_ATTEMPTS_MAX / 10,
    });
    return shrunk && { story: shrunk.story, property, toldUntilUs: Number.POSITIVE_INFINITY };
  }
  return null;
}

/** @returns Null if the stored story violates no property. Unlike a shrunk story, it may have steps after its failure. */
function stored({ name }: Exhibit) {
  const alone = storedFailure(name);
  if (alone === null) return null;
  const story: Scenario = { ...alone, bugs: 'as-released' };
  const { failure } = playStory(resolveScenario(story));
  return failure && { story, property: failure.property, toldUntilUs: failure.atUs };
}

const PART = 6;
const chosen = oneIn(20, exhibits);
const parts = Array.from({ length: Math.ceil(chosen.length / PART) }, (_, at) =>
  chosen.slice(at * PART, (at + 1) * PART),
);

it.each(parts.map((bugs) => [bugs.map(({ name }) => name).join(', '), bugs] as const))(
  '%s',
  async (_, bugs) => {
    const checked: string[] = [];
    for (const bug of bugs) {
      const kept = stored(bug);
      const one = (await found(bug, kept === null ? RUNS.withoutStored : RUNS.withStored)) ?? kept;
      if (one === null) continue;
      const { story, property, toldUntilUs } = one;
      const resolved = resolveScenario(story);
      const { failure } = playStory(resolved, { property });
      const { mistake, goesAwayWithout, harms, explanation } = inquire(resolved, given(failure));
      const about = `${bug.name}: ${JSON.stringify(story)}`;
      const reported = given(harms).map(({ name }) => name);
      const effectsWith = (variants: readonly string[]): readonly string[] => {
        const replay = resolveScenario(withBugs(story, variants));
        if (reported.length > 0)
          return harmsOf(replay).flatMap(({ name }) => (reported.includes(name) ? name : []));
        return playStory(replay, { property }).failure === null ? [] : [property];
      };
      const on = [
        ...new Set([...(story.ensemble.variants ?? []), ...(story.bugs === 'as-released' ? openBugs : [])]),
      ];
      const named = mistake?.known?.names ?? mistake?.switchedOn ?? goesAwayWithout;
      const switchable = named.filter((name) => on.includes(name));
      // Without names, the release must do it by itself. A story cannot switch off a bug of its release.
      // The hidden bug is not blamed if it only sets the scene for another, such as by electing another leader.
      const alsoNeeded = (mistake?.alsoNeeded ?? []).filter((name) => on.includes(name));
      const scene = named.length > 0 ? [...(story.ensemble.variants ?? []), ...alsoNeeded] : [];
      expect(
        [...effectsWith(switchable), ...effectsWith([...new Set([...switchable, ...scene])])],
        about,
      ).not.toEqual([]);
      const isSwitchable = named.length > 0 && switchable.length === named.length;
      expect(isSwitchable ? effectsWith(on.filter((name) => !named.includes(name))) : [], about).toEqual([]);
      // A kill that comes before the first start finds no server, so there is nothing to say of it.
      const first = story.steps.findIndex((step) => !('kill' in step && 'at' in step && step.at === '0s'));
      const times = story.steps
        .slice(first)
        .flatMap((step) =>
          'at' in step && TOLD_AT_ONCE.some((verb) => verb in step) ? micros(step.at) : [],
        );
      expect(
        times.filter((us) => us <= toldUntilUs && !explanation.lines.some(({ atUs }) => atUs === us)),
        about,
      ).toEqual([]);
      checked.push(bug.name);
    }
    expect(checked).not.toEqual([]);
  },
);

it('a bug is named although the story ends in a storm of votes once all bugs are off', () => {
  const resolved = resolveScenario({
    zablab: 3,
    ensemble: { servers: 2, spare: [3, 4], standaloneEnabled: false, variants: ['ZOOKEEPER-1699'] },
    network: { latency: '1ms' },
    disk: { sync: '1ms' },
    bugs: 'as-released',
    steps: [
      { at: '0s', start: [1, 2, 4] },
      { at: '1s', reconfig: { remove: [1], through: 2, by: 2 } },
      { at: '2s', reconfig: { add: [1, 4], observers: [2], through: 2, by: 2 } },
      { at: '2s', cut: [1, 2] },
    ],
    until: '373s',
  });
  const { mistake, procedure } = inquire(resolved, given(playStory(resolved).failure));
  expect([mistake?.switchedOn, procedure]).toEqual([['ZOOKEEPER-1699'], null]);
});
