/** Bugs by their ids, and the release that each is at home in. */
import { describe, expect, it } from 'vitest';
import { fuzzSetting } from '../../cli/search/fuzzOptions.ts';
import { bugNamed, bugNames, DEFAULT_RELEASE, variants } from '../../model/index.ts';

describe('a bug', () => {
  it.each(['ZOOKEEPER-4643', 'zookeeper-4643', '4643'])('is found by %s', (word) => {
    expect(bugNamed(word)).toEqual({
      name: 'ZOOKEEPER-4643',
      release: '3.8.0',
      variants: ['ZOOKEEPER-4643'],
    });
  });

  it('is found by its JIRA id, too, where its variant has another name', () => {
    expect(bugNamed('4685')).toEqual({
      name: 'log-writer-first',
      release: '3.8.0',
      variants: ['log-writer-first'],
      needsRelease: true,
    });
  });

  it('may need no more than its release', () => {
    expect(bugNamed('3104')).toEqual({ name: 'ZOOKEEPER-3104', release: '3.4.9', variants: [] });
  });

  it.each([
    ['882', 'replay-one-more', DEFAULT_RELEASE],
    ['1081', 'ZOOKEEPER-335', DEFAULT_RELEASE],
    ['1277', 'no-rollover', DEFAULT_RELEASE],
    ['1366', 'ZOOKEEPER-1366', '3.4.9'],
    ['2872', 'ZOOKEEPER-2872', '3.5.9'],
    ['3756', 'ZOOKEEPER-3756', '3.5.7'],
    ['4785', 'ZOOKEEPER-4785', '3.8.0'],
  ])('%s is %s in %s', (id, name, release) => {
    expect(bugNamed(id)).toMatchObject({ name, release });
  });

  it('needs no profile; with a single search it chooses its own', () => {
    const typed = [{ bug: '1208' }, { bug: '596' }, { bug: '335' }, { bug: '1208', profile: 'network' }];
    expect(typed.map((one) => fuzzSetting(one).profile)).toEqual(['all', 'all', 'all', 'network']);
    expect(typed.map((one) => fuzzSetting({ ...one, search: 'phases' }).profile)).toEqual([
      'sessions',
      'disk',
      'writes',
      'network',
    ]);
  });

  it('with an unknown name is not found', () => {
    expect(['', '1', 'ZOOKEEPER', 'nonsense', '4643x'].map(bugNamed)).toEqual([null, null, null, null, null]);
  });

  it('each variant is one, and each name is known', () => {
    for (const { name } of variants) expect(bugNamed(name)?.variants).toEqual([name]);
    for (const name of bugNames) expect(bugNamed(name)).not.toBeNull();
  });
});
