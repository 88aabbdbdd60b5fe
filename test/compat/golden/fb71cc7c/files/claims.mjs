import { always, atEnd, never, sometimes, within } from 'zablab/test';

export default {
  story: 'one-write',
  faults: ['restart', 'pause'],
  claims: {
    epochs: always(({ servers }) => servers.every(({ epoch }) => epoch < 99)),
    rounds: never('roundStarted', ({ data }) => data.round > 99),
    leader: sometimes(({ servers }) => servers.some(({ mode }) => mode === 'leader')),
    end: atEnd(({ writable }) => writable),
    start: within('60s', 'leaderStarts', 'leaderEstablished'),
  },
};
