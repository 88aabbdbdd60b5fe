/** Small stories in which a rule of sessions or watches is missing. Server 3 leads. */
import type { ServiceRequest } from '../../../model/index.ts';
import type { Fault } from '../../../sim/index.ts';
import type { Directed } from './directedStories.ts';
import { CLIENT } from './playedStory.ts';
import { after, atMs, cuts, heal, kill, parts, story, when, writes } from './storyVerbs.ts';

/** The client asks this server; it has one session for all of it. */
export const asks = (server: number, request: ServiceRequest): Fault => ({
  kind: 'command',
  process: CLIENT + 1,
  about: server,
  command: { do: 'ask', requests: [request], timeoutMs: 4_000 },
});

const acl = [{ perms: 31, scheme: 'world', id: 'anyone' }];
export const creates = (path: string, flags = 0): ServiceRequest => ({
  type: 'create2',
  path,
  data: '',
  acl,
  flags,
});
export const sets = (path: string): ServiceRequest => ({ type: 'setData', path, data: 'v', version: -1 });

export const deletes = (path: string): ServiceRequest => ({ type: 'delete', path, version: -1 });

export const slowsSnapshots = (process: number, ms: number): Fault => ({
  kind: 'disk',
  process,
  disk: { kind: 'slow', operations: ['save'], latency: { kind: 'constant', us: ms * 1_000 } },
});

export const directedSessions: readonly Directed[] = [
  {
    // The client closes its session and creates an ephemeral znode without waiting for the answer.
    variant: 'ZOOKEEPER-1208',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a'))),
      atMs(2_000, asks(1, { type: 'closeSession' })),
      after(0, asks(1, creates('/b', 1))),
    ]),
  },
  {
    variant: 'clock-of-each-server',
    story: story(3, 0, [atMs(1_000, asks(1, creates('/a')))]),
  },
  {
    // The old leader is cut off with the client's session in its table.
    variant: 'expiry-outlives-role',
    story: story(3, 0, [atMs(1_000, asks(1, creates('/a'))), atMs(2_000, parts([3], [1, 2, CLIENT + 1]))]),
  },
  {
    // The client pings 1 only.
    variant: 'learners-expire',
    story: story(3, 0, [atMs(1_000, asks(1, creates('/a', 1)))]),
  },
  {
    // 1 is cut off while another session writes.
    variant: 'local-sync',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a'))),
      atMs(2_000, cuts(1, 3)),
      after(0, writes(3)),
      after(100, asks(1, { type: 'sync', path: '/a' })),
      after(100, heal),
    ]),
  },
  ...(['sessions-not-taken-over', 'timeouts-not-restarted'] as const).map((variant) => ({
    variant,
    story: story(3, 0, [atMs(1_000, asks(1, creates('/a', 1))), atMs(2_000, kill(3))]),
  })),
  {
    // 3 was paused while 2 took over. It still believes that it leads when the client comes.
    variant: 'ignore-zxid-seen',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a'))),
      atMs(2_000, { kind: 'pause', process: 3 }),
      atMs(4_500, asks(1, sets('/a'))),
      atMs(5_000, { kind: 'resume', process: 3 }),
      after(0, asks(3, { type: 'getData', path: '/a', watch: false })),
    ]),
  },
  {
    variant: 'answer-before-event',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a'))),
      atMs(1_500, asks(1, { type: 'getData', path: '/a', watch: true })),
      atMs(2_000, asks(1, sets('/a'))),
      atMs(3_000, kill(1)),
    ]),
  },
  {
    // 1 is killed before it can send the event.
    variant: 'watch-gap',
    story: story(3, 0, [
      atMs(1_000, asks(1, creates('/a'))),
      atMs(1_500, asks(1, { type: 'getData', path: '/a', watch: true })),
      atMs(2_000, asks(1, sets('/a'))),
      when('proposed', { nth: 3 }, kill(1)),
      after(100, asks(2, { type: 'exists', path: '/', watch: false })),
      after(1_500, asks(2, { type: 'getData', path: '/a', watch: false })),
    ]),
  },
  {
    // 1 writes a snapshot slowly. Meanwhile /a is deleted, and made again with a child, which the snapshot has, too. The restart replays all of it.
    variant: 'child-lost-in-replay',
    story: story(
      3,
      0,
      [
        atMs(900, slowsSnapshots(1, 1_000)),
        atMs(1_000, asks(2, creates('/a'))),
        ...['/b', '/c', '/d', '/e', '/f', '/g'].map((path) => after(20, asks(2, creates(path)))),
        when('snapshotTaken', { by: 1, where: { reason: 'snapCount' } }, asks(2, deletes('/a'))),
        after(20, asks(2, creates('/a'))),
        after(20, asks(2, creates('/a/a'))),
        after(3_000, { kind: 'restart', process: 1 }),
        after(3_000, asks(2, creates('/h'))),
      ],
      { snapCount: 8 },
    ),
  },
];
