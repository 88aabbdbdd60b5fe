import type { Help } from '../../arguments/declaration.ts';
import { json, strict } from '../../arguments/zh-CN/sharedOptions.ts';
import type { replayCommand } from '../declaration.ts';

export const replayHelp: Help<typeof replayCommand> = {
  title: '再次运行一次失败：是否仍被破坏，且与记录一致？',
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
        ['吻合度', '记录的决定（延迟、崩溃所丢失的内容）有多少仍找到位置'],
        ['差异', '代码改变之后，第一个与记录不同的事件'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', '使用 --strict 时：该运行通过、失败或没有结论'],
    ['0', '同一条性质被破坏'],
    ['1', '没有被破坏'],
  ],
};
