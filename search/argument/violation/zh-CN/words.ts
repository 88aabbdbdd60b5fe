/** What the explanation of a violation states of a run: Chinese. */
import { type LogRecord, type QuorumSystem, zxidAsPair } from '../../../../model/index.ts';
import { isSafetyStep } from '../../../../model/safetySteps.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { list, moment } from '../../../../scenarios/text/format.ts';
import { names, txnText } from '../../../../scenarios/text/narration/zh-CN/phrases.ts';
import { isReconfig } from '../../terms.ts';
import { at, id, votersText } from '../../words.ts';
import { when } from '../../zh-CN/words.ts';
import { type english, type Goal, majorityOf, RUNGS, type Stage, valueText, withZxids } from '../words.ts';

const whole = (record: LogRecord): string =>
  `${id(record)}（${isReconfig(record) ? '重配置' : txnText(record.txn)}）`;
const party = (peer: number | null): string => (peer === null ? '客户端' : ` ${peer} `);

const quorumText = (quorum: QuorumSystem): string =>
  quorum.kind === 'majority'
    ? `投票者 ${votersText(quorum)} 中的 ${majorityOf(quorum)} 台`
    : `投票者 ${votersText(quorum)} 的多数分组，各组按权重计`;

const deeds = { proposed: '提出', appended: '写入日志', committed: '提交', applied: '应用' };

function stageText({ kind, packet, row }: Stage): string {
  if (kind === 'received') return `在 ${at(row)} 收到 ${row.peer} 的 ${packet}`;
  return kind === 'inSnapshot'
    ? `在 ${at(row)} 收到 ${row.peer} 的含有它的快照`
    : `在 ${at(row)} ${deeds[kind]}`;
}

const lackText = (lacks: Goal, hasCommit: boolean): string =>
  ({
    logged: '其日志里没有它',
    synced: '断电后重启将找不到它',
    applied: hasCommit ? '其数据里没有它' : '没有收到它的 COMMIT',
  })[lacks];

const znodeText = (fields: string | null, path: string): string =>
  fields === null ? '不存在' : fields === path ? '存在' : `是 ${fields}`;

const stakes = {
  safety: '安全性。ZAB 保证所有服务器只有一份历史，且其中包含每个已提交的写入。',
  progress: '进展。集群可能停滞，或需要多余的尝试。',
  clients: 'ZooKeeper 对客户端的一项保证。',
  zookeeper: '只是与 ZooKeeper 的一致性。安全性论证不依赖这条规则。',
};

