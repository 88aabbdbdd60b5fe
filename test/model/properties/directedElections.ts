/** Small elections, each of which leads straight to one bug. */
import { type EnsembleServer, makeZxid, type VariantName } from '../../../model/index.ts';
import type { Latency } from '../../../sim/index.ts';
import { ensemble } from '../ensemble.ts';
import { type ObservedFault, start, startsInTurn, Story } from '../worlds.ts';

/** One small run in which the variant differs from the real protocol. */
interface Case {
  readonly variant: VariantName;
  /** Situations that only the real protocol reaches. */
  readonly prevents?: readonly string[];
  readonly servers: number | readonly EnsembleServer[];
  readonly steps: readonly ObservedFault[];
  readonly untilMs: number;
  readonly latency?: Latency;
}

const participant = (id: number, more: Partial<EnsembleServer> = {}): EnsembleServer => ({
  id,
  role: 'participant',
  ...more,
});
const together = (count: number): readonly ObservedFault[] => startsInTurn(count, 0);
const division: ObservedFault = {
  atMs: 0,
  fault: {
    kind: 'partition',
    sides: [
      [1, 2],
      [3, 4, 5],
    ],
  },
};
/** A leader started an epoch and logged nothing in it: equal zxids, different epochs. */
const newerEpoch = { currentEpoch: 2, zxid: makeZxid(1, 1) };
const olderEpoch = { currentEpoch: 1, zxid: makeZxid(1, 1) };

export const directedElections: readonly Case[] = [
  {
    variant: 'ZOOKEEPER-1419',
    servers: [participant(1, { disk: newerEpoch }), participant(2, { disk: olderEpoch })],
    steps: startsInTurn(2, 1_000),
    untilMs: 2_000,
  },
  {
    // 1 and 2 know nothing of each other; 3 has heard all three as soon as it has heard both.
    variant: 'ZOOKEEPER-975',
    servers: 3,
    steps: [
      { atMs: 0, fault: { kind: 'cut', from: 1, to: 2, ways: 'both' } },
      start(1, 0),
      start(2, 0),
      start(3, 1_000),
    ],
    untilMs: 5_000,
    latency: { kind: 'constant', us: 1_000 },
  },
  {
    // 3 leads round 6 and loses its power twice, so that no connection is closed. The first time LOOKING votes of round 6, sent last before, lift it
    // into that round; the second time only FOLLOWING ones come.
    variant: 'ZOOKEEPER-1514',
    servers: [1, 2, 3].map((id) => participant(id, { logicalClock: 5 })),
    steps: [
      ...together(3),
      { atMs: 2_000, fault: { kind: 'powerOff', process: 3, unsynced: 'lost' } },
      start(3, 2_000),
      { atMs: 4_000, fault: { kind: 'powerOff', process: 3, unsynced: 'lost' } },
      start(3, 4_000),
    ],
    untilMs: 6_000,
  },
  {
    variant: 'half-is-a-quorum',
    servers: 5,
    steps: [division, ...together(5)],
    untilMs: 5_000,
  },
  {
    variant: 'decide-without-quorum',
    servers: 5,
    steps: [division, ...together(5)],
    untilMs: 5_000,
  },
  {
    // 1 votes for 2 in round 1 and never hears of round 4, which 3 brings to 2.
    variant: 'count-any-round',
    servers: [
      participant(1),
      participant(2, { disk: olderEpoch }),
      participant(3, { logicalClock: 3 }),
      participant(4),
      participant(5),
    ],
    steps: [
      { atMs: 0, fault: { kind: 'cut', from: 1, to: 3, ways: 'both' } },
      start(1, 0),
      start(2, 0),
      { atMs: 900, fault: { kind: 'cut', from: 2, to: 1, ways: 'one' } },
      start(3, 1_000),
    ],
    untilMs: 10_000,
  },
  {
    variant: 'never-change-vote',
    prevents: ['vote changed'],
    servers: 3,
    steps: together(3),
    untilMs: 400_000,
  },
  {
    variant: 'ignore-higher-rounds',
    prevents: ['round adopted'],
    servers: [participant(1), participant(2, { logicalClock: 3 })],
    steps: together(2),
    untilMs: 400_000,
  },
  {
    variant: 'no-finalize-wait',
    prevents: ['last wait restarted'],
    servers: 5,
    steps: together(5),
    untilMs: 5_000,
  },
  {
    variant: 'ignore-decided-servers',
    prevents: ['joined a running ensemble'],
    servers: 5,
    steps: startsInTurn(5, 1_000),
    untilMs: 10_000,
  },
  {
    variant: 'keep-every-connection',
    prevents: ['connection left to the higher id'],
    servers: 5,
    steps: together(5),
    untilMs: 5_000,
  },
];

/** @returns The names of what broke, and of the places not reached. */
export function missedIn(
  { servers, steps, untilMs, latency }: Case,
  variantNames: readonly string[],
): readonly string[] {
  const story = new Story(ensemble(servers, { variants: variantNames }), steps, latency && { latency }).until(
    untilMs,
  );
  return story.verdicts.filter(({ held }) => !held).map(({ name }) => name);
}
