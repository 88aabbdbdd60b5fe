import { moment } from '../../../scenarios/text/format.ts';
import type { english } from '../clientWords.ts';

const client = (label: number | string): string => (typeof label === 'number' ? `客户端 ${label}` : label);

export const chinese: typeof english = {
  staleRead: (p) =>
    `过期读：${client(p.reader)} 在 sync 之后，于 ${moment(p.answeredUs)} 从服务器 ${p.server} 读到 ${p.path} 的旧值；服务器 ${p.missed.server} 已在 ${moment(p.missed.answeredUs)} 应答了更新的写入`,
  syncAsksNoQuorum: (p) =>
    `领导者应答 sync 时不询问法定人数，而服务器 ${p.server} 尚未察觉已有更新的领导者。`,
  twoHolders: (p) =>
    `锁有两个持有者：${client(p.after)} 在 ${moment(p.second.atUs)} 得到 ${p.path}；${client(p.before)} 从 ${moment(p.first.atUs)} 起持有它，且尚未察觉已失去`,
  holderIsNotTold: () =>
    '领导者让第一个持有者的会话过期，并删除了它的 znode。持有者只能从知情的服务器那里得知此事。',
  byDesign: () => 'ZooKeeper 的设计允许这种情况。',
  remedy: (p) =>
    p.name === 'stale-read'
      ? '在读之前发送一次写入来代替 sync：旧领导者无法提交它。'
      : '使用防护令牌（fencing token）：把锁 znode 的 czxid 传给资源，资源须拒绝比已见过的更小的令牌。',
};
