import type { Help } from '../../../arguments/declaration.ts';
import { json } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { listCommand } from '../declaration.ts';

export const listHelp: Help<typeof listCommand> = {
  title: '列出或搜索 zablab 自带的故事',
  argument: { usage: '[分组或词]' },
  options: { all: '列出全部故事及其标题', json },
  examples: [
    ['zablab list', '各个分组及其故事的名称'],
    ['zablab list 脑裂', '按词语、日志消息或整个问题搜索，中英文均可'],
    ['zablab list elections', '一个分组的名称和标题'],
    ['zablab list bugs', '同上，列出三个缺陷分组'],
    ['zablab list --all --lang en', '全部标题，用英文'],
    ['zablab list --json', '由 {name, title, group} 组成的数组；给出分组或 --all 时才包含缺陷'],
  ],
};
