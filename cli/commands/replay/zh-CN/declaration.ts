import type { Help } from '../../../arguments/declaration.ts';
import { json, strict } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { replayCommand } from '../declaration.ts';

export const replayHelp: Help<typeof replayCommand> = {
  title: '再次运行保存的失败，并与保存的运行比较',
  argument: { usage: '<胶囊>' },
  options: { strict, json },
  examples: {
    'zablab replay failure.zsim': '由 “fuzz” 或 “shrink” 写出的胶囊',
    'zablab replay failure.zsim --json': '同上，供脚本使用',
  },
  notes: [
    {
      heading: '结果的含义',
      rows: [
        ['吻合度', '保存的随机决定（延迟、崩溃时丢失的数据）中，新的运行能够重复的比例'],
        ['差异', '代码改变之后，第一个与记录不同的事件'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', '使用 --strict 时：该运行通过、失败或没有结论'],
    ['0', '同一条性质被违反'],
    ['1', '该失败没有再次发生'],
  ],
};
