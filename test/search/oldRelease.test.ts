/** A search of an old release must not call one of its known bugs new. */
import { expect, it } from 'vitest';
import { rulesOf } from '../../model/bugs/ownRules.ts';
import { DEFAULT_RELEASE, type Release } from '../../model/index.ts';
import { publishedReleases } from '../../model/nearestRelease.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { withFixed } from '../../search/subjects/accepting.ts';
import { causeWith } from '../../search/subjects/causeOfFailure.ts';
import { storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { given } from '../support/given.ts';

const judged = (story: Scenario) => judgeStory(resolveScenario(story), { eventsMax: 100_000 });

const electionIn = (release: Release): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, release },
  steps: [{ at: '0s', start: 'all' }],
  until: '3s',
});

it.each(publishedReleases() as Release[])(
  'with all fixes, %s has the rules of the newest release',
  (release) => {
    const { rules } = resolveScenario(withFixed(electionIn(release), ['all'])).run.ensemble;
    const valuesOf = ({ name: _name, listsSecurePorts: _ofParser, ...all }: ReturnType<typeof rulesOf>) =>
      Object.fromEntries(Object.entries(all).filter(([, value]) => value));
    expect(valuesOf({ ...rulesOf(release), ...rules })).toEqual(valuesOf(rulesOf(DEFAULT_RELEASE)));
  },
);

it('3.4 elects a leader with the fix of ZOOKEEPER-3140 alone', () => {
  expect(judged(withFixed(electionIn('3.4.5'), ['ZOOKEEPER-3140'])).failure).toBeNull();
});

it.each([
  ['ZOOKEEPER-1513', [], 'known'],
  ['ZOOKEEPER-1732', ['ZOOKEEPER-1732'], 'asked'],
  ['log-writer-first', ['log-writer-first'], 'asked'],
])('the stored failure of %s is put down to that bug', (bug, asked, kind) => {
  const story = given(storedFailure(bug));
  const symptoms = [given(judged(story).failure).property];
  expect(causeWith({ story, symptoms, asked }, judged)).toMatchObject({ kind, bug });
});
