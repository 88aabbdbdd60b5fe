/** The cause and the remedy in a row of the table of guarantees, from written stories. */
import { describe, expect, it } from 'vitest';
import { readStory } from '../../../api/index.ts';
import type { HarmName } from '../../../scenarios/run/harm/harm.ts';
import { playStory } from '../../../scenarios/run/play.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import type { Found } from '../../../search/driver.ts';
import { brokenBy, faultsOf } from '../../../search/guarantees/breach.ts';
import { causeOf } from '../../../search/guarantees/cause.ts';
import { groupOf } from '../../../search/tally.ts';
import { storyOf } from '../../search/guarantees/storyOf.ts';
import { given } from '../../support/given.ts';

describe('the cause of a harm', () => {
  const WRITE = '{ at: 10s, write: { path: /x, value: "1" } }';

  /** @param kept - So many steps are the user's. */
  function examined(story: Scenario, kept: number, harm: HarmName = 'lost-write') {
    const resolved = resolveScenario(story);
    const failure = given(playStory(resolved).failure);
    const found: Found = {
      group: groupOf({ index: 0, failure, harm }),
      drawn: { story, kept },
      shrunk: {
        story,
        steps: story.steps.length,
        attempts: 1,
        eventsBefore: 1,
        eventsAfter: 1,
        isDone: true,
      },
      story,
      stopped: null,
      examined: { ...inquire(resolved, failure, { harm }), exhibit: { story, failure } },
    };
    const asking = {
      plan: { seed: '1', first: 0, runs: 1 },
      options: { story: { ...story, steps: story.steps.slice(0, kept) } },
    };
    return {
      broken: brokenBy(found)[0],
      faults: faultsOf(found.drawn).faultsText.en,
      cause: causeOf(found, harm, asking),
    };
  }

  it('is a key of the file, as the file spells it', () => {
    const story = storyOf('servers: 3, forceSync: false', [WRITE, '{ at: 10.1s, powerOff: all, for: 1s }']);
    expect(examined(story, 1)).toMatchObject({
      broken: { name: 'lost-write', faults: 1, needsFailingDisk: false },
      faults: 'power failure of all servers',
      cause: { kind: 'key', text: { en: 'your setting forceSync=no' }, remedy: { en: 'set forceSync=yes' } },
    });
  });

  it('is the lists of voters, also if they are equal again when the data differ', () => {
    const story = storyOf('servers: 3, spare: [4, 5]', [
      '{ at: 10s, roll: all, members: [1, 2, 3, 4, 5] }',
      '{ at: 2s, partition: [[3], [1, 2, 4, 5]], for: 30s }',
      '{ at: 56s, write: { through: 3, path: /x, value: "1" } }',
      '{ at: 70s, write: { through: 5, path: /y, value: "1" } }',
    ]);
    const resolved = resolveScenario(
      readStory(JSON.stringify({ ...story, seed: '3', until: '80s' })).scenario,
    );
    const { seen, procedure } = inquire(resolved, given(playStory(resolved).failure), {
      harm: 'different-data',
    });
    expect([seen[0]?.name, procedure?.blames]).toEqual(['different-data', 'lists']);
  });

  it('is the step that erases a disk', () => {
    const own = ['{ at: 12s, kill: 3 }', '{ at: 13s, loseDisk: 3 }', '{ at: 14s, start: 3 }'];
    const added = ['{ at: 5s, kill: 1, for: 10s }', WRITE, '{ at: 11s, kill: 2, for: 30s }'];
    expect(examined(storyOf('servers: 3', [...own, ...added]), 4)).toMatchObject({
      faults: 'crash ×2',
      cause: { kind: 'step', text: { en: 'your step 3 (loseDisk)' }, isExplained: true },
    });
  });

  it('is that step for each harm of the run, also for one that a fix would prevent', () => {
    const own = ['{ at: 20s, kill: 2 }', '{ at: 21s, loseDisk: 2 }', '{ at: 25s, start: 2 }'];
    const added = [
      '{ after: stateChanged by 3 with to LEADING, cut: [1, 3], for: 20s }',
      '{ at: 10s, write: { through: 3, path: /x, value: "1", count: 2 } }',
    ];
    const story = storyOf('servers: 3, tickTime: 1000, release: 3.8.0', [...own, ...added]);
    expect(examined(story, 4, 'different-data').cause).toMatchObject({
      text: { en: 'your step 3 (loseDisk)' },
    });
  });

  it('has no upgrade as its remedy if one of its bugs is not fixed', () => {
    const story = storyOf('servers: 3, tickTime: 1000, release: 3.5.9', [
      '{ at: 10s, write: { through: 3, path: /x, value: "1" } }',
      '{ after: logSynced with zxid 1.2, powerOff: [1, 2, 3], for: 5s }',
      '{ after: newLeaderAckSent by 2 with epoch 2, partition: [[3], [1, 2]], for: 35s }',
    ]);
    expect(examined(story, 1, 'different-data').cause).toMatchObject({
      bugs: ['ZOOKEEPER-3911', 'ZOOKEEPER-1549'],
      remedy: null,
    });
  });

  it('is a bug of the release, if a fix prevents it', () => {
    const story = storyOf('servers: 3, release: 3.9.5', [
      '{ at: 10s, write: { through: 3, path: /x, value: "1", session: kept } }',
      '{ at: 10s, failDisk: 2, for: 10ms }',
      '{ at: 20s, write: { path: /y, value: "1", through: 1, session: kept } }',
      '{ at: 30s, write: { through: 3, path: /z, value: "1" } }',
      '{ after: logSynced by 2 with zxid 1.6, powerOff: [1, 2], for: 5s }',
    ]);
    expect(examined(story, 1)).toMatchObject({
      broken: { faults: 2, needsFailingDisk: true },
      faults: 'disk error, power failure',
      cause: { kind: 'bug', bugs: ['deleted-log-stays-open'], remedy: null },
    });
  });
});
