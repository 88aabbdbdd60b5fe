/** Words of the panel Votes: Chinese. */
import { list } from '../../../scenarios/text/format.ts';
import type { votesInEnglish } from '../votes.ts';

export const votesInChinese: typeof votesInEnglish = {
  looking: (p) => `${list(p.servers, 'zh-CN')} 正在寻找领导者。`,
  elected: (p) =>
    `没有服务器在寻找领导者。${p.isHere ? '此刻' : '最近一次'}，${p.leader} 在第 ${p.round} 轮凭 ${list(p.voters, 'zh-CN')} 的选票当选。`,
  nothing: '没有服务器在寻找领导者，也还没有选出过领导者。',
  toElection: '转到最近一次选举',
  caption: '选举进行到哪一步',
  region: '所有服务器的选票',
  select: (p) => `选中服务器 ${p.server}`,
  columns: {
    server: {
      name: '服务器',
      help: '它的状态（LOOKING、FOLLOWING、LEADING、OBSERVING）是通知里的第一个字段：ServerState。',
    },
    round: {
      name: '轮次',
      help: '通知里的 electionEpoch，服务器里的 logicalclock。不同轮次的选票不会一起计数。它不是纪元。',
    },
    leader: { name: '投给', help: '通知里的 leader：它提名的服务器的 id。' },
    zxid: { name: '其 zxid', help: '通知里的 zxid：被提名者的最后一个事务，写作 纪元.计数。' },
    peerEpoch: { name: '其纪元', help: '通知里的 peerEpoch：被提名者的当前纪元。' },
    recvset: {
      name: '已收到',
      help: '服务器里的 recvset，不发送：本轮中该服务器收到的选票，写作 投票者→被提名者。带框并标有 = 的与它自己的选票相同。',
    },
    tally: { name: '一致', help: '不发送：有多少投票者的提名与该服务器完全相同，以及法定人数是多少。' },
    waits: {
      name: '等待',
      help: '服务器的定时器：看到法定人数后再等 200 毫秒，看有没有更优的选票；否则等到再次发出自己的选票。',
    },
  },
  wire: '这些字段在 ZooKeeper 的什么地方',
  observes: '不投票',
  none: '–',
  agrees: '一致',
  heardFrom: (p) => `${p.from} 投 ${p.leader}${p.agrees ? '，与该服务器一致' : ''}`,
  tally: (p) => `${p.count}/${p.total}`,
  need: (p) => (p.unit === 'voters' ? `需要 ${p.needed}` : `需要 ${p.needed} 组`),
  weightOf: (p) => `第 ${p.group} 组：权重 ${p.weight}，共 ${p.total}`,
  quorum: '法定人数',
  waitsFor: {
    better: (p) => `已有法定人数；等更优的选票，到 ${p.time}`,
    votes: (p) => `等选票；${p.time} 再次发出自己的选票`,
  },

  toComparison: '转到这次比较',

  // outofelection.
  outside: (p) => `outofelection：已有领导者的服务器的选票（${p.count}）`,
};
