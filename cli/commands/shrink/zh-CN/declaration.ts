import type { Help } from '../../arguments/declaration.ts';
import { findOrProperty, json, storyOptions, strict } from '../../arguments/zh-CN/sharedOptions.ts';
import type { shrinkCommand } from '../declaration.ts';

export const shrinkHelp: Help<typeof shrinkCommand> = {
  title: '把会破坏性质的故事缩到最短，而仍被破坏',
  argument: { usage: '<胶囊或故事>' },
  options: {
    ...storyOptions,
    find: findOrProperty,
    out: '胶囊（.zsim）或故事（.yaml、.json）',
    strict,
    json,
  },
  examples: {
    'zablab shrink failure.zsim': '写出 failure.short.zsim',
    'zablab shrink failure.zsim --find lost-write': '让运行继续到丢失写入，再缩短',
    'zablab shrink my-story.yaml --out short.yaml': '写成可以编辑的故事',
  },
  notes: [
    {
      heading: '如何缩短',
      rows: [
        ['首先', '在性质被破坏之后让运行继续，直到出现危害；--find 给出性质时除外'],
        [
          '每一步',
          '更少的服务器、更少的步骤、更简单的故障、固定的延迟：只要仍破坏同一条性质，每次都实际执行',
        ],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', '使用 --strict 时：该运行通过、失败或没有结论'],
    ['0', '已经缩短'],
    ['2', '文件有误，或其中没有性质被破坏'],
    ['130', '被中断：写出目前最短的结果'],
  ],
};
