/** Small stories in which all servers agree, and a promise to a client is broken. Server 3 leads. */
import type { Fault } from '../../../sim/index.ts';
import { asks, creates, deletes, sets, slowsSnapshots } from './directedSessions.ts';
import type { Directed } from './directedStories.ts';
import { CLIENT } from './playedStory.ts';
import { after, atMs, cuts, heal, kill, slows, starts, story, when, writes } from './storyVerbs.ts';

const [FIRST, SECOND] = [CLIENT + 1, CLIENT + 2];

const bySecond = (fault: Fault): Fault => (fault.kind === 'command' ? { ...fault, process: SECOND } : fault);

const watches = (server: number): Fault => asks(server, { type: 'getData', path: '/a', watch: true });

export const directedPromises: readonly Directed[] = [
  {
    // Only 1 has synced when its ACK arrives.
    variant: 'own-ack-at-proposal',
    story: story(3, 0, [atMs(1_000, slows(3, 50)), after(0, slows(2, 50)), after(100, writes(1))]),
  },
  {
    variant: 'version-of-applied-znode',
    story: story(3, 0, [
      atMs(1_000, asks(3, creates('/a'))),
      atMs(2_000, asks(3, { type: 'setData', path: '/a', data: 'one', version: 0 })),
      after(0, asks(3, { type: 'setData', path: '/a', data: 'two', version: 0 })),
    ]),
  },
  {
    variant: 'multi-not-undone',
    story: story(3, 0, [
      atMs(
        1_000,
        asks(3, {
          type: 'multi',
          parts: [creates('/a') as never, { type: 'check', path: '/none', version: 0 }],
        }),
      ),
      atMs(2_000, asks(3, { type: 'exists', path: '/a', watch: false })),
    ]),
  },
  {
    // Both clients ping 1 between the same two pings of the leader.
    variant: 'first-touch-only',
    story: story(3, 0, [
      atMs(1, starts(SECOND)),
      atMs(1_020, asks(1, creates('/a', 1))),
      after(0, bySecond(asks(1, creates('/b', 1)))),
    ]),
  },
  {
    // 2 restarts from a fuzzy snapshot that has the ephemeral znode, and then leads while its session is closed.
    variant: 'ephemerals-not-indexed',
    story: story(
      3,
      0,
      [
        atMs(900, slowsSnapshots(2, 300)),
        atMs(1_000, asks(1, creates('/a', 1))),
        ...['/b', '/c', '/d', '/e', '/f', '/g'].map((path) => after(20, asks(1, creates(path)))),
        when('snapshotTaken', { by: 2, where: { reason: 'snapCount' } }, asks(1, deletes('/b'))),
        after(2_000, { kind: 'restart', process: 2 }),
        after(2_000, kill(3)),
        after(5_000, asks(1, { type: 'closeSession' })),
      ],
      { snapCount: 8 },
    ),
  },
  {
    variant: 'watch-fires-again',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a'))),
      after(100, watches(1)),
      after(100, asks(1, sets('/a'))),
      after(100, asks(1, sets('/a'))),
    ]),
  },
  {
    // The znode changes while the client moves from 1 to 2. After that the client only pings.
    variant: 'watch-gap',
    story: story(
      3,
      0,
      [
        atMs(1_000, asks(1, creates('/a'))),
        after(100, watches(1)),
        after(100, asks(1, sets('/a'))),
        when('proposed', { nth: 3 }, kill(1)),
      ],
      { untilMs: 60_000 },
    ),
  },
  {
    // The first write waits between 1 and the leader while the client moves to 2 and writes again.
    variant: 'moved-session-writes',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a'))),
      atMs(2_000, cuts(1, 3)),
      after(0, asks(1, sets('/a'))),
      after(20, asks(2, sets('/a'))),
      after(100, heal),
    ]),
  },
  {
    variant: 'sessions-not-taken-over',
    story: story(3, 0, [atMs(1_000, asks(1, creates('/a', 1))), atMs(2_000, kill(FIRST)), after(0, kill(3))]),
  },
  {
    // The client is paused for longer than its timeout.
    variant: 'ended-session-resumes',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a', 1))),
      atMs(2_000, { kind: 'pause', process: FIRST }),
      atMs(8_000, { kind: 'resume', process: FIRST }),
    ]),
  },
];
