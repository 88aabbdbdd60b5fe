import type { Help } from '../../../arguments/declaration.ts';
import { json, storyOptions } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { exploreCommand } from '../declaration.ts';

export const exploreHelp: Help<typeof exploreCommand> = {
  title: '尝试从故事结尾开始可能发生的一切顺序',
  argument: { usage: '<故事>' },
  options: {
    ...storyOptions,
    bound:
      '最多发生什么，可在任何时刻（默认：writes=1）。故障适合在两台服务器上搜索；三台时，一次崩溃就有数百万个状态',
    until: '故事在此结束，搜索由此开始',
    within:
      '虚拟时间的上限（默认：使用 znode 的故事为 10s；有分区、断电或其他让服务器一直等待的故障时为 20s；其余不限；syncLimit × tickTime 超过 10s 时相应加长）',
    states: '到这么多个状态为止（默认：1000000）',
    save: '继续此文件中的搜索，结束时保存到其中',
    out: '保存所发现内容的文件夹（默认：zablab-failures）',
    detail: '列出每条性质及其被检查的次数',
    json,
  },
  examples: {
    'zablab explore one-write --bound writes=1': '再写入一次时可能的所有顺序',
    'zablab explore resync-diff --until 2.33s --bound writes=1': '跟随者回来期间的一次写入',
  },
  notes: [
    {
      heading: '可能发生什么',
      rows: {
        'crashes=N': '一台服务器的进程被终止',
        'powerFailures=N': '一台机器断电，失去所有未同步的内容',
        'partitions=N': '一台服务器与其他服务器隔离',
        'writes=N': '客户端写入',
      },
    },
  ],
  exitCodes: {
    0: '在此界限内完整，没有性质被违反',
    1: '有性质被违反，或集群始终没有领导者',
    3: '没有结论：有顺序尚未尝试，没有性质得到检查，或故事的某个步骤从未生效',
  },
};
