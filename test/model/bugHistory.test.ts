/** Which releases have a bug: the records, and the modelled releases beside them. */
import { describe, expect, it } from 'vitest';
import { nextFixing, losesFixes, originOf, releasesFixing } from '../../model/bugs/affected.ts';
import { causeRecords } from '../../model/bugs/causes.ts';
import { suspectsIn } from '../../model/bugs/fixes.ts';
import { ofRules } from '../../model/bugs/ofRules.ts';
import { bugRecords, fixedIn, fixesAfter, hasBug, releases, rulesOfFixes } from '../../model/index.ts';

it.each([
  ['ZOOKEEPER-2872', ['3.4.14', '3.5.9'], ['3.5.10', '3.6.0', '3.6.3', '3.10.0']],
  ['ZOOKEEPER-3911', ['3.4.10', '3.4.14', '3.5.3', '3.6.2'], ['3.4.9', '3.5.2', '3.5.10', '3.6.3', '3.7.0']],
  ['zookeeper-4685', ['3.5.10', '3.7.2', '3.8.4', '3.9.1'], ['3.5.9', '3.6.2', '3.8.5', '3.9.2']],
  ['ZOOKEEPER-4394', ['3.8.6', '3.9.2'], ['3.6.0', '3.9.3']],
  ['ZOOKEEPER-4925', ['3.9.3'], ['3.6.3', '3.9.2', '3.9.4']],
  ['ZOOKEEPER-1653', ['3.4.5', '3.5.0', '3.9.5'], ['3.3.6', '3.4.6', '3.4.14']],
  ['ZOOKEEPER-1699', [], ['3.4.14', '3.5.0']],
  ['child-lost-in-replay', ['3.8.5', '3.9.4'], ['3.8.4', '3.9.3']],
  ['half-is-a-quorum', [], ['3.9.5']],
])('%s is in %j, and not in %j', (bug, affected, spared) => {
  expect(affected.filter((release) => hasBug(bug, release) !== true)).toEqual([]);
  expect(spared.filter((release) => hasBug(bug, release) !== false)).toEqual([]);
});

it.each([
  ['ZOOKEEPER-2872', '3.3.6'],
  ['restart-forgets-pending', '3.5.0'],
  ['ZOOKEEPER-2872', '3.5'],
  ['constructor', '3.5.9'],
])('history does not say whether %s is in %s', (bug, release) => {
  expect(hasBug(bug, release)).toBeNull();
});

it('several bugs are fixed by the first release of each line that has all their fixes', () => {
  expect(releasesFixing(['ZOOKEEPER-2418', 'ZOOKEEPER-3642'])).toEqual(['3.6.3', '3.7.0']);
  expect(releasesFixing(['ZOOKEEPER-2418', 'ZOOKEEPER-4882'])).toEqual([]);
  const next = ['3.7.2', '3.8.4', '3.9.0'].map((release) => nextFixing(['ZOOKEEPER-4785'], release));
  expect(next).toEqual(['3.8.5', '3.8.5', '3.9.2']);
});

it('a higher number is no upgrade if it lacks a fix', () => {
  expect([losesFixes('3.5.10', '3.6.2'), losesFixes('3.8.6', '3.9.1'), losesFixes('3.5.9', '3.6.4')]).toEqual(
    [true, true, false],
  );
});

describe('the records', () => {
  it('with a JIRA id as their name have a history, and no sentence names releases in its place', () => {
    const wrong = Object.entries(causeRecords).filter(
      ([name, { sentence, history, isOpen }]) =>
        /3\.\d+\.\d|releases so far/.test(sentence) ||
        (name.startsWith('ZOOKEEPER-') && (history?.fixed ?? isOpen) === undefined),
    );
    expect(wrong.map(([name]) => name)).toEqual([]);
  });

  it('are searched for in a release that has their bug', () => {
    const wrong = bugRecords.filter(({ name, release }) => release && hasBug(name, release) !== true);
    expect(wrong).toEqual([]);
  });

  it.each(releases)('say that %s has a bug exactly if its model lacks the fix', (release) => {
    const withFix = bugRecords.filter(({ fix, isOpen }) => fix !== undefined && isOpen === undefined);
    const names = withFix.map(({ name }) => name);
    const suspects = suspectsIn(release);
    expect(names.filter((name) => suspects.includes(name))).toEqual(
      names.filter((name) => hasBug(name, release)),
    );
    const rules = Object.keys(ofRules);
    expect(rules.filter((rule) => Object.keys(rulesOfFixes([rule], release)).length > 0)).toEqual(
      rules.filter((rule) => hasBug(rule, release)),
    );
    expect(suspects.filter((name) => originOf(name) === null)).toEqual([]);
  });

  it('deny a bug whose fix changes a modelled release only where the fix changes more than the bug', () => {
    const denied = releases.flatMap((release) =>
      fixesAfter(release).flatMap((name) => (hasBug(name, release) === false ? `${name} ${release}` : [])),
    );
    const before393 = releases.slice(0, releases.indexOf('3.9.3'));
    expect(denied.toSorted()).toEqual(
      [
        ...before393.map((release) => `ZOOKEEPER-4925 ${release}`),
        // They look a name up again, but only after a failure.
        'ZOOKEEPER-1506 3.4.9',
        'ZOOKEEPER-1506 3.4.14',
        // They look their own name up at other times.
        ...releases.slice(0, releases.indexOf('3.6.2')).map((release) => `ZOOKEEPER-4728 ${release}`),
        ...['3.4.5', '3.4.6', '3.4.9', '3.4.14'].map((release) => `ZOOKEEPER-3991 ${release}`),
        // They load their data from disk again.
        'ZOOKEEPER-3642 3.4.5',
        'ZOOKEEPER-3642 3.4.6',
        'ZOOKEEPER-4712 3.4.5',
        'ZOOKEEPER-4712 3.4.6',
        'ZOOKEEPER-4712 3.4.9',
      ].toSorted(),
    );
  });
});

it('a release that lacks a bug is suspected of the rules that its fix changes', () => {
  expect(suspectsIn('3.6.4')).toContain('gapsRefused');
  expect(suspectsIn('3.6.4')).not.toContain('ZOOKEEPER-4925');
  expect(suspectsIn('3.6.4', ['3.9.3'])).toContain('ZOOKEEPER-4925');
  expect(fixedIn(['gapsRefused'], '3.6.4')).toBe('3.9.4');
});
