/** Texts about campaigns on several machines: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { queueInEnglish } from '../queue.ts';

export const queueInChinese: Translation<typeof queueInEnglish> = {
  'wrong.queuePackages': () => '--queue 需要两个软件包：npm install bullmq@6 ioredis@6',
  'wrong.queue': (p) =>
    `${p.option}：应为 Redis 服务器的地址，例如 redis://localhost:6379 或 redis://:密码@主机:端口/数据库`,
  'wrong.queueTls': (p) =>
    `--queue ${p.queue}：无法与该服务器建立 TLS 连接（${p.why}）；不使用 TLS 的服务器请写 redis://`,
  'wrong.queueDatabase': (p) => `--queue ${p.queue}：该 Redis 服务器没有这个编号的数据库`,
  'wrong.laterFormat': (p) =>
    `${p.path}：该文件的格式版本为 ${p.found}；此版本的 zablab 最高读取版本 ${p.known}`,
  'queue.away': (p) => `${p.queue}：Redis 没有应答，等待其恢复`,
  'queue.back': (p) => `${p.queue}：Redis 已恢复`,
  'queue.noWorker': (p) =>
    `正在等待构建为 ${p.build} 的工作进程${p.other === null ? '' : `；已连接的一个工作进程构建为 ${p.other}，不会得到运行`}`,
  'queue.declined': (p) => `工作进程 ${p.worker} 拒绝了这些运行：${p.why}`,
  'queue.allDecline': () => '所有工作进程都拒绝了这些运行；正在等待文件与本次搜索相同的工作进程',
  'wrong.queueAbsent': (p) =>
    `--queue ${p.queue}：没有 Redis 服务器应答（${p.why}）；请用 “redis-server” 启动`,
  'wrong.queuePassword': (p) => `--queue ${p.queue}：Redis 拒绝了密码：请写 redis://:密码@主机:端口`,
  'wrong.queueFull': (p) => `--queue ${p.queue}：Redis 已满（maxmemory）；请增加内存后重复该命令，它会继续`,
  'wrong.queueRefuses': (p) => `--queue ${p.queue}：Redis 回答“${p.text}”；解决后请重复该命令，它会继续`,
  'wrong.queueCluster': (p) =>
    `--queue ${p.queue}：这是 Redis Cluster，zablab 无法使用；请给出单个 Redis 服务器的地址`,
  'wrong.queueGone': (p) => `--queue ${p.queue}：与 Redis 的连接已断开十分钟；恢复后请重复该命令，它会继续`,
  'wrong.resultsForgotten': () => '缺少结果：请给出 “zablab fuzz --results 文件” 写出的文件',
  'wrong.noResults': (p) => `${p.path}：应为 “zablab fuzz --results 文件” 的结果，实为其他内容`,
};
