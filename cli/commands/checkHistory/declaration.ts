import { type Declaration, valued } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const checkHistoryCommand = {
  name: 'check-history',
  group: 'test',
  title: [
    'check what clients saw against the guarantees of ZooKeeper',
    '按 ZooKeeper 的保证检查客户端看到的内容',
  ],
  argument: {
    usage: ['<history>', '<历史>'],
    max: 1,
    takes: ['history'],
    missing: { id: 'wrong.historyForgotten', params: {} },
  },
  options: {
    reads: valued('linearizable|stale', 'stale', [
      'whether reads must return the newest data (default: linearizable for the formats of Jepsen and Porcupine)',
      '读取是否必须返回最新数据（对 Jepsen 和 Porcupine 的格式，默认为 linearizable）',
    ]),
    initial: valued('VALUE', '0', [
      "Jepsen only: the value that each register has at first (default: none; 0 in Jepsen's test of ZooKeeper)",
      '仅用于 Jepsen：每个寄存器的初始值（默认：没有；Jepsen 的 ZooKeeper 测试中为 0）',
    ]),
    failedCas: valued('nothing|mismatch', 'mismatch', [
      'Jepsen only: what a failed :cas shows (default: nothing in EDN, as in Knossos; mismatch in a log, as in Porcupine)',
      '仅用于 Jepsen：失败的 :cas 说明什么（默认：EDN 中为 nothing，同 Knossos；日志中为 mismatch，同 Porcupine）',
    ]),
    states: valued('N', '5000000', [
      'maximum number of states in the search of one key (default: 1000000)',
      '搜索一个键时的最大状态数（默认：1000000）',
    ]),
    json: {
      ...json,
      text: [
        'print one JSON document: {ok, operations, sessions, keys, guarantees}',
        '输出一个 JSON 文档：{ok, operations, sessions, keys, guarantees}',
      ],
    },
  },
  examples: [
    [
      'zablab run stale-read --history clients.ndjson',
      'write the history of a simulated run',
      '写出一次模拟运行的历史',
    ],
    ['zablab check-history clients.ndjson', 'check it', '检查该历史'],
    ['zablab check-history history.edn', 'check the history of a Jepsen test', '检查一次 Jepsen 测试的历史'],
    [
      'zablab check-history history.edn --reads stale',
      'the same; reads may return old data',
      '同上，但读取可以返回旧数据',
    ],
  ],
  notes: [
    {
      heading: ['Formats, gzipped or not', '格式（可用 gzip 压缩）'],
      rows: [
        [
          'NDJSON',
          'one operation per line, as docs/history.md describes',
          '每行一个操作，见 docs/history.md',
        ],
        [
          'EDN',
          'histories of Jepsen, and the key-value histories of Porcupine',
          'Jepsen 的历史，以及 Porcupine 的键值历史',
        ],
        [['text', '文本'], 'logs of Jepsen: 0 :invoke :write 3', 'Jepsen 的日志：0 :invoke :write 3'],
      ],
    },
  ],
  exitCodes: [
    ['0', 'nothing contradicts the guarantees', '没有与保证相矛盾之处'],
    [
      '1',
      'a guarantee is violated: the fewest operations that show it are printed',
      '有保证被违反：输出能说明这一点的最少操作',
    ],
    ['3', 'no verdict: too many orders to try, or no operation', '没有结论：可能的顺序太多，或没有任何操作'],
  ],
} as const satisfies Declaration;
