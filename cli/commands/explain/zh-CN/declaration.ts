import type { Help } from '../../../arguments/declaration.ts';
import { findOrProperty, json, storyOptions, strict } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { explainCommand } from '../declaration.ts';

export const explainHelp: Help<typeof explainCommand> = {
  title: '说明运行为何失败，或每个领导者为何当选',
  argument: { usage: '[胶囊或故事]' },
  options: { ...storyOptions, find: findOrProperty, strict, json },
  examples: {
    'zablab explain ack-outlives-log': '自带的、会违反性质的故事',
    'zablab explain fresh-five': '通过的运行：每次选举由哪个字段决定',
    'zablab explain failure.zsim': '由 “fuzz” 写出的胶囊',
    'zablab explain my-story.yaml': '您自己的故事',
    'zablab explain my-story.yaml --find lost-write': '该危害的原因',
  },
  notes: [
    {
      heading: '如何阅读',
      rows: [
        ['为何', 'ZAB 安全性论证中成立的步骤（✓）、不成立的步骤（✗），以及其中的值从何而来（←）'],
        ['因果链', '每一行导致下一行，或使本应发生的没有发生'],
        ['事务', '若与某个事务有关，则是该事务的经过'],
        ['▶', '缺陷在这里起作用：直到这个事件，修复都还能避免危害'],
        ['性质', '被违反的性质，以及违反的时刻'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', '使用 --strict 时：该运行通过、失败或没有结论'],
    ['0', '已经解释'],
    ['2', '文件有误，胶囊不再失败，只有预期未满足，或没有 --find 要找的失败'],
  ],
};