export const chinese: Translation<typeof english> = {
  broken: (p) => `${p.rule['zh-CN']}。在 ${moment(p.atUs)} 被违反：${p.headline['zh-CN']}。`,
  stake: ({ fails }) =>
    `关系到：${isSafetyStep(fails) ? '安全性。要论证各服务器一致且不丢失已提交的写入，就需要这条规则。' : stakes[fails]}`,
  asserts: (p) =>
    `模型断言“${p.claim}”，但在 ${at(p.row)}，它对服务器 ${p.server} ${p.isClient ? '的一个客户端' : ''}不成立。`,
  throws: (p) =>
    `服务器必须处理每个输入，但在 ${at(p.row)}，服务器 ${p.server} 的一条规则抛出了 ${p.thrown}。`,
  where: (p) => `（服务器 ${p.server}${p.isClient ? ' 的一个客户端' : ''}）`,
  stakeOfAssertion: (p) =>
    `关系到：${p.isClient ? '对客户端的保证' : '进展'}，也许不止于此：运行无法继续，因此看不到后果。`,

  onPacket: (p) => `违反的起因是 ${p.row.node} 在 ${at(p.row)} 收到${party(p.peer)}的 ${p.packet}。`,
  onTimer: (p) => `违反的起因是 ${p.row.node} 的定时器 ${p.timer} 在 ${at(p.row)} 触发。`,
  onClose: (p) => `违反的起因是 ${p.row.node} 与${party(p.peer)}的连接在 ${at(p.row)} 结束。`,
  onStart: (p) => `违反的起因是 ${p.row.node} 在 ${at(p.row)} 启动。`,
  sent: (p) =>
    `${p.row.node} ${p.after === null ? '' : `收到 ${p.after} 之后，`}在 ${at(p.row)} 发出了 ${p.packet}。`,
  earlier: (p) => `此前在 ${at(p.row)}：${p.line['zh-CN']}。`,
  reason: (p) => `${p.row.node} 在 ${at(p.row)} 给出的理由：“${p.line['zh-CN']}”。`,
  became: ({ server, name, value, was, origin }) =>
    `${server} 的${name === 'zxid' ? '末尾 zxid' : ` ${name}`} ${was === undefined ? '' : `从 ${valueText(name, was)} `}变为 ${valueText(name, value)}${when(origin)}。`,
  promised: (p) =>
    `${p.row.node} 已在 ${at(p.row)} 向${p.leader === null ? '自己' : ` ${p.leader} `}承诺了纪元 ${p.epoch}。`,
  voters: ({ server, active, pending }) =>
    `对 ${server} 而言，法定人数是${quorumText(active)}${pending && votersText(pending) !== votersText(active) ? `；其待定配置需要${quorumText(pending)}` : ''}。`,
  tally: (p) =>
    `${p.row.node} 自 ${at(p.row)} 起记录的最新选票：${p.votes.map(({ from, vote, round, state }) => `${from} 投给 ${vote.leader}（${state}，第 ${round} 轮）`).join('，')}。`,
  heard: (p) =>
    `${p.server} 最后收到的消息：${p.from.map(({ row, packet }) => `${at(row)} 来自 ${row.peer}（${packet}）`).join('，')}。`,
  lastPacket: (p) =>
    `除心跳外，领导者与学习者之间的最后一个数据包是 ${p.row.node} 在 ${at(p.row)} 收到的 ${p.row.peer} 的 ${p.packet}。`,
  waitedFor: (p) =>
    `直到 ${p.row.node} 在 ${at(p.set)} 设置的定时器 ${p.timer} 于 ${at(p.row)} 触发，它才得以继续。`,
  failedWrite: (p) => `${p.row.node} 的一次磁盘操作（${p.operation}）在 ${at(p.row)} 失败了。`,
  configured: (p) =>
    `${p.server} 得到了配置 ${zxidAsPair(p.version)}，其投票者为 ${votersText(p.active)}${when(p.origin)}。`,

  way: (p) =>
    `对于 ${whole(p.record)}，${p.server} ${p.stages.map(stageText).join('，')}${p.lacks ? `，但${lackText(p.lacks, p.hasCommit)}` : ''}。`,
  lost: (p) =>
    `${p.server} ${p.isOfDisk ? '重启时读取的内容中' : ''}丢失了 ${id(p.record)}${when(p.origin)}。`,
  got: (p) => `${p.server} 得到了 ${whole(p.record)}${when(p.origin)}。`,
  underWay: (p) => `${p.row.node} 在 ${at(p.row)} 把 ${whole(p.record)}发给了 ${p.row.peer}，但它尚未到达。`,
  neverSent: (p) =>
    `没有任何领导者把 ${whole(p.record)}发给 ${p.server}${p.proposed ? `；${p.proposed.node} 已在 ${at(p.proposed)} 提出它` : ''}。`,
  unservedCommit: (p) => `${id(p)} 的 COMMIT 到达时，${p.row.node} 还在同步，它到 ${at(p.row)} 才开始服务。`,
  toObserver: (p) =>
    `领导者 ${p.row.node} 在 ${at(p.row)} 提交了 ${id(p.row.data)}，并向 ${p.server} 发送了 COMMIT。它是观察者，应当收到带有该事务的 INFORM。`,
  stalled: ({ row }) =>
    `领导者 ${row.node} 仍在领导，却没有提交 ${id(row.data.record)}，所以之后的事务都无法提交。`,
  ownAck: (p) =>
    `${p.row.node} 在 ${at(p.row)} 把日志刷写到 ${zxidAsPair(p.upTo)}，${id(p.record)} 从那时起就在它的日志里，它却没有计入自己对它的 ACK。`,
  unactivated: (p) =>
    `${p.row.node} 在 ${at(p.row)} 应用了重配置 ${id(p.row.data)}，却仍在使用配置 ${zxidAsPair(p.version)}。`,
  pendingVoters: (p) =>
    `新配置需要${quorumText(p.quorum)}。其中${p.present.length === 0 ? `没有一台站在 ${p.server} 一边` : `站在 ${p.server} 一边的只有 ${list(p.present, 'zh-CN')}`}。`,
  silentSince: (p) =>
    `${p.row.node} 在 ${at(p.row)} 收到 ${p.row.peer} 的 ${p.packet}，之后又收到 ${p.more} 个包，却再没有向 ${p.row.peer} 发送任何东西。`,
  role: ({ row }) => `${row.node} 从 ${at(row)} 起处于 ${row.data.to}。`,
  misnamedAck: (p) =>
    `在 ${at(p.row)}，${p.row.node} 要确认的是 ${id(p.row.data)}，发出的 ACK 却写着 ${zxidAsPair(p.named)}。`,
  compared: ({ row: { node, data } }) =>
    `${node} 比较了两张选票，选择了${data.accepted ? '对方的' : '自己的'}；起决定作用的是 ${RUNGS[data.decidedBy]}。`,
  keptInTree: (p) =>
    `在 ${at(p.row)} 截断到 ${id(p.row.data)} 之后，${p.row.node} 的数据树里仍有 ${id(p.record)}，${p.isLogged ? '日志里也有' : '而日志里已经没有'}。`,
  inFile: (p) => `${p.server} 的文件 ${p.name} 里是 ${p.value}。`,
  sentToOthers: (p) =>
    `领导者 ${p.row.node} 在 ${at(p.row)} 提出了 ${whole(p.record)}，${p.receivers.length === 0 ? '却没有发给任何服务器' : `发给了 ${names(p.receivers)}，却没有发给 ${p.server}`}。`,
  commitWithheld: (p) =>
    `领导者 ${p.row.node} 在 ${at(p.row)} 提交了 ${id(p.record)}，${p.receivers.length === 0 ? '却没有通知任何服务器' : `通知了 ${names(p.receivers)}，却没有通知 ${p.server}`}。`,
  unapplied: (p) =>
    `${p.row.node} 在 ${at(p.row)} ${p.isStart ? '启动' : '离开上一个角色'}时，日志里有 ${id(p.record)}，却没有应用它。`,
  synchronised: ({ sync, packets }) =>
    `在 ${at(sync)}，领导者 ${sync.node}（已应用到 ${zxidAsPair(sync.data.lastProcessedZxid)}）为报告了 zxid ${zxidAsPair(sync.data.peerZxid)} 的 ${sync.data.learner} 选择了 ${sync.data.mode}${packets.length === 0 ? '' : `，并发送了 ${packets.join('、')}`}。`,
  acks: (p) =>
    `${p.row.node} 在 ${at(p.row)} 提出了 ${whole(p.row.data.record)}。${p.senders.length === 0 ? '没有跟随者发出 ACK' : `发出 ACK 的是 ${names(p.senders)}`}，${p.row.node} ${p.counted.length === 0 ? '没有计入任何服务器' : `计入了 ${list(p.counted, 'zh-CN')}`}。`,
  snapshot: (p) =>
    `在 ${at(p.row)}，${p.row.node} 以 zxid ${id(p.row.data)} 写入快照，而当时它只应用到 ${zxidAsPair(p.last)}。`,
  loaded: ({ row }) =>
    `在 ${at(row)}，${row.node} ${row.data.snapshot === null ? '没有快照，仅凭' : `凭快照 ${zxidAsPair(row.data.snapshot)} 和`}日志中的 ${row.data.replayed} 个事务启动。`,

  changed: (p) =>
    `${p.server} 上的 ${p.path} 最后一次改变${p.origin.deed.kind === 'applied' ? `是在 ${at(p.origin.row)}，当时它应用了 ${whole(p.origin.deed.record)}` : when(p.origin)}。`,
  differs: (p) =>
    withZxids(
      `${p.path} 在 ${p.server} 上${znodeText(p.got, p.path)}，在 ${p.other} 上${znodeText(p.expected, p.path)}。`,
    ),
  proposed: ({ row }) => `领导者 ${row.node} 在 ${at(row)} 提出了 ${whole(row.data.record)}。`,
  watched: (p) => `客户端在 ${at(p.row)} 以 ${p.packet} 向 ${p.row.peer} 请求了监视。`,
  unanswered: (p) => `${p.row.node} 在 ${at(p.row)} 收到客户端的 ${p.packet}，至今没有回复。`,
  cameTo: (p) =>
    `由它引起的最后一个数据包是 ${p.row.node} 在 ${at(p.row)} 收到的 ${p.row.peer} 的 ${p.packet}。`,
  pinged: (p) => `${p.row.node} 最后一次听到该客户端是在 ${at(p.row)}。`,
  reported: (p) =>
    p.row === undefined
      ? `没有学习者在 PING 中向 ${p.leader} 报告过该会话。`
      : `${p.row.peer} 最后一次在 PING 中向 ${p.leader} 报告该会话是在 ${at(p.row)}。`,
  expiry: (p) =>
    p.row === undefined
      ? `${p.leader} 没有决定结束该会话。`
      : `${p.leader} 在 ${at(p.row)} 决定结束该会话，${p.isProposed ? '并已提出' : '却没有提出'}它的 closeSession。`,
};
