import { type Declaration, valued } from '../arguments/declaration.ts';
import { workers } from '../arguments/sharedOptions.ts';

export const workerCommand = {
  name: 'worker',
  group: 'find',
  title: [
    'run what "zablab fuzz --queue" distributes to several machines',
    '执行 “zablab fuzz --queue” 分配给多台机器的运行',
  ],
  options: {
    queue: valued('URL', 'redis://localhost:6379', [
      'address of Redis, with a password if it has one: redis://:PASSWORD@HOST:PORT (default: ZABLAB_QUEUE)',
      'Redis 的地址，有密码时写 redis://:密码@主机:端口（默认取 ZABLAB_QUEUE）',
    ]),
    workers,
  },
  examples: [
    ['redis-server', 'start Redis, once', '启动 Redis，一次即可'],
    ['zablab worker --queue redis://10.0.0.5:6379', 'on each machine', '在每台机器上'],
    ['zablab fuzz --queue redis://10.0.0.5:6379 --runs 1000000', 'on one machine', '在一台机器上'],
  ],
  exitCodes: [
    [
      '0',
      'stopped with Ctrl-C; other workers take over the remaining runs',
      '用 Ctrl-C 停止；未完成的由其他工作进程继续',
    ],
    ['2', 'Redis does not answer at the start, or refuses', 'Redis 在启动时没有应答，或拒绝请求'],
  ],
} as const satisfies Declaration;
