import { type Declaration, flag, valued } from '../../arguments/declaration.ts';
import { json, liveOptions } from '../../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../../scenarios/story/syntax/fileKinds.ts';
import { integer, listOf, port } from '../../arguments/values.ts';

export const serveCommand = {
  name: 'serve',
  group: 'test',
  title: 'run a simulated ensemble that real ZooKeeper clients connect to, for tests',
  argument: { usage: '[zoo.cfg or story]', max: 1, takes: ENSEMBLE_KINDS },
  options: {
    ...liveOptions,
    port: valued(
      'N[,N…]',
      '8080',
      'client ports: one for each server, or the first of consecutive ports; 0 picks free ports (default: 2181)',
      { read: listOf(port) },
    ),
    stopped: valued('IDS|all', '2,3', 'leave these servers down until you send the verb "start"', {
      read: (word: string, option: string) => (word === 'all' ? word : listOf(integer(0, 255))(word, option)),
    }),
    host: valued('ADDRESS', '127.0.0.1', 'interface to listen on (default: 127.0.0.1, this machine only)'),
    control: valued('PORT', '8181', 'accept verbs as HTTP POST requests on this port of 127.0.0.1', {
      read: port,
    }),
    controlHost: valued(
      'ADDRESS',
      '0.0.0.0',
      'interface for the port of --control, for use in a container; anyone who reaches that port controls the ensemble',
      { needs: 'control' },
    ),
    strict: flag('also exit with 3 if nothing happened or a step never took effect'),
    json: { ...json, text: 'print one JSON object per line' },
  },
  examples: {
    'zablab serve': 'three servers on ports 2181, 2182 and 2183; prints the connect string',
    'zablab serve --port 0 --control 8181': 'use free client ports, and accept verbs over HTTP',
    'curl -d "kill 3" http://127.0.0.1:8181': 'send a verb over HTTP: server 3 crashes',
    'zablab serve zoo.cfg --set tickTime=500':
      'use the servers and settings of your zoo.cfg; addresses still come from --host and --port',
  },
  notes: [
    {
      heading: 'Verbs, one per line on standard input; each is answered with one line',
      rows: {
        'kill 3, start 3, pause 2, resume 2': 'crash, start, pause or resume a server',
        'partition 1,2|3, heal': 'split the network between servers, and repair it',
        'slow 1 200ms, slow 1 normal': 'delay everything between server 1 and the others; end the delay',
        'expire all, expire 0x100…': 'expire sessions at once',
        'lag 1 2s, lag 1 0s': 'server 1 applies commits 2 s late, so its clients read old data; end the lag',
        'create /a=1, get /a, ls /': 'create, read and list znodes',
        'sessions, disconnect 1, isolate 1': 'list clients; close a connection; cut a client off',
        'on 2nd create: loseReply':
          'lose the reply to the second create request; any other verb can follow the colon',
        'tick 30s, tick 30s pinging':
          'jump 30 s ahead in virtual time; with "pinging", connected clients keep their sessions',
        reset: 'start again without data, on the same ports',
        verdict: 'print passed, failed or no verdict for the time since the last reset',
        'help, help cut': 'list all verbs; print the arguments of one',
        'status, quit': 'print the state of the servers; exit',
      },
    },
  ],
  exitCodes: {
    0: 'ended by quit, the end of the input, or a signal',
    1: 'a property was violated, or an expectation not met',
    2: 'invalid input, or a port is in use',
    3: 'something could not be checked; with --strict, also if nothing happened or a step never took effect',
  },
} as const satisfies Declaration;
