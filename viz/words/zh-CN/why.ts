/** Words of the panel Why: Chinese. */
import type { whyInEnglish } from '../why.ts';

export const whyInChinese: typeof whyInEnglish = {
  happened: '发生了什么',
  atThisRow: '此刻',
  lastEvent: '最近一条',
  why: '为什么',
  causes: '由来，最近的在前',
  comesFrom: {
    beginning: '运行由此开始。',
    story: '这是故事的一步，不是由运行中的事件引起的。',
    request: '这是由客户端的请求引起的。',
    expectation: '故事在这里检查它的预期。',
  },
  loading: '正在加载……',
  next: '接下来',
  nextKey: '下一个关键时刻',
  nextOf: ({ server }) => `服务器 ${server} 的下一步`,
  waiting: '服务器为何不提供服务',
  nothingNext: '运行到此结束。',
  backOf: (p) => `${p.name} 的上一步`,
  onOf: (p) => `${p.name} 的下一步`,
  alongMessage: '这条消息的另一端',
  moments: '关键时刻',
  earlierMoments: ({ count }) => `更早的 ${count} 个`,
  laterMoments: ({ count }) => `更晚的 ${count} 个`,

  decidedBy: {
    round: '首先由选举轮次决定：不同轮次的选票不会放在一起计算。',
    peerEpoch: '由纪元决定：较晚的纪元优先，zxid 和编号都不看。',
    zxid: '纪元相同，由 zxid 决定：较晚的优先，编号不看。',
    sid: '纪元和 zxid 都相同，于是编号较大者优先：编号只用来打破平局。',
    weight0: '权重为 0 的服务器，谁也不可以投给它。',
    none: '每一项都相同：是同一张选票。',
  },

  syncRule: {
    equal: '双方的 zxid 相同：什么也不缺，什么也不多。',
    peerAhead: '学习者的事务超出了领导者最后的提交：多出的必须截去。',
    inCommittedLog: '领导者内存中的已提交日志里有学习者所需要的。',
    onDisk: '学习者落后于内存中的已提交日志，但磁盘上的日志可以追溯到它那里。',
    otherEpoch:
      '学习者的 zxid 落在已提交日志的范围之内，却不在其中，而其后的事务属于另一个纪元：领导者发送快照。',
    gap: '磁盘上的日志与已提交日志的开头之间有缺口：领导者发送快照。',
    damaged: '磁盘上的日志已损坏：领导者发送快照。',
    tooOld: '学习者落后于已提交日志，而磁盘日志不够长或不许使用：领导者发送快照。',
    promoted: '学习者是即将获得投票权的观察者，不会及时把 DIFF 写入日志，于是领导者发送快照。',
    requested: '快照带来的事务无法截断，于是学习者请求了新的快照。',
    epochOnly: '学习者的 zxid 是某个纪元的开端，超出已提交的一切：没有可截去的事务，于是领导者发送快照。',
  },
  syncBounds: '比较了什么',
  peerZxid: ({ learner }) => `${learner} 最后的 zxid`,
  committedLog: '已提交日志',
  bounds: ({ from, to }) => `${from} 至 ${to}`,
  lastProcessed: '领导者最后的 zxid',

  whyDidWin: ({ leader }) => `为什么是 ${leader} 当选？`,
  tellMe: '看答案',
  guessFirst: '猜猜谁当选',
};
