import type { Help } from '../../../arguments/declaration.ts';
import { json, storyOptions } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { diffCommand } from '../declaration.ts';

export const diffHelp: Help<typeof diffCommand> = {
  title: '两次运行中第一个不同的事件，以及此后双方的状态',
  argument: { usage: '<A> [B]' },
  options: { ...storyOptions, json },
  examples: {
    'zablab diff fresh-five@1 fresh-five@2': '一个故事，两个种子',
    'zablab diff before.ndjson after.ndjson': '用 --trace 保存的两次运行',
    'zablab diff before.ndjson my-story.yaml@7': '比较保存的运行与新的运行',
    'zablab diff fresh-five --do "6s kill leader"': '增加一个故障会改变什么',
    'zablab diff one-write --release 3.4.14': '旧版本有何不同',
  },
  notes: [
    {
      heading: '运行',
      rows: {
        'A, B': '各为轨迹文件、故事@种子 或 故事',
        B: '选项只改动这次运行；默认为 A 的故事',
      },
    },
  ],
  exitCodes: {
    0: '两次运行相同',
    1: '两次运行不同',
  },
};
