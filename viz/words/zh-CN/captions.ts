/** Captions of motions, the texts of their messages, and the words of the lined-up logs: Chinese. */
import { list } from '../../../scenarios/text/format.ts';
import type { Share } from '../../trace/happening.ts';
import type { CaptionWords, Servers } from '../captions.ts';

const names = ({ servers }: Servers): string =>
  servers.length > 5 ? `${servers.length} 台服务器` : list(servers, 'zh-CN');
const weighed = ({ running, total, weight, hasGroups }: Share): string =>
  `${weight === undefined ? `${total} 台中的 ${running} 台` : `权重 ${weight[1]} 中的 ${weight[0]}`}${hasGroups ? '（按组计）' : ''}`;
const they = ({ servers }: Servers): string => (servers.length === 1 ? '它' : '它们');
const quorum = ({ hasQuorum }: Share): string => `${hasQuorum ? '够' : '不够'}法定人数`;

export const captionsInChinese: CaptionWords = {
  start: (p) => `${names(p)} ${p.isAgain ? '再次' : ''}启动`,
  elect: (p) => `${names(p)} 寻找领导者`,
  ownVote: (p) => `${p.servers.length === 1 ? '它' : '各自'}投票给自己`,
  noVote: (p) => `${they(p)}没有选票，只询问谁是领导者`,
  silence: (p) => `${names(p)} 放弃 ${p.server}：已有 ${p.time} 没有读到消息`,
  disconnected: (p) => `${names(p)} 与 ${p.server} 的连接断开`,
  stepsDown: (p) => `${p.server} 卸任：它数到的应答太少`,
  roundReaches: (p) => `第 ${p.round} 轮的选票到达 ${names(p)}`,
  adoptRound: (p) => `${they(p)}进入这一轮，重新计票`,
  ignoreVote: (p) => `${they(p)}已在第 ${p.round} 轮，忽略这张旧选票`,
  proposesEpoch: (p) => `${p.server} 提议纪元 ${p.epoch}${p.isSent ? '，请跟随者作出承诺' : ''}`,
  promise: (p) => `${names(p)} 向 ${p.server} 承诺纪元 ${p.epoch}`,
  promiseMeans: '这就是承诺不再跟随更早纪元的领导者',
  ownsEpoch: (p) => `${p.server} 取得纪元 ${p.epoch}：它认定 ${names(p)} 的承诺已够法定人数`,
  voteReaches: (p) => `投给 ${p.server} 的选票到达 ${names(p)}`,
  adoptVote: (p) => {
    const why = {
      peerEpoch: p.isPlain ? '数据来自更晚的领导者' : '纪元更大',
      zxid: p.isPlain ? '数据更新' : '纪元相同，zxid 更大',
      sid: `${p.isPlain ? '数据' : 'zxid '}相同，编号更大`,
      sidAlone: '编号更大，不看数据',
    }[p.reason];
    return `${they(p)}改投：${why}`;
  },
  votesSoFar: (p) => `现在是 ${weighed(p)}${p.hasQuorum ? '' : '：不够法定人数'}`,
  reportLeader: (p) => `${names(p)} 推举 ${p.server} 为领导者`,
  join: (p) => `于是 ${names(p)} 立即${p.isObserving ? '观察' : '跟随'} ${p.server}`,
  leads: (p) =>
    `${p.server} 成为${p.epoch === null ? '' : `纪元 ${p.epoch} 的`}领导者：它认为 ${names(p)} 已有它的数据`,
  sync: {
    DIFF: (p) => `${p.server} 把缺少的条目发给 ${names(p)}（DIFF）`,
    TRUNC: (p) => `${p.server} 让 ${names(p)} 删除日志末尾的条目（TRUNC）`,
    SNAP: (p) => `${p.server} 把全部数据发给 ${names(p)}（SNAP）`,
  },
  remove: (p) => `${p.server} 从日志中删除 ${p.what}${p.wasCommitted ? '，其中有已提交的内容' : ''}`,
  replace: (p) => `${p.server} 用 ${p.leader} 的数据替换自己的，丢掉了自己的 ${p.what}`,
  serve: (p) => `${names(p)} 开始为客户端服务`,
  likewise: (p) => `；${names(p)} 也一样`,
  aClient: '客户端',
  quoted: (text) => `“${text}”`,
  asks: (p) => `${p.client} 请求 ${p.server}：${p.what}`,
  operations: {
    set: (what) => `保存${what}`,
    get: (what) => `读取 ${what}`,
    sync: () => '追上领导者（sync）',
  },
  forwards: (p) => `${p.server} 把 ${p.what} 转给它的领导者 ${names(p)}`,
  cannotReach: (p) => `通往 ${names(p)} 的链路已被切断`,
  accepts: (p) => `${p.server} 接受 ${p.what}，准备写入日志`,
  proposes: (p) => `${p.server} ${p.servers.length === 0 ? '' : '向跟随者'}提议 ${p.what}`,
  reachesTooFew: (p) => `算上领导者，现在只有 ${weighed(p)}能收到：不够法定人数`,
  acknowledge: (p) => `${names(p)} 的 ACK 到达 ${p.server}`,
  commits: (p) =>
    `${p.server} 提交 ${p.what}：${names(p)} 已确认${p.running === p.servers.length ? `（${weighed(p)}）` : ''}`,
  announces: (p) => `${p.server} 通知 ${names(p)}：${p.what} 已提交（COMMIT）`,
  entries: (count) => `${count} 个条目`,
  several: (count, areChanges) => `${count} 个${areChanges ? '变更' : '请求'}`,
  cut: '网络被切断',
  side: (p) =>
    `${names(p)}：${weighed(p)}${p.running < p.servers.length ? '在运行且有投票权' : ''}，${quorum(p)}`,
  stillRun: (p) => `仍在运行：${weighed(p)}，${quorum(p)}`,
  stillSplit: (p) => `${names(p)} 仍然各自领导：这并不能消除脑裂`,
  more: (count) => `另有至少 ${count} 个请求`,
  silentUntil: (time) => `此后直到 ${time} 都没有任何事发生`,
  violated: (property, time) => `性质“${property}”在 ${time} 被违反`,
  spelledOut: (text) =>
    text.replace(/(\d) → (\S+?)：/, '$1 发给 $2：').replace(/(\d) ← (\S+?)：/, '$1 收到 $2 的消息：'),
  ends: '运行到此结束。',
  tryIt: '轮到你了：选一台服务器，杀死它或通过它写入；或者拖一条线穿过圆环来切断网络。',
  killIt: '按“杀死”，看一次选举。',
  begins: '按“下一步”看看会发生什么。',

  facts: {
    round: /轮/,
    epoch: /纪元/,
    promised: /承诺/,
    zxid: /zxid|(?<![\d.]|配置 )\d+\.\d+(?!\.?\d| ?m?s\b)/,
  },

  ignored: '✗ 被忽略',
  promiseOf: (epoch) => `承诺 ${epoch}`,
  voteFor: (candidate) => `投给 ${candidate}`,
  round: (round) => `第 ${round} 轮`,
  itLeads: (leader) => `${leader} 是领导者`,
  after: (zxid) => `${zxid} 之后`,
  newerData: '数据更新',
  allData: '全部数据',
  rungs: { peerEpoch: '纪元', zxid: 'zxid', sid: '编号' },

  logs: '日志',
  epoch: (epoch) => `纪元 ${epoch}`,
  purposes: { createSession: '会话建立', closeSession: '会话关闭', refused: '被拒的请求', write: '写入' },
  standings: { proposed: '已提议', committed: '已提交', truncated: '已删除' },
  noEntries: '所有日志都是空的。',
  notOnDisk: '不在磁盘上',
  missing: '缺失',
  received: '刚收到',
  answered: '已应答',
  differs: '此处不同',
  leftOut: (count) => `略去 ${count} 个条目`,
};
