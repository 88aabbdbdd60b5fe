/**
 * Bugs of old releases, each as a short story: that release breaks it, and the first modelled release with
 * the fix does not. `docs/reference/bugs.md` describes those with an id. Two have none:
 * - `logged-and-not-counted` (3.8): between NEWLEADER and UPTODATE a server logs and acknowledges without applying, and its next
 *   vote has the zxid of its tree. So an acknowledged transaction can be lost although only the leader has crashed.
 * - `snap-over-a-longer-log` (3.4): a leader with an empty committed log sends a SNAP however far the learner is, and a restart
 *   replays what the learner has logged beyond it.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Release } from '../../../model/index.ts';
import {
  playStory,
  readStory,
  resolveScenario,
  runScenario,
  type Scenario,
  storyNamed as builtIn,
} from '../../../api/index.ts';
import { knownBugBehind } from '../../../scenarios/run/knownBug.ts';
import { convergenceOf } from '../../../search/fuzz/convergence.ts';
import { storedCase } from '../../search/storedCases.ts';
import { given } from '../../support/given.ts';

const folder = new URL('../../search/releases/', import.meta.url);

/** Those that the page shows are built in. */
function storyNamed(name: string): Scenario {
  const file = new URL(`${name}.yaml`, folder);
  return existsSync(file) ? readStory(readFileSync(file, 'utf8')).scenario : given(builtIn(name));
}

/** @returns The story in another release, which may not break the same property. */
function inRelease(story: Scenario, release: Release): Scenario {
  const { breaks: _breaks, ...others } = story;
  return { ...others, ensemble: { ...story.ensemble, release } };
}

const brokenIn = (name: string, release: Release): string | null => {
  const story = storyNamed(name);
  const [property] = story.breaks ?? [];
  const playing = property === undefined ? {} : { property };
  return playStory(resolveScenario(inRelease(story, release)), playing).failure?.property ?? null;
};

/** Story; releases that break it; the first one that does not. */
const bugs: readonly (readonly [string, readonly Release[], Release])[] = [
  ['zookeeper-1732', ['3.4.5'], '3.4.9'],
  ['snap-over-a-longer-log', ['3.4.5', '3.4.9'], '3.5.9'],
  ['zookeeper-1366', ['3.4.5', '3.4.9'], '3.5.9'],
  ['zookeeper-2355', ['3.4.9'], '3.5.9'],
  ['zookeeper-2959', ['3.4.9'], '3.4.14'],
  ['zookeeper-3104', ['3.4.5', '3.4.9'], '3.5.9'],
  ['refused-for-a-second', ['3.4.5', '3.4.9', '3.5.9'], '3.8.0'],
  ['zookeeper-3829', ['3.5.8'], '3.5.9'],
  ['zookeeper-3642', ['3.5.9'], '3.8.0'],
  ['zookeeper-3911', ['3.5.9'], '3.8.0'],
  ['zookeeper-2418', ['3.5.9'], '3.8.0'],
  ['zookeeper-4643', ['3.8.0'], '3.8.5'],
  ['zookeeper-4646', ['3.5.9', '3.8.0'], '3.8.5'],
  ['zookeeper-4685', ['3.8.0'], '3.8.5'],
  ['zookeeper-4394', ['3.8.0', '3.8.5'], '3.9.3'],
  ['logged-and-not-counted', ['3.8.0', '3.8.5'], '3.9.3'],
  ['zookeeper-4712-in-3-5', ['3.5.9', '3.8.0', '3.8.5'], '3.9.3'],
  ['zookeeper-4712-in-3-8', ['3.8.0', '3.8.5'], '3.9.3'],
  ['zookeeper-4925', ['3.9.3'], '3.9.5'],
];

describe('bugs of releases', () => {
  it.each(bugs)('%s breaks in %j, and not in %s', (name, broken, fixed) => {
    const { breaks } = storyNamed(name);
    for (const release of broken) expect([release, brokenIn(name, release)]).toEqual([release, breaks?.[0]]);
    expect(brokenIn(name, fixed)).toBeNull();
    expect(brokenIn(name, '3.9.5')).toBeNull();
  });

  it.each([
    ['zookeeper-2355', 'ZOOKEEPER-2355', '3.4.14', ['3.4.11', '3.5.4', '3.6.0']],
    ['zookeeper-2959', 'ZOOKEEPER-2959', '3.4.14', ['3.4.13', '3.5.4', '3.6.0']],
    ['zookeeper-3104', 'ZOOKEEPER-3104', '3.5.5', ['3.5.5', '3.6.0']],
    ['zookeeper-3642', 'ZOOKEEPER-3642', '3.5.10', ['3.5.10', '3.6.3', '3.7.0']],
    ['zookeeper-3911', 'ZOOKEEPER-3911', '3.5.10', ['3.5.10', '3.6.3', '3.7.0']],
    ['zookeeper-4646', 'ZOOKEEPER-4785', '3.8.5', ['3.8.5', '3.9.2']],
    ['zookeeper-4394', 'ZOOKEEPER-4394', '3.9.3', ['3.9.3']],
    ['zookeeper-4712-in-3-5', 'ZOOKEEPER-4712', '3.9.3', ['3.9.3']],
    ['zookeeper-4925', 'ZOOKEEPER-4925', '3.9.4', ['3.9.4']],
  ])('the cause of %s is %s, first modelled as fixed in %s', (name, bug, fixedIn, fixedInReleases) => {
    const { breaks, ...story } = storyNamed(name);
    expect(knownBugBehind(resolveScenario(story), breaks?.[0] ?? '')).toEqual({
      names: [bug],
      fixedIn,
      fixedInReleases,
    });
  });

  it('each story of the folder is tested here', () => {
    const files = readdirSync(folder).map((file) => file.replace('.yaml', ''));
    const tested = [...bugs.map(([name]) => name), 'dead-log-writer'];
    expect(files.filter((name) => !tested.includes(name))).toEqual([]);
  });

  it.each([
    ['3.4.5', 'down'],
    ['3.4.9', 'FOLLOWING'],
  ] as const)(
    'ZOOKEEPER-1653 in %s: who dies between its snapshot and its epoch is then %s',
    (release, state) => {
      const story = inRelease(storyNamed('zookeeper-1653'), release);
      const { isOk } = runScenario(resolveScenario({ ...story, expect: [{ state: { 3: state } }] }));
      expect(isOk).toBe(true);
    },
  );

  it('in 3.8.0 a log writer that died before UPTODATE stays dead after it', () => {
    expect(brokenIn('dead-log-writer', '3.8.0')).toBeNull();
  });
});

it('a run of 3.4.5 names why it did not recover', () => {
  const { verdict } = storedCase('a late leader in 3.4.5');
  expect(verdict).toEqual({
    kind: 'unrecoverable',
    because: { id: 'fuzz.lateLeader', params: { leader: 4 } },
  });
});

it('servers of 3.4.5 that cannot join a leader of another round violate a property, by a known bug', () => {
  const { played, resolved, swarm } = storedCase('votes of two rounds in 3.4.5');
  const { property } = given(played.failure);
  expect([property, knownBugBehind(resolved, property)?.names]).toEqual([
    'a write reaches every server',
    // With any one of these fixes, and also with other delays, they join.
    ['ZOOKEEPER-1732', 'ZOOKEEPER-3756', 'ZOOKEEPER-3140'],
  ]);
  expect(convergenceOf(played.run, given(swarm))).toEqual({
    kind: 'unrecoverable',
    because: { id: 'fuzz.differentVotes', params: { servers: [1, 2] } },
  });
});
