import { always } from 'zablab/test';

export default {
  story: 'pair.yaml',
  claim: always(({ servers }) => servers.every((server) => !server.exists('/a'))),
};
