import { always } from 'zablab/test';

export default {
  story: {
    zablab: 3,
    ensemble: { zooCfgFile: '../conf/zoo.cfg', release: '3.8.4' },
    steps: [
      { at: '0s', start: 'all' },
      { at: '5s', write: { path: '/config', value: 'v1' } },
      { at: '6s', powerOff: 'all', unsynced: 'lost', for: '5s' },
    ],
  },
  // Every server is still behind a write that succeeded, or has it.
  claim: always(({ servers, changed }) =>
    changed.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write))),
  ),
};
