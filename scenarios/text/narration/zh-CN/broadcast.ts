/** Broadcast: Chinese. */
import type { Translation } from '../../catalogue.ts';
import type { broadcastInEnglish, Proposed } from '../broadcast.ts';
import { asQuorum, names, txnText } from './phrases.ts';
import { type Seen, zxid, zxidsText, remark } from '../words.ts';

const unreadable = {
  logEmpty: '最新的日志文件是空的',
  logCorrupt: '日志中有一条记录已损坏',
  noValidSnapshot: '所有快照都已损坏',
  parentMissing: '日志要创建的节点缺少父节点',
};

function protocolViolation({ server, what, peer, zxid: seen, expected }: Seen<'protocolViolation'>): string {
  const it = zxid(seen);
  const next = expected === null ? '另一个 zxid' : ` ${zxid(expected)}`;
  return {
    proposalGap: `服务器 ${server} 等待 ${peer} 的下一个提案${next}，收到的却是 ${it}`,
    commitMismatch: `服务器 ${server} 从 ${peer} 收到 COMMIT ${it}，但下一个应提交的是${next}`,
    commitWithoutProposal: `服务器 ${server} 从 ${peer} 收到 COMMIT ${it}，但它没有这个提案`,
    ackUnknown: `服务器 ${server} 从 ${peer} 收到对 ${it} 的 ACK，但它不在未完成的提案之中`,
    newLeaderAckOfOtherEpoch: `服务器 ${server} 等待 ${peer} 对 NEWLEADER${expected === null ? '' : next} 的 ACK，读到的却是对 ${it} 的 ACK：${peer} 不计入`,
    committedLogGap: `服务器 ${server} 无法应用 ${it}：它的已提交日志缺少此前的事务`,
    truncToUnknown: `服务器 ${server} 从 ${peer} 收到 TRUNC ${it}，但它的日志中没有 ${it}`,
    unexpectedPacket: `服务器 ${server} 从 ${peer} 收到一个意外的包`,
  }[what];
}

function proposal({ zxid: it, txn, sessions }: Proposed): string {
  const before = sessions.length === 0 ? '' : `（${zxidsText(sessions, 'zh-CN', '至')} 用于会话）`;
  return `${zxid(it)}：${txnText(txn)}${before}`;
}

const UNSYNCED = '已写入日志，但未同步到磁盘（forceSync=no）';

export const broadcastInChinese: Translation<typeof broadcastInEnglish> = {
  'line.proposed': (p) => `服务器 ${p.server} 提出提案 ${proposal(p)}`,
  'line.numbered': (p) => `服务器 ${p.server} 分配 zxid ${proposal(p)}`,
  'line.appended': (p) => `服务器 ${p.server} 把 ${zxid(p.zxid)} 追加到日志：${txnText(p.txn)}`,
  'line.logSynced': (p) =>
    `服务器 ${p.server} ${remark(p, 'onDisk', '已将日志同步到磁盘', '已写出日志')}，到 ${zxid(p.zxid)} 为止${p.count === 1 ? '' : `（一次 ${p.count} 条记录）`}`,
  'line.ackSent': (p) =>
    `服务器 ${p.server} 向 ${p.leader} 确认 ${zxid(p.zxid)}${remark(p, 'onDisk', ' 已落盘', remark(p, 'notSynced', ` ${UNSYNCED}`))}`,
  'line.ackCounted': (p) =>
    `服务器 ${p.server} 计入${p.learner === p.server ? '自己' : ` ${p.learner} `}对 ${zxid(p.zxid)} 的 ACK：至此有 ${names(p.voters)}${asQuorum(p)}`,
  'line.committed': (p) => {
    const where = remark(p, 'onDisk', '已落盘', remark(p, 'notSynced', UNSYNCED));
    const voters = `${names(p.voters)}${asQuorum(p)}`;
    return `服务器 ${p.server} 提交 ${zxid(p.zxid)}：${where === '' ? `它计入了 ${voters}${remark(p, 'onNoOtherDisk', '，但真正落盘的更少')}` : voters + where}`;
  },
  'line.committedMany': (p) =>
    `服务器 ${p.server} 至此已提交纪元 ${p.epoch} 的 ${p.total} 个事务，到 ${zxid(p.zxid)} 为止`,
  'line.applied': (p) => `服务器 ${p.server} 应用 ${zxid(p.zxid)}：${txnText(p.txn)}`,
  'line.fastForwarded': (p) =>
    `服务器 ${p.server} 在角色结束时从日志中应用 ${p.count === 1 ? zxid(p.to) : `${p.count} 个事务（到 ${zxid(p.to)} 为止）`}，不论是否已提交`,
  'line.logWriterDied': (p) =>
    `服务器 ${p.server} 的日志写入线程在已关闭的连接上确认 ${zxid(p.zxid)} 时终止，队列中还有其他提案`,
  'line.logUnreadable': (p) =>
    `服务器 ${p.server} 重新从磁盘读取数据，但${unreadable[p.reason ?? 'logEmpty']}，因此它无法开始选举`,
  'line.protocolViolation': (p) => protocolViolation(p),
};
