import type { Declaration } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const listCommand = {
  name: 'list',
  group: 'start',
  title: ['list the built-in stories', 'zablab 自带的故事'],
  options: { json },
  examples: [
    ['zablab list', 'print names and titles', '名称和标题'],
    [['zablab list --lang zh-CN', 'zablab list --lang en'], 'the same in Chinese', '同上，用英文'],
    ['zablab list --json', 'print an array of {name, title}', '由 {name, title} 组成的数组'],
  ],
} as const satisfies Declaration;
