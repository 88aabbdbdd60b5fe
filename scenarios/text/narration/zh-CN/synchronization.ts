/** Synchronisation: a leader brings the history of each learner in line with its own. Chinese. */
import type { Translation } from '../../catalogue.ts';
import { asQuorum, names } from './phrases.ts';
import type { synchronizationInEnglish } from '../synchronization.ts';
import { ms, type Seen, zxid, zxidsText, remark } from '../words.ts';

/** What the leader sends. */
function packet({ mode, committed, outstanding, zxid: to }: Seen<'syncDecided'>): string {
  const more = outstanding === 0 ? '' : `，外加 ${outstanding} 个尚未提交的提案`;
  if (mode === 'SNAP') return `快照（SNAP）${more}`;
  if (mode === 'TRUNC')
    return `TRUNC，截断到 ${zxid(to)}${committed === 0 ? '' : `，随后是 ${committed} 个事务`}${more}`;
  if (committed === 0) return outstanding === 0 ? '空的 DIFF' : `DIFF，含 ${outstanding} 个尚未提交的提案`;
  return `DIFF，含 ${committed} 个事务${more}`;
}

/** The reason: the learner's last zxid against the range of the leader's committed log. */
function why(p: Seen<'syncDecided'>): string {
  const { learner, server, mode, rule, zxid: to, maxCommittedLog: max, minCommittedLog: min } = p;
  const isAt = `${learner} 在 ${zxid(p.peerZxid)}`;
  const isBefore = `${isAt}，早于 ${server} 的已提交日志（${zxid(min)} 至 ${zxid(max)}）`;
  const nothing = `${isAt}，${server} 在 ${zxid(p.lastProcessedZxid)}，其已提交日志为空`;
  switch (rule) {
    case 'equal':
      if (p.peerZxid < max) return `${isAt}，${server} 认为它已是最新`;
      return `双方都在 ${zxid(p.peerZxid)}`;
    case 'peerAhead':
      return mode === 'TRUNC'
        ? `${isAt}，而 ${server} 的${to < p.lastProcessedZxid ? '已提交日志' : '历史'}止于 ${zxid(to)}`
        : `${isAt}，在 ${zxid(to)} 之后，但没有截断`;
    case 'inCommittedLog':
      return mode === 'TRUNC'
        ? `${isAt}，${server} 没有这个事务`
        : p.peerZxid === max
          ? `${isAt}，${server} 的已提交日志也止于此`
          : `${isAt}，在 ${server} 的已提交日志（${zxid(min)} 至 ${zxid(max)}）之内`;
    case 'onDisk':
      return `${max === 0 ? nothing : isBefore}，所以 ${server} 从磁盘上的日志读取`;
    case 'otherEpoch':
      return `${isAt}，${server} 没有这个事务，而 TRUNC 不能回到更早的纪元`;
    case 'gap':
      return max === 0 ? nothing : `${isBefore}，而 ${server} 的磁盘日志在其间有缺口`;
    case 'damaged':
      return `${isBefore}，而 ${server} 的磁盘日志已损坏`;
    case 'tooOld':
      return max === 0 ? nothing : `${isBefore}，而 ${server} 不能或不许从磁盘日志发送其余部分`;
    case 'requested':
      return `${isAt}，${server} 没有这个事务，而快照带来的事务无法截断`;
    case 'promoted':
      return `${isAt}，即将成为投票者，而观察者不会及时把 DIFF 写入日志`;
    case 'epochOnly':
      return `${isAt}，即一个纪元的起点，在 ${server} 已提交的全部事务之后`;
  }
}

export const synchronizationInChinese: Translation<typeof synchronizationInEnglish> = {
  'line.syncDecided': (p) => `服务器 ${p.server} 给 ${p.learner} 发送${spaced(packet(p))}：${why(p)}`,
  'line.syncReceived': (p) => `服务器 ${p.server} 开始与 ${p.leader} 同步：${p.mode} ${zxid(p.zxid)}`,
  'line.truncated': (p) => {
    if (p.removed.length === 0) return `服务器 ${p.server} 没有删除日志中 ${zxid(p.zxid)} 之后的任何内容`;
    const cuts = `服务器 ${p.server} 从日志中截断 ${zxidsText(p.removed, 'zh-CN', '至')}`;
    const it = p.removed.length === 1 ? '它' : '它们';
    if (p.committed.length > 0) return `${cuts}，尽管 ${zxidsText(p.committed, 'zh-CN', '至')} 已经提交`;
    const uncommitted = `：从未提交过${remark(p, 'neverSeen', `，也没有客户端见过${it}`)}`;
    return (
      cuts +
      remark(p, 'neverCommitted', uncommitted, remark(p, 'leaderLacks', `：它的领导者 ${p.leader} 没有${it}`))
    );
  },
  'line.databaseReplaced': (p) => {
    const lost = p.before - p.common;
    const takes =
      p.mode === 'SNAP'
        ? `服务器 ${p.server} 用 ${p.leader} 的数据库替换自己的，到 ${zxid(p.zxid)} 为止`
        : `服务器 ${p.server} 重新载入数据库，到 ${zxid(p.zxid)} 为止`;
    return lost === 0 ? takes : `${takes}；自己的 ${lost} 个事务不再存在`;
  },
  'line.newLeaderAckSent': (p) =>
    `服务器 ${p.server} 位于 ${zxid(p.zxid)}，接受 ${p.leader} 为纪元 ${p.epoch} 的领导者`,
  'line.newLeaderAckReceived': (p) =>
    `服务器 ${p.server} 收到 ${p.learner} 对 NEWLEADER 的 ACK${p.counted ? '' : '，但不计入'}`,
  'line.leaderEstablished': (p) => {
    const history =
      p.historyLength === 0 ? '它的历史（为空）' : `它的历史，到 ${zxid(p.zxid)} 为止，因此全部已提交`;
    const reason = p.isForItsId ? '因编号更大当选（其余相同），' : '';
    const voters = `${names(p.voters)}${asQuorum(p)}`;
    return `服务器 ${p.server} ${reason}从开始选举起 ${ms(p.tookMs)} 后领导纪元 ${p.epoch}：${remark(p, 'haveHistory', `${voters}已有${history}`, `它把 ${voters}算作已同步`)}`;
  },
  'line.learnerReady': (p) =>
    `服务器 ${p.server} ${remark(p, 'upToDate', `已与 ${p.leader} 同步`, `结束与 ${p.leader} 的同步过程`)}，为客户端服务`,
};

/** A Chinese word takes no space before it. */
const spaced = (text: string): string => (/^\p{Script=Han}/u.test(text) ? text : ` ${text}`);
