import { invariant } from 'zablab/vitest';

const story = {
  zablab: 2,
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
  always: ({ servers, answered }) =>
    answered.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write))) &&
    answered.every((write) =>
      servers.some((server) => /down|looking/.test(server.mode) || server.has(write)),
    ),
});

invariant('two leaders never have the same epoch', {
  story,
  runs: 50,
  always: ({ servers }) => {
    const epochs = servers.filter(({ mode }) => mode === 'leader').map(({ epoch }) => epoch);
    return new Set(epochs).size === epochs.length;
  },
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
  always: ({ servers }) => servers.filter(({ mode }) => mode === 'leader').length < 2,
});
