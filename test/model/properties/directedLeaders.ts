/** Small stories that lead into the windows of discovery, and of a leader that should give up. Server 3 leads first: its sid is the highest of the voters. */
import type { Directed } from './directedStories.ts';
import { after, atMs, cuts, fails, heal, kill, parts, starts, story, when, writes } from './storyVerbs.ts';

/** 3 is cut off from all voters as it becomes LEADING; the observers follow it. 1 and 2 start the same epoch. */
const withoutVoters = story(3, 2, [
  when('stateChanged', { by: 3, where: { to: 'LEADING' } }, cuts(3, 1)),
  after(0, cuts(3, 2)),
]);

export const directedLeaders: readonly Directed[] = [
  {
    variant: 'ZOOKEEPER-2959',
    story: withoutVoters,
  },
  {
    variant: 'observers-count',
    story: withoutVoters,
  },
  {
    // No server receives the epoch that 3 proposes; 1 and 2 start it, too.
    variant: 'ZOOKEEPER-1192',
    story: story(3, 0, [when('epochProposed', { by: 3 }, parts([3], [1, 2]))]),
  },
  {
    // 1 and 2 promise epoch 1 to 3, which dies. The next leader proposes it again, to servers that have promised it.
    variant: 'ZOOKEEPER-1343',
    reaches: ['elected but not established'],
    story: story(3, 0, [
      when('ackEpochSent', { by: 1 }, kill(3)),
      after(0, kill(2)),
      after(100, { kind: 'disk', process: 2, disk: { kind: 'wipe' } }),
      after(0, starts(2)),
    ]),
  },
  {
    // 2 proposes epoch 2, and no server receives it. 3 leads 1 in epoch 2, too, with 1.4, which 2 lacks and does not ask for: it claims 2.0.
    variant: 'bump-zxid-before-quorum',
    story: story(3, 0, [
      atMs(1_000, writes(3, 2)),
      atMs(2_000, parts([3], [1, 2])),
      atMs(2_010, writes(3)),
      when('epochProposed', { by: 2 }, parts([1], [2], [3])),
      after(100, { kind: 'heal', between: [1, 3] }),
      atMs(12_000, heal),
    ]),
  },
  {
    // 3 lacks what 1 has. It is elected again and again, and each time gives up when it learns that.
    variant: 'vote-by-id',
    story: story(
      3,
      0,
      [atMs(1_000, kill(3)), atMs(3_000, writes(2)), atMs(4_000, kill(2)), atMs(4_000, starts(3))],
      { untilMs: 60_000 },
    ),
  },
  {
    // No server follows 3 now, and it leads on; 1 comes back, and finds no quorum that looks for a leader.
    variant: 'no-step-down',
    story: story(3, 0, [atMs(2_000, kill(1)), atMs(2_000, kill(2)), atMs(4_000, starts(1))], {
      untilMs: 60_000,
    }),
  },
  {
    // 1 comes back, and looks for a quorum without end.
    variant: 'ignore-decided-servers',
    story: story(3, 0, [atMs(1_000, kill(1)), atMs(2_000, writes(3)), atMs(4_000, starts(1))], {
      untilMs: 100_000,
    }),
  },
  {
    // 1 has 1.4, which is committed, and 2 has not; but 2 has the higher sid.
    variant: 'vote-ignores-zxid',
    story: story(3, 0, [
      atMs(1_000, writes(3, 2)),
      atMs(2_000, parts([2], [1, 3])),
      atMs(2_010, writes(3)),
      atMs(2_500, { kind: 'powerOff', process: 3, unsynced: 'lost' }),
      atMs(2_600, heal),
    ]),
  },
  {
    // 3 is deposed and does not notice; it continues taking writes.
    variant: 'no-step-down',
    story: story(
      3,
      0,
      [atMs(1_000, writes(3)), atMs(2_000, parts([3], [1, 2])), atMs(6_000, heal), atMs(7_000, writes(3))],
      { untilMs: 80_000 },
    ),
  },
  {
    // 3 can no longer write its log, 1 is down, and 2 alone is not a quorum.
    variant: 'ZOOKEEPER-2247',
    story: story(
      3,
      0,
      [atMs(1_000, writes(3)), atMs(2_000, kill(1)), atMs(2_500, fails(3)), atMs(2_600, writes(3))],
      { untilMs: 80_000 },
    ),
  },
];
