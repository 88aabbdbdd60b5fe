import { always, invariant, never } from 'zablab/node-test';

const story = {
  zablab: 3,
  ensemble: { servers: 3 },
  steps: [
    { at: '0s', start: 'all' },
    { at: '5s', write: { through: 'leader', path: '/config', value: 'on' } },
  ],
  until: '20s',
};

invariant('no answered write is lost', {
  story,
  runs: 50,
  // ZooKeeper can lose a write after a disk error. A run that passes with its known bugs fixed is only counted.
  accept: ['all'],
  claim: always(({ servers, changed }) =>
    changed.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write))),
  ),
});

invariant('two leaders never have the same epoch', {
  story,
  runs: 50,
  claim: always('leaderEstablished', ({ by, data }, { memory }) => (memory[data.epoch] ??= by) === by),
});

invariant('canary: with this bug, two halves elect a leader each', {
  story: {
    ...story,
    ensemble: { servers: 4, variants: ['half-is-a-quorum'] },
    steps: [
      ...story.steps,
      {
        at: '10s',
        partition: [
          [1, 2],
          [3, 4],
        ],
      },
    ],
  },
  violated: true,
  claim: never(({ servers }) => servers.filter(({ mode }) => mode === 'leader').length > 1),
});
