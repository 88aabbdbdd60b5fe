/**
 * Which variant breaks which property: no rule without a reason, no property without teeth. The variants of the election have a test of their
 * own (`variants.test.ts`).
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { properties, type Release, type VariantName, variants } from '../../../model/index.ts';
import { applySettings, readStory, resolveScenario, runScenario } from '../../../scenarios/index.ts';
import { directedLeaders } from './directedLeaders.ts';
import { directedPromises } from './directedPromises.ts';
import { directedSessions } from './directedSessions.ts';
import { directedRecovery } from './directedStories.ts';
import { type Outcome, outcomeOf, type PlayedStory } from './playedStory.ts';
import { randomStory } from './randomStories.ts';

/** Random stories with a variant on, until all these properties have broken. The first is broken in one story of ten, or more. */
interface Searched {
  readonly variant: VariantName;
  readonly kills: readonly string[];
  /** The first story: a hint that saves time, no more. 0 if absent. */
  readonly from?: number;
}

const searched: readonly Searched[] = [
  { variant: 'ZOOKEEPER-335', kills: ['one payload a zxid', 'log matching'] },
  { variant: 'forget-accepted-epoch', kills: ['epochs never decrease'] },
  { variant: 'forget-current-epoch', kills: ['epochs never decrease', 'history before NEWLEADER'] },
  { variant: 'epoch-is-round', kills: ['leadership uniqueness', 'global primary order'] },
  {
    variant: 'ZOOKEEPER-2845',
    kills: ['history consistency', 'primary integrity', 'nothing answered is lost'],
  },
  { variant: 'ZOOKEEPER-3911', kills: ['history before NEWLEADER'] },
  { variant: 'ZOOKEEPER-4646', kills: ['history before NEWLEADER'] },
  { variant: 'ZOOKEEPER-1282', kills: ['history before NEWLEADER', 'epochs never decrease'] },
  { variant: 'ZOOKEEPER-4394', kills: ['no bad state'] },
  { variant: 'ZOOKEEPER-3023', kills: ['history is applied before serving'] },
  { variant: 'ZOOKEEPER-2355', kills: ['contiguity'] },
  { variant: 'ZOOKEEPER-962', kills: ['no bad state'] },
  { variant: 'ZOOKEEPER-1156', kills: ['truncation durability'] },
  { variant: 'ZOOKEEPER-1319', kills: ['total order', 'local primary order'] },
  { variant: 'ZOOKEEPER-1136', kills: ['no bad state'] },
  { variant: 'no-trunc', kills: ['agreement'] },
  { variant: 'skip-initial-history', kills: ['prefix consistency'] },
  { variant: 'ack-before-sync', kills: ['acknowledged is synced'] },
  { variant: 'commit-out-of-order', kills: ['no bad state'] },
  { variant: 'no-rollover', kills: ['integrity'] },
  { variant: 'epoch-not-in-zxid', kills: ['integrity', 'primary integrity'] },
  { variant: 'deliver-at-proposal', kills: ['agreement'] },
  { variant: 'commit-queue-survives', kills: ['integrity'] },
  { variant: 'apply-twice', kills: ['integrity', 'total order'] },
];

/** Their stories are those of the page's gallery. */
const exhibited: readonly Searched[] = [
  { variant: 'ZOOKEEPER-480', kills: ['a leader counts itself'] },
  { variant: 'ZOOKEEPER-596', kills: ['contiguity'] },
  { variant: 'ZOOKEEPER-1144', kills: ['a leader counts itself'] },
  { variant: 'ZOOKEEPER-1270', kills: ['a leader counts itself'] },
  { variant: 'ZOOKEEPER-1367', kills: ['equal trees'] },
  { variant: 'ZOOKEEPER-1412', kills: ['answers are current'] },
  { variant: 'ZOOKEEPER-1496', kills: ['no ephemeral outlives its session'] },
  { variant: 'ZOOKEEPER-3125', kills: ['equal trees'] },
  { variant: 'ZOOKEEPER-3145', kills: ['equal trees'] },
  { variant: 'ZOOKEEPER-1699', kills: ['a change ends'] },
  { variant: 'ZOOKEEPER-1783', kills: ['a learner follows its configuration'] },
  { variant: 'ZOOKEEPER-1807', kills: ['quorum behind a decision'] },
  { variant: 'ZOOKEEPER-2172', kills: ['a learner follows its configuration'] },
  { variant: 'ZOOKEEPER-2212', kills: ['a learner follows its configuration'] },
  { variant: 'ZOOKEEPER-2819', kills: ['configurations form a chain'] },
  { variant: 'restart-forgets-pending', kills: ['no leader under an older configuration'] },
  { variant: 'pending-blocks-joining', kills: ['a write reaches everybody'] },
  { variant: 'activated-before-commit', kills: ['configurations form a chain'] },
  { variant: 'old-quorum-still-needed', kills: ['a write is answered'] },
  { variant: 'config-write-may-fail', kills: ['configuration never goes back'] },
  { variant: 'observer-keeps-leader', kills: ['a change ends'] },
  { variant: 'stale-vote-for-joiner', kills: ['a leader is established'] },
  { variant: 'epoch-by-old-quorum', kills: ['leadership uniqueness'] },
  { variant: 'joiner-round-ignored', kills: ['a leader is established'] },
  { variant: 'joiner-ahead-blocks', kills: ['a leader is established'] },
  { variant: 'late-voter-unanswered', kills: ['a leader is established'] },
  { variant: 'observer-acks-without-log', kills: ['leader completeness'] },
];

