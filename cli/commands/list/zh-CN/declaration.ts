import type { Help } from '../../arguments/declaration.ts';
import { json } from '../../arguments/zh-CN/sharedOptions.ts';
import type { listCommand } from '../declaration.ts';

export const listHelp: Help<typeof listCommand> = {
  title: 'zablab 自带的故事',
  options: { json },
  examples: [
    ['zablab list', '名称和标题'],
    ['zablab list --lang en', '同上，用英文'],
    ['zablab list --json', '由 {name, title} 组成的数组'],
  ],
};
