import type { Help } from '../../../arguments/declaration.ts';
import { liveOptions } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { shellCommand } from '../declaration.ts';

export const shellHelp: Help<typeof shellCommand> = {
  title: '输入 zkCli 的命令，发给模拟服务器或真实服务器',
  argument: { usage: '[命令 …]' },
  options: {
    ...liveOptions,
    connect: '真实服务器；PATH 成为根节点',
    strict: '什么都没有发生或有步骤从未发生时，也以 3 退出',
  },
  examples: {
    'zablab shell': '三台模拟服务器；“help” 列出命令',
    'zablab shell --connect localhost:2181': '一台真实服务器',
    'zablab shell --connect localhost:2181 ls -s /': '一条命令',
    'zablab shell < script.txt': '同一脚本的输出总是相同',
  },
  exitCodes: {
    0: '所有命令都成功，或命令是逐条输入的',
    1: '脚本中有命令失败，其余命令照常运行；或有性质被违反',
    2: '选项有误，或没有服务器接受连接',
    3: '有内容无法检查；配合 --strict 时还包括什么都没有发生，或有步骤、触发器从未发生',
  },
};
