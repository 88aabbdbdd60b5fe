/** The help page of `zablab serve`: English. */
import type { Page } from './page.ts';

export const servePage: Page = {
  title: 'run a simulated ensemble that real ZooKeeper clients connect to, for tests',
  sections: [
    { heading: 'Usage', rows: [['zablab serve [options]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab serve', 'three servers on ports 2181, 2182 and 2183; prints the connect string'],
        ['zablab serve --port 0 --control 8181', 'any free ports; verbs over HTTP'],
        ["curl -d 'kill 3' http://127.0.0.1:8181", 'server 3 crashes'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        ['--servers N', 'number of servers (default: 3)'],
        ['--port N', 'port of the first server; the others get the next ones (default: 2181)'],
        ['--host ADDRESS', 'interface to listen on (default: 127.0.0.1, this machine only)'],
        ['--story FILE', 'run this story while serving'],
        ['--release R', 'release of ZooKeeper (default: 3.9.5)'],
        ['--seed S', 'seed of all random decisions (default: 1)'],
        ['--control PORT', 'accept verbs as HTTP POST requests on this port of 127.0.0.1'],
        ['--record FILE', 'write a recording that `zablab run`, `view` and `explain` repeat'],
        ['--json', 'print one JSON object per line'],
      ],
    },
    {
      heading: 'Verbs, one per line on standard input; each is answered with one line',
      rows: [
        ['kill 3, start 3, pause 2, resume 2', 'crash, start, pause or resume a server'],
        ['partition 1,2|3, heal', 'split the network between servers, and repair it'],
        ['slow 1 200ms, slow 1 normal', 'delay everything between server 1 and the others; end the delay'],
        ['expire all, expire 0x100…', 'expire sessions at once'],
        ['tick 30s', 'advance virtual time instantly'],
        ['reset', 'empty tree, same ports'],
        ['status, quit', 'print the state of the servers; end'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'ended by quit, the end of the input, or a signal'],
        ['2', 'invalid input, or a port is in use'],
      ],
    },
  ],
};
