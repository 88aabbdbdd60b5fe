import type { Help } from '../../../arguments/declaration.ts';
import { workers } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { workerCommand } from '../declaration.ts';

export const workerHelp: Help<typeof workerCommand> = {
  title: '执行 “zablab fuzz --queue” 分配给多台机器的运行',
  options: { queue: 'Redis 的地址，有密码时写 redis://:密码@主机:端口（默认取 ZABLAB_QUEUE）', workers },
  examples: {
    'redis-server': '启动 Redis，一次即可',
    'zablab worker --queue redis://10.0.0.5:6379': '在每台机器上',
    'zablab fuzz --queue redis://10.0.0.5:6379 --runs 1000000': '在一台机器上',
  },
  exitCodes: {
    0: '用 Ctrl-C 停止；未完成的由其他工作进程继续',
    2: 'Redis 在启动时没有应答，或拒绝请求',
  },
};