/** Invented bugs of reconfiguration, each with a story that the search found. */
const mutations: readonly Searched[] = [
  { variant: 'commit-with-old-quorum', kills: ['configurations form a chain'] },
  { variant: 'commit-with-new-quorum', kills: ['configurations form a chain'] },
  { variant: 'establish-with-old-quorum', kills: ['configurations form a chain'] },
  { variant: 'commit-after-hand-over', kills: ['no commit after a hand-over'] },
  { variant: 'two-changes-at-once', kills: ['one change at a time'] },
  { variant: 'version-counts-up', kills: ['one configuration per version'] },
  { variant: 'activate-older', kills: ['configuration never goes back'] },
  { variant: 'pending-not-stored', kills: ['no leader under an older configuration'] },
];

const stored = [
  ...exhibited.map((one) => ({ ...one, folder: 'tools/generate/gallery/exhibits' })),
  ...mutations.map((one) => ({ ...one, folder: 'test/model/membership/mutations' })),
];

const directed = [...directedLeaders, ...directedRecovery, ...directedSessions, ...directedPromises];

/** Beyond this many stories a variant counts as one that breaks nothing. */
const STORIES_MAX = 60;

const withVariant = (story: PlayedStory, variant: VariantName, release?: Release): PlayedStory => ({
  ...story,
  config: { ...story.config, variants: [variant], release: release ?? story.config.release },
});

/** @returns Of these properties those that break in no random story; and what breaks without the variant in those in which they break. */
function search({ variant, kills, from = 0 }: Searched): {
  readonly left: readonly string[];
  readonly wrong: readonly string[];
} {
  let left = kills;
  const wrong: string[] = [];
  for (let number = from; left.length > 0 && number < from + STORIES_MAX; number++) {
    const story = randomStory(number);
    const { broken } = outcomeOf(withVariant(story, variant), { untilBroken: left });
    const still = left.filter((name) => !broken.includes(name));
    if (still.length < left.length) wrong.push(...complaints(outcomeOf(story)));
    left = still;
  }
  return { left, wrong };
}

const complaints = ({ broken, stopped }: Outcome): readonly string[] =>
  stopped === null ? broken : [...broken, stopped];

/** For the title of a test. */
const titled = <T extends { readonly kills: readonly string[] }>(one: T) => ({
  ...one,
  broken: one.kills.join(', '),
});

describe('with the rule nothing breaks; without it', () => {
  it.each(searched.map(titled))('$variant breaks in random stories: $broken', (one) => {
    expect(search(one)).toEqual({ left: [], wrong: [] });
  });

  it.each(stored.map(titled))(
    '$variant breaks in its stored story: $broken',
    ({ variant, kills, folder }) => {
      const { breaks: _, ...story } = readStory(readFileSync(`${folder}/${variant}.yaml`, 'utf8')).scenario;
      const brokenWith = (names: string): readonly string[] =>
        runScenario(resolveScenario(applySettings(story, [`variants=${names}`]))).properties.flatMap(
          ({ name, mood, held }) => (mood !== 'sometimes' && !held ? [name] : []),
        );
      const needed = story.ensemble.variants?.filter((name) => name !== variant) ?? [];
      expect(brokenWith(needed.join())).toEqual([]);
      expect(brokenWith([variant, ...needed].join())).toEqual(expect.arrayContaining([...kills]));
    },
  );

  it.each(directed.map(titled))('$variant breaks in a story of its own: $broken', (one) => {
    const { variant, kills, reaches = [], release, story } = one;
    const withRule = outcomeOf(story);
    const withoutRule = outcomeOf(withVariant(story, variant, release));
    expect(complaints(withRule)).toEqual([]);
    expect(withoutRule.broken).toEqual(expect.arrayContaining([...kills]));
    expect(reaches.filter((name) => withRule.reached.includes(name))).toEqual([]);
    expect(reaches.filter((name) => !withoutRule.reached.includes(name))).toEqual([]);
  });
});

describe('the kill matrix', () => {
  const ofElection = ['one backed leader', 'honest tally', 'order of votes'];

  it('has each variant', () => {
    const names = variants.map(({ name }) => name);
    const inStories = ['ZOOKEEPER-5094', 'trunc-of-committed']; // In `test/releases`.
    const known = new Set<string>([
      ...[...searched, ...directed, ...stored].map(({ variant }) => variant),
      ...inStories,
      'replay-one-more', // It breaks nothing: `test/model/replayOneMore.test.ts`.
    ]);
    expect(names.slice(names.indexOf('ZOOKEEPER-335')).filter((name) => !known.has(name))).toEqual([]);
  });

  it('has each property', () => {
    const killed = new Set([...searched, ...directed, ...stored].flatMap(({ kills }) => kills));
    const wanted = properties.filter(({ mood }) => mood !== 'sometimes').map(({ name }) => name);
    expect(wanted.filter((name) => !killed.has(name)).sort()).toEqual([...ofElection].sort());
  });
});
