/**
 * Capsules still break after the code has changed, because they keep the meaning of the random decisions. In
 * most of these cases the seed alone gives another run in which nothing breaks.
 */
import { describe, expect, it } from 'vitest';
import {
  type Capsule,
  capsuleOf,
  playStory,
  type Replay,
  replayCapsule,
  type ReplayOptions,
  resolveScenario,
} from '../../../api/index.ts';
import { ASSERTION, failureOf } from '../../../scenarios/run/failure.ts';
import { decisionLine } from '../../../search/capsule/lines.ts';
import { beginReplay } from '../../../search/capsule/replay.ts';
import {
  capsuleNamed,
  failing,
  pingsBefore,
  pingsTwice,
  syncsMore,
  votesOf3Twice,
  votesTwice,
  waitsLonger,
} from '../../search/capsules/capsules.ts';

interface Change {
  readonly name: string;
  readonly parts: ReplayOptions;
  readonly of: (capsule: Capsule) => Capsule;
}

const sameStory = (capsule: Capsule): Capsule => capsule;

const changes = {
  votes: { name: 'votes go out twice', parts: { protocol: votesTwice }, of: sameStory },
  pings: { name: 'pings go out twice', parts: { protocol: pingsTwice }, of: sameStory },
  waits: { name: 'the last wait of an election is longer', parts: { protocol: waitsLonger }, of: sameStory },
  handOver: {
    name: 'an item takes 100us from thread to thread',
    parts: {},
    of: (capsule) => ({ ...capsule, story: { ...capsule.story, handOver: '100us' } }),
  },
} satisfies Readonly<Record<string, Change>>;

const replays = new Map<string, Replay>();

function replayOf(name: string, change: Change): Replay {
  const key = `${name}, ${change.name}`;
  const replay = replays.get(key) ?? replayCapsule(change.of(capsuleNamed(name)), change.parts);
  replays.set(key, replay);
  return replay;
}

/** Whether it breaks with its seed and without recorded decisions. */
function breaksBySeed(name: string, { parts, of }: Change): boolean {
  const { story, failure } = of(capsuleNamed(name));
  return playStory(resolveScenario(story), { property: failure.property, parts }).failure !== null;
}

describe('the capsule breaks where the seed alone no longer does', () => {
  it.each([
    ['ZOOKEEPER-2845', changes.pings],
    ['ZOOKEEPER-2845', changes.waits],
    ['ZOOKEEPER-3911', changes.votes],
    ['ZOOKEEPER-3911', changes.handOver],
    ['ZOOKEEPER-4712', changes.votes],
    ['ZOOKEEPER-4712', changes.pings],
    ['apply-twice', changes.votes],
    ['apply-twice', changes.waits],
  ] as const)('%s, $name', (name, change) => {
    expect(breaksBySeed(name, change)).toBe(false);
    const { breaks, isExact, fidelity } = replayOf(name, change);
    expect({ breaks, isExact }).toEqual({ breaks: true, isExact: false });
    expect(fidelity.percent).toBeGreaterThan(80);
    expect(fidelity.percent).toBeLessThan(100);
    expect(fidelity.matched).toBeLessThan(fidelity.recorded);
  });
});

describe('a part of the recorded decisions may break where all of them no longer do', () => {
  it.each([
    ['apply-twice', { parts: { protocol: syncsMore }, of: sameStory, name: 'epochs are synced twice' }],
    [
      'ZOOKEEPER-2845',
      { parts: { protocol: pingsBefore }, of: sameStory, name: 'a ping goes before COMMIT' },
    ],
    [
      'ZOOKEEPER-3911',
      { parts: { protocol: votesOf3Twice }, of: sameStory, name: 'votes of 3 go out twice' },
    ],
  ] as const)('%s, $name', (name, change) => {
    expect(breaksBySeed(name, change)).toBe(false);
    expect(replayOf(name, change)).toMatchObject({ breaks: true, isExact: false });
    const { failure } = capsuleNamed(name);
    const run = beginReplay(change.of(capsuleNamed(name)), change.parts);
    while (failureOf(run, failure.property) === null && run.step());
    expect(failureOf(run, failure.property)?.property).toBe(failure.property);
  });
});

