/** A server finds damage where the real one reads its files, and nowhere else. */
import { describe, expect, it } from 'vitest';
import { beginRun, resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { releases } from '../../model/release.ts';
import { leaderlessIn } from '../../scenarios/run/account/leaderless.ts';
import {
  damagedBeforeTrunc,
  damagedFollowers,
  damagedLastRecord,
  damagedLeader,
  damagedOldFile,
  flip,
  storyOf,
  writes,
} from './confirmedStories.ts';
import { narrated } from './narrated.ts';
import { oneIn } from '../support/amount.ts';

const textOf = (story: Scenario): string => narrated(story).text;
const stoppedIn = (text: string): readonly number[] =>
  [...text.matchAll(/: (\d) reads its data from disk again/g)]
    .map(([, id]) => Number(id))
    .toSorted((a, b) => a - b);
const stopped = (story: Scenario): readonly number[] => stoppedIn(textOf(story));

describe('at the end of a role', () => {
  it.each(oneIn(5, releases))('followers of %s find a damaged record, and elect no leader', (release) => {
    const story: Scenario = {
      ...damagedFollowers({ release, tickTime: 500 }),
      until: '600s',
      expect: [{ state: { 1: 'LOOKING', 2: 'LOOKING' } }],
    };
    const text = textOf(story);
    expect(stoppedIn(text)).toEqual([1, 2]);
    expect(text).not.toMatch(/epoch 2/);
    expect(runScenario(resolveScenario(story)).verdict).toBe('passed');
  });

  it('a leader finds it too, and the others elect without it', () => {
    const story = storyOf({}, '60s', writes('1s'), flip('2s', 3, 3), { at: '3s', pause: 3, for: '15s' });
    const { text, violated } = narrated(story);
    expect(stoppedIn(text)).toEqual([3]);
    expect(text).toMatch(/2 leads epoch 2/);
    expect(violated).toEqual([]);
  });

  it('an ensemble that stays without a leader names the damaged servers', () => {
    const story = storyOf({}, '9s', writes('1s'), flip('2s', [1, 2], 3), { at: '3s', restart: 3 });
    const scenario = resolveScenario(story);
    const run = beginRun(scenario);
    run.advance(scenario.run.untilUs);
    expect(leaderlessIn(scenario.run, run)?.message).toMatch(
      /1 does not vote: its files are damaged; 2 does not/,
    );
  });

  it.each([
    [3, [1]],
    [10, []],
  ])('only the newest file is read: record %i from the end stops %j', (record, servers) => {
    const steps = [
      writes('1s'),
      { at: '2s', restart: 1 },
      writes('3s'),
      flip('4s', 1, record),
      { at: '5s', kill: 3 },
    ];
    expect(stopped(storyOf({}, '7s', ...steps))).toEqual(servers);
  });

  it.each([
    ['3.4.9', [1]],
    ['3.4.14', []],
  ])('a snapshot is read only by a release that loads all again: %s stops %j', (release, servers) => {
    const damage = { at: '2s', flipByte: 1, of: { file: 'snapshot.100000000' } };
    const first = { at: '2s', flipByte: 1, of: { file: 'snapshot.0' } };
    const steps = [
      writes('1s'),
      { ...first, optional: true },
      { ...damage, optional: true },
      { at: '3s', kill: 3 },
    ];
    expect(stopped(storyOf({ release }, '5s', ...steps))).toEqual(servers);
  });
});

describe('while a server looks for a leader', () => {
  const looking = (ensemble: object): Scenario =>
    storyOf(ensemble, '15s', writes('1s'), { at: '2s', kill: [1, 3] }, flip('8s', 2, 3), {
      at: '9s',
      start: 1,
    });

  it.each([
    [{}, []],
    [{ release: '3.4.9' }, []],
    [{ release: '3.4.5', tickTime: 500 }, [2]],
    [{ readOnlyMode: true }, [2]],
  ])('with %j, the election stops %j', (ensemble, servers) => {
    expect(stopped(looking(ensemble))).toEqual(servers);
  });
});

describe('a start', () => {
  it('fails for a wrong checksum of the last record', () => {
    expect(textOf(damagedLastRecord)).toMatch(/1 refuses to start: a record in its log/);
  });

  it('reads the file that ends at its snapshot, and no older one', () => {
    expect(textOf(damagedOldFile(3))).toMatch(/2 refuses to start/);
    expect(textOf(damagedOldFile(10))).toMatch(/2 leads epoch 3/);
  });
});

describe('a leader that reads a DIFF from its damaged log', () => {
  it.each(
    oneIn(
      3,
      [
        ['3.4.14', /3 sends 1 .*SNAP.*/],
        ['3.8.6', /3 sends 1 .*SNAP.*log on disk is damaged/],
        ['3.9.3', /3 drops 1: 3 reads what 1 lacks from its own log/],
      ],
      2,
    ),
  )('in %s', (release, line) => {
    const { text, violated } = narrated(damagedLeader({ release }));
    expect(text).toMatch(line);
    expect(violated).toEqual([]);
  });

  it('leaves out the rest of that log in 3.5, which looks for no gap', () => {
    expect(narrated(damagedLeader({ release: '3.5.9' })).violated).not.toEqual([]);
    expect(narrated({ ...damagedLeader({ release: '3.5.9' }), bugs: 'fixed' }).violated).toEqual([]);
  });
});

describe('a TRUNC', () => {
  it('ends the process if it meets damage', () => {
    expect(textOf(damagedBeforeTrunc(3))).toMatch(/3 reads its data from disk again.*\n.*3 exits.* 13/);
  });

  it('before 3.5.7 leaves a server that does not vote', () => {
    const text = textOf(damagedBeforeTrunc(3, { release: '3.5.6' }));
    expect(text).toMatch(
      /3 leaves 2: it has to cut its log, and its files are damaged\n.*3 reads its data from disk again/,
    );
    expect(text).not.toMatch(/exits/);
  });

  it('removes a damaged record that it cuts off', () => {
    const story = damagedBeforeTrunc(0);
    expect(stopped(story)).toEqual([]);
    expect(textOf(story)).toMatch(/TRUNC[^]*3 is up to date with 2/);
  });
});
