import type { Help } from '../../../arguments/declaration.ts';
import type { checkHistoryCommand } from '../declaration.ts';

export const checkHistoryHelp: Help<typeof checkHistoryCommand> = {
  title: '按 ZooKeeper 的保证检查客户端看到的内容',
  argument: { usage: '<历史>' },
  options: {
    reads: '读取是否必须返回最新数据（对 Jepsen 和 Porcupine 的格式，默认为 linearizable）',
    initial: '仅用于 Jepsen：每个寄存器的初始值（默认：没有；Jepsen 的 ZooKeeper 测试中为 0）',
    failedCas:
      '仅用于 Jepsen：失败的 :cas 说明什么（默认：EDN 中为 nothing，同 Knossos；日志中为 mismatch，同 Porcupine）',
    states: '搜索有效顺序时的最大状态数（默认：1000000）',
    json: '输出一个 JSON 文档：{ok, operations, sessions, keys, guarantees}',
  },
  examples: {
    'zablab run stale-read --history clients.ndjson': '写出一次模拟运行的客户端历史',
    'zablab check-history clients.ndjson': '检查保存的客户端历史',
    'zablab check-history history.edn': '检查一次 Jepsen 测试的客户端历史',
    'zablab check-history history.edn --reads stale': '同上，但读取可以返回旧数据',
  },
  notes: [
    {
      heading: '格式（可用 gzip 压缩）',
      rows: [
        ['NDJSON', '每行一个操作，见 docs/reference/history.md'],
        ['EDN', 'Jepsen 的历史，以及 Porcupine 的键值历史'],
        ['文本', 'Jepsen 的日志：0 :invoke :write 3'],
      ],
    },
  ],
  exitCodes: {
    0: '写入的某一个顺序能解释每个应答',
    1: '有保证被违反：输出能说明这一点的最少操作',
    3: '没有结论：某个应答可能有误，可能的顺序太多，或没有任何操作',
  },
};
