/** Texts about campaigns on several machines: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/index.ts';
import type { queueInEnglish } from '../queue.ts';

export const queueInChinese: Translation<typeof queueInEnglish> = {
  'wrong.queuePackages': () => '--queue 需要两个软件包：npm install bullmq@6 ioredis@5',
  'wrong.queue': (p) => `--queue：应为 Redis 服务器的地址，例如 redis://localhost:6379，实为 “${p.word}”`,
  'wrong.queueAbsent': (p) =>
    `--queue ${p.queue}：没有 Redis 服务器应答（${p.why}）；请用 “redis-server” 启动`,
  'wrong.queuePassword': (p) => `--queue ${p.queue}：Redis 拒绝了密码：请写 redis://:密码@主机:端口`,
  'wrong.queueFull': (p) => `--queue ${p.queue}：Redis 已满（maxmemory）；请增加内存后重复该命令，它会继续`,
  'wrong.queueGone': (p) => `--queue ${p.queue}：与 Redis 的连接已断开；恢复后请重复该命令，它会继续`,
  'wrong.resultsForgotten': () => '缺少结果：请给出 “zablab fuzz --results 文件” 写出的文件',
  'wrong.noResults': (p) => `${p.path}：应为 “zablab fuzz --results 文件” 的结果，实为其他内容`,
};
