/** The help page of `zablab check-history`: English. */
import type { Page } from './page.ts';

export const historyPage: Page = {
  title: 'check what clients saw against the guarantees of ZooKeeper',
  sections: [
    { heading: 'Usage', rows: [['zablab check-history <file> [options]', '']] },
    {
      heading: 'Examples',
      rows: [
        ['zablab run stale-read --history clients.ndjson', 'write the history of a simulated run'],
        ['zablab check-history clients.ndjson', 'check it'],
        ['zablab check-history history.edn', 'check the history of a Jepsen test'],
        ['zablab check-history history.edn --reads stale', 'the same; reads may return old data'],
      ],
    },
    {
      heading: 'Options',
      rows: [
        [
          '--reads linearizable|stale',
          'whether reads must return the newest data (default: linearizable for the formats of Jepsen and Porcupine)',
        ],
        ['--json', 'print one JSON document: {ok, operations, sessions, keys, guarantees}'],
        ['--lang en|zh-CN', 'language'],
      ],
    },
    {
      heading: 'Formats, gzipped or not',
      rows: [
        ['NDJSON', 'one operation per line, as docs/history.md describes'],
        ['EDN', 'histories of Jepsen, and the key-value histories of Porcupine'],
        ['text', 'logs of Jepsen: 0 :invoke :write 3'],
      ],
    },
    {
      heading: 'Exit codes',
      rows: [
        ['0', 'nothing contradicts the guarantees'],
        ['1', 'a guarantee is violated: the fewest operations that show it are printed'],
        ['2', 'the file is not a history: one line says where, and what was expected'],
      ],
    },
  ],
};
