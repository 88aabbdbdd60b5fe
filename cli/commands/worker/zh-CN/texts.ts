import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'wrong.queueForgotten': () =>
    '缺少队列：请给出 Redis 服务器的地址，例如 --queue redis://localhost:6379，或设置 ZABLAB_QUEUE',
  'worker.waits': (p) =>
    `用 ${p.workers} 个线程等待来自 ${p.queue} 的运行，构建为 ${p.build}。按 Ctrl-C 停止。`,
  'worker.ended': (p) => `完成 ${p.chunks} 批运行后停止。未完成的由其他工作进程继续。`,
};
