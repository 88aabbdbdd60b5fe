import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { liveOptions } from '../arguments/sharedOptions.ts';

export const shellCommand = {
  name: 'shell',
  group: 'learn',
  title: [
    'type the commands of zkCli, to simulated servers or to real ones',
    '输入 zkCli 的命令，发给模拟服务器或真实服务器',
  ],
  argument: { usage: ['[command …]', '[命令 …]'], max: Infinity, isCommandLine: true },
  options: {
    ...liveOptions,
    connect: valued('HOST:PORT[,…][/PATH]', 'localhost:2181', [
      'real servers; PATH becomes the root',
      '真实服务器；PATH 成为根节点',
    ]),
    strict: flag([
      'exit with 1 if a property was violated, and with 3 if nothing happened or a step never came',
      '有性质被破坏时以 1 退出；什么都没有发生或有步骤从未发生时以 3 退出',
    ]),
  },
  examples: [
    ['zablab shell', 'three simulated servers; "help" lists the commands', '三台模拟服务器；“help” 列出命令'],
    ['zablab shell --connect localhost:2181', 'a real server', '一台真实服务器'],
    ['zablab shell --connect localhost:2181 ls -s /', 'one command', '一条命令'],
    ['zablab shell < script.txt', 'the same script always has the same output', '同一脚本的输出总是相同'],
  ],
  exitCodes: [
    ['0', 'every command succeeded, or they were typed at the prompt', '所有命令都成功，或命令是逐条输入的'],
    [
      '1',
      'a command of the script failed, and the others were run; with --strict, a property was violated',
      '脚本中有命令失败，其余命令照常运行；配合 --strict 时还包括有性质被破坏',
    ],
    ['2', 'invalid options, or could not connect to any server', '选项有误，或没有服务器接受连接'],
    [
      '3',
      'with --strict: nothing happened, or a step or trigger never came',
      '配合 --strict：什么都没有发生，或有步骤、触发器从未发生',
    ],
  ],
} as const satisfies Declaration;
