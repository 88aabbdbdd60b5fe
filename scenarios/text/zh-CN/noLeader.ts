/** Why servers cannot form a quorum: Chinese. */
import type { BootRefusal } from '../../../model/index.ts';
import { list } from '../format.ts';

export const refusals: Readonly<Record<BootRefusal, string>> = {
  epochsInconsistent: '纪元文件落后于日志',
  recordTooLarge: '日志中的事务太大',
  logWithoutSnapshot: '有日志却没有快照',
  logEmpty: '最新的日志文件是空的',
  logGap: '日志中缺少事务',
  logCorrupt: '日志已损坏',
  myidTaken: '它的 myid 属于另一台服务器',
  notAMember: '它的配置中没有它自己',
  myidNotListed: '它的 myid 不在列表中',
  noValidSnapshot: '没有一份快照可读',
  parentMissing: '日志要创建的节点缺少父节点',
  epochUnreadable: '纪元文件无法读出',
};

export const untrusted = (p: { servers: readonly number[] }): string =>
  `服务器 ${list(p.servers, 'zh-CN')} 的空数据库不可信，其余服务器不足法定人数`;

export const moved = (p: { servers: readonly number[] }): string =>
  `服务器 ${list(p.servers, 'zh-CN')} 换了新地址`;
