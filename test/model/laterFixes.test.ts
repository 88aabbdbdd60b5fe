/** The model's fixes, failed syncs and sessions that move: stories in which the model once was wrong. */
import { expect, it } from 'vitest';
import { played, storyOf, write } from './playedAsReal.ts';

it.each([
  [['returned-session-writes'], ['writes keep their client order']],
  [[], []],
])('a delayed write behind a delayed REVALIDATE, with the bugs %j, violates %j', (variants, violated) => {
  const story = storyOf(
    { servers: [2, 3], tickTime: 200, syncLimit: 12, variants },
    '4s',
    { at: '400ms', exists: { path: '/a', through: 3, timeout: '800ms', by: 1 } },
    { at: '500ms', create: { path: '/c', by: 1 } },
    { at: '500ms', delay: [2, 3], latency: '1s', for: '10ms' },
    { at: '500ms', get: { through: 2, path: '/x' } },
    { at: '1s', delay: [2, 3], ways: 'one', latency: '1s' },
    { at: '1.2s', moveClient: 1, to: 2 },
    { at: '1.2s', set: { path: '/c', data: 'second', by: 1 } },
    { at: '2s', children: { through: 3, path: '/x' } },
    { at: '2s', multi: { by: 1, timeout: '1.2s', parts: [{ create: { path: '/a', ephemeral: true } }] } },
  );
  expect(played({ ...story, zablab: 3, bugs: 'fixed', seed: '8' }).violated).toEqual(violated);
});

it('a follower of 3.8.0 whose fsync has failed votes with the record that it has written', () => {
  const failing = { at: '2s', failDisk: 1, operations: ['sync'], failures: 1 };
  const steps = [write('1s', '/a', 1), { at: '1.5s', kill: 2 }, failing, write('2.1s', '/x', 1)];
  const { of } = played(storyOf({ release: '3.8.0' }, '4s', ...steps));
  expect(of('roundStarted', 1)[1]).toMatchObject({ vote: { zxid: 2 ** 32 + 3 } });
});

it('a session expires by the timeout that its last server has granted', () => {
  const servers = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`);
  const zooCfg = [
    'dataDir=/d',
    'tickTime=500',
    'initLimit=10',
    'syncLimit=5',
    'maxSessionTimeout=2000',
    ...servers,
  ].join('\n');
  const { of } = played({
    ...storyOf(
      {},
      '12s',
      { at: '1s', create: { path: '/e', by: 1, timeout: '10s', through: 1 } },
      { at: '2s', restart: 2, zooCfg },
      { at: '3s', moveClient: 1, to: 2 },
      { at: '5s', isolate: 1 },
    ),
    zablab: 3,
  });
  expect(of('sessionExpired', 3)).toMatchObject([{ timeoutMs: 2000 }]);
});

it('the fix gapsRefused brings no failure of its own to 3.8.0', () => {
  const steps = [
    write('1s', '/a'),
    { at: '1.5s', kill: 1 },
    write('2s', '/b'),
    { at: '3s', start: 1 },
    write('4s', '/c'),
  ];
  expect(
    played(storyOf({ release: '3.8.0', fixes: ['gapsRefused', 'ZOOKEEPER-4394'] }, '5s', ...steps)).violated,
  ).toEqual([]);
});

it.each([
  ['3.8.6', 4],
  ['3.9.1', 11],
  ['3.9.2', 11],
  ['3.9.3', 11],
  ['3.9.4', 4],
])(
  'ZOOKEEPER-4858: a leader of %s that steps down during a snapshot closes its learners in second %i',
  (release, second) => {
    const { of, violated } = played(
      storyOf(
        { servers: 5, release, snapCount: 20, tickTime: 2_000 },
        '14s',
        { at: '2s', slowDisk: 5, latency: '8s', operations: ['save'], for: '2s' },
        { at: '3s', write: { path: '/w', value: '1', through: 5, count: 20 } },
        { at: '3.5s', kill: [1, 2, 3] },
      ),
    );
    const secondOf = (row?: { readonly t: number }): number => Math.floor((row?.t ?? 0) / 1_000_000);
    const closed = of('learnerDropped', 5).at(3);
    expect([violated, secondOf(of('steppedDown', 5)[0]), secondOf(closed)]).toEqual([[], 4, second]);
    expect(closed).toMatchObject({ learner: 4, reason: 'leaderEnds' });
  },
);