describe('what a replay reports', () => {
  it('for the same run: 100 %', () => {
    const capsule = capsuleNamed('ZOOKEEPER-335');
    const { isExact, fidelity, firstDifference, parting, isSameStory } = replayCapsule({
      ...capsule,
      digest: playedDigest(capsule),
    });
    expect({ isExact, firstDifference, parting, isSameStory }).toEqual({
      isExact: true,
      firstDifference: null,
      parting: null,
      isSameStory: true,
    });
    expect(fidelity.percent).toBe(100);
    expect(fidelity.recorded).toBe(capsule.decisions.length + capsule.faults.length);
  });

  it('for a run with the recorded events: 100 %, though its digest differs', () => {
    const { isExact, fidelity, firstDifference } = replayCapsule({
      ...capsuleNamed('ZOOKEEPER-335'),
      digest: '0123456789abcdef',
    });
    expect({ isExact, firstDifference }).toEqual({ isExact: false, firstDifference: null });
    expect(fidelity.percent).toBe(100);
  });

  it('for code that sends more: the first additional message', () => {
    const { firstDifference } = replayOf('ZOOKEEPER-3911', changes.votes);
    expect(firstDifference?.came?.meaning).toMatch(/^1→\d NOTIFICATION #2$/u);
    expect(firstDifference?.recorded).not.toEqual(firstDifference?.came);
  });

  it('for code that waits longer: the first later decision', () => {
    const { firstDifference } = replayOf('ZOOKEEPER-3911', changes.waits);
    const { recorded, came } = firstDifference ?? {};
    expect((came?.atUs ?? 0) - (recorded?.atUs ?? 0)).toBeGreaterThan(0);
  });

  it('as a line, with the numbers of clients', () => {
    const capsule = capsuleNamed('ZOOKEEPER-3911');
    const process = Math.max(...capsule.run.ensemble.servers.map(({ id }) => id)) + 1;
    const client = { meaning: `${process}→1 CLIENTREQUEST #2`, value: 1_500, atUs: 2_000_000 };
    expect(decisionLine(client, capsule)).toBe('client 1→1 CLIENTREQUEST #2: 1.5ms @2s');
  });

  it('whether the story resolves to another run', () => {
    expect(replayOf('ZOOKEEPER-3911', changes.handOver).isSameStory).toBe(false);
  });

  it('between which events the digests begin to differ, in blocks of 1,024', () => {
    expect(replayOf('ZOOKEEPER-4712', changes.pings).parting).toEqual({ first: 1, last: 1_024 });
  });

  it('that the story alone breaks, where the recorded decisions do not', () => {
    const capsule = capsuleNamed('ZOOKEEPER-2845');
    const late = capsule.decisions.map((decision) =>
      / dial election /u.test(decision.meaning) ? { ...decision, value: 3_600_000_000 } : decision,
    );
    expect(late).not.toEqual(capsule.decisions);
    const { breaks, isExact, fidelity } = replayCapsule({
      ...capsule,
      digest: '0123456789abcdef',
      decisions: late,
    });
    expect({ breaks, isExact }).toEqual({ breaks: true, isExact: false });
    expect(fidelity.percent).toBeLessThan(100);
  });

  it('an assertion that fails before the property breaks, and that the property does not break', () => {
    const capsule = capsuleNamed('ZOOKEEPER-335');
    const { breaks, isExact, failure } = replayCapsule(capsule, { protocol: failing });
    expect({ breaks, isExact }).toEqual({ breaks: false, isExact: false });
    expect(failure).toMatchObject({ property: ASSERTION, message: 'this code has changed too much' });
    expect(capsuleOf(capsule.story, capsule.failure, { parts: { protocol: failing } })).toBeNull();
    const objecting = { property: ASSERTION };
    expect(capsuleOf(capsule.story, objecting, { parts: { protocol: failing } })?.failure).toEqual(failure);
  });

  it('0 of 0 for a capsule without decisions, not 100 %', () => {
    const capsule = { ...capsuleNamed('ZOOKEEPER-3911'), decisions: [], faults: [] };
    const { fidelity } = replayCapsule(capsule, changes.votes.parts);
    expect(fidelity).toEqual({ matched: 0, recorded: 0, percent: 0 });
  });
});

describe('a file that goes beyond its story', () => {
  const capsule: Capsule = { ...capsuleNamed('ZOOKEEPER-335'), digest: '0123456789abcdef' };

  it('with a failure in a thousand hours, is replayed to the end of the story', {
    timeout: 20_000,
  }, () => {
    const failure = { ...capsule.failure, property: 'integrity', atUs: 3_600_000_000_000 };
    expect(replayCapsule({ ...capsule, failure }).breaks).toBe(false);
  });

  it('with one fault a thousand times, has it as often as its step', { timeout: 20_000 }, () => {
    const [last] = capsule.faults.slice(-1);
    if (last === undefined) throw new Error('the capsule has faults');
    const again = { ...last, behind: 'delivered 1→2 COMMIT #999999' };
    const faults = [...capsule.faults, ...Array.from({ length: 100_000 }, () => again)];
    expect(replayCapsule({ ...capsule, faults }).failure).toEqual(replayCapsule(capsule).failure);
  });
});

const playedDigest = ({ story, failure: { property } }: Capsule): string =>
  playStory(resolveScenario(story), { property }).run.world.digest();
