import { type Declaration, valued } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const checkHistoryCommand = {
  name: 'check-history',
  group: 'test',
  title: 'check what clients saw against the guarantees of ZooKeeper',
  argument: {
    usage: '<history>',
    max: 1,
    takes: ['history'],
    missing: { id: 'wrong.historyForgotten', params: {} },
  },
  options: {
    reads: valued(
      'linearizable|stale',
      'stale',
      'whether reads must return the newest data (default: linearizable for the formats of Jepsen and Porcupine)',
    ),
    initial: valued(
      'VALUE',
      '0',
      "Jepsen only: the value that each register has at first (default: none; 0 in Jepsen's test of ZooKeeper)",
    ),
    failedCas: valued(
      'nothing|mismatch',
      'mismatch',
      'Jepsen only: what a failed :cas shows (default: nothing in EDN, as in Knossos; mismatch in a log, as in Porcupine)',
    ),
    states: valued('N', '5000000', 'maximum number of states in the search of one key (default: 1000000)'),
    json: { ...json, text: 'print one JSON document: {ok, operations, sessions, keys, guarantees}' },
  },
  examples: {
    'zablab run stale-read --history clients.ndjson': 'write the history of a simulated run',
    'zablab check-history clients.ndjson': 'check it',
    'zablab check-history history.edn': 'check the history of a Jepsen test',
    'zablab check-history history.edn --reads stale': 'the same; reads may return old data',
  },
  notes: [
    {
      heading: 'Formats, gzipped or not',
      rows: [
        ['NDJSON', 'one operation per line, as docs/reference/history.md describes'],
        ['EDN', 'histories of Jepsen, and the key-value histories of Porcupine'],
        ['text', 'logs of Jepsen: 0 :invoke :write 3'],
      ],
    },
  ],
  exitCodes: {
    0: 'nothing contradicts the guarantees',
    1: 'a guarantee is violated: the fewest operations that show it are printed',
    3: 'no verdict: too many orders to try, or no operation',
  },
} as const satisfies Declaration;
