import type { Help } from '../../../arguments/declaration.ts';
import {
  ensembleOptions,
  page,
  programLimit,
  reportOptions,
  workers,
  faultOptions,
} from '../../../arguments/zh-CN/sharedOptions.ts';
import type { checkCommand } from '../declaration.ts';

export const checkHelp: Help<typeof checkCommand> = {
  title: '运行全部故事、客户端程序和保存的失败，逐一说明是否符合预期',
  argument: { usage: '[目录和文件]' },
  options: {
    ...ensembleOptions,
    exclude: '跳过匹配的文件和目录，可重复给出：fixtures、*.draft.yaml、old/**',
    builtIn: '同时检查自带的故事；配合 --fuzz 时还搜索生成的故事（不给路径时的默认行为）',
    noBuiltIn: '只检查你的文件（给出路径时的默认行为）',
    detail: '逐一列出自带的故事',
    until: programLimit,
    homework: '你布置的作业（默认为每份名单中最多的那一个）',
    ...faultOptions,
    accept: '修复这些缺陷后即消失的失败不计入；all 表示该版本的所有已知缺陷',
    fuzz: '用随机故障搜索：每个故事和程序各运行 N 次，或运行这么久。all：只在你的每个故事中逐一尝试每个单一故障',
    shard: '只检查 N 份中的第 I 份，由 N 台机器分担',
    workers,
    page,
    ...reportOptions,
  },
  examples: {
    'zablab check': 'zablab 自带的故事',
    'zablab check stories': 'stories/ 之下的每个文件',
    'zablab check stories --fuzz 60s': '随后用随机故障搜索失败',
    'zablab check stories --junit report.xml': '并为 CI 写出报告',
  },
  notes: [
    {
      heading: '读取什么',
      rows: [
        ['目录', '其中及其下各级目录的文件，隐藏目录和 node_modules 除外。每个跳过的文件各占一行'],
        ['*.yaml、*.yml、*.json', '故事：每条预期都必须满足'],
        ['*.mjs、*.ts', '有默认导出、或导出 story 和 claim 的模块：客户端程序必须运行结束，不变式必须成立'],
        ['zoo.cfg', '其集群失去领导者所在的机器：不得有性质被违反'],
        ['*.zsim', '胶囊：记录的失败必须再次发生'],
        ['作业链接', '存有学生所交作业或练习链接的文本文件：逐行批改'],
      ],
    },
    { heading: 'GitHub Actions', rows: { '': '失败显示在文件的相应行旁边，摘要写入任务' } },
    {
      heading: '选项改动什么',
      rows: {
        '--servers, --release, --bugs, --set':
          '你的故事、程序以及随机运行；没有这些时，改动自带的故事。胶囊按记录运行',
        '--seed': '同上；与 --fuzz 同用时只是搜索的种子',
      },
    },
  ],
  exitCodes: {
    0: '全部符合预期',
    1: '至少一个不符合预期',
    2: '有文件有误：其余已全部运行',
    3: '没有失败，但至少一个没有结论，或什么都没有运行',
    130: '被中断',
  },
};
