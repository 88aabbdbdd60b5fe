import { type Declaration, valued } from '../../arguments/declaration.ts';
import { json } from '../../arguments/sharedOptions.ts';
import { integer, oneOf } from '../../arguments/values.ts';

const STATES_MAX = 25_000_000;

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
      { read: oneOf(['linearizable', 'stale']) },
    ),
    initial: valued(
      'VALUE',
      '0',
      "Jepsen only: the value that each register has at first (default: none; 0 in Jepsen's test of ZooKeeper)",
    ),
    failedCas: valued(
      'nothing|mismatch',
      'mismatch',
      'Jepsen only: whether a failed :cas proves nothing, or proves that the value differed (default: nothing for EDN files, as in Knossos; mismatch for text logs, as in Porcupine)',
      { read: oneOf(['nothing', 'mismatch']) },
    ),
    states: valued(
      'N',
      '5000000',
      'give up after searching this many states for a valid order of the operations (default: 1000000)',
      { read: integer(1, STATES_MAX) },
    ),
    json: { ...json, text: 'print one JSON document: {ok, operations, sessions, keys, guarantees}' },
  },
  examples: {
    'zablab run stale-read --history clients.ndjson': 'save the client history of a simulated run',
    'zablab check-history clients.ndjson': 'check a saved client history',
    'zablab check-history history.edn': 'check the client history of a Jepsen test',
    'zablab check-history history.edn --reads stale': 'check a Jepsen history, but allow reads of old data',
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
    0: 'one order of the writes explains every reply',
    1: 'a guarantee is violated; the output has the fewest operations that show the violation',
    3: 'no verdict: a reply may be wrong, the orders are too many to try, or the file has no operations',
  },
} as const satisfies Declaration;
