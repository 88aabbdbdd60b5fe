import type { Translation } from '../../../text/catalogue.ts';
import { alternatives, list } from '../../../text/format.ts';
import type { LogServer } from '../servers.ts';
import { seconds } from '../statement.ts';
import type { Wait } from '../waits.ts';
import type { english } from '../texts.ts';

const nameOf = ({ id, name }: LogServer): string => (id === null ? `${name} 的服务器` : `服务器 ${id} `);

const causes = {
  stopped: '停止了：连接被关闭，进程也不在了',
  closed: '关闭了连接：它停止了，或已退位',
  silent: '不再发声：暂停、网络分区或机器宕机',
  paused: '被暂停：跟随者已超时，它后来才发现',
  cutOff: '被网络分区隔离：它仍在运行，但等待跟随者超时',
  lostFollowers: '失去了法定人数：剩下的跟随者太少',
  rollover: '用完了本纪元的 zxid，这不是故障',
  restarted: '和它的跟随者几乎同时被停止或重启',
  unknown: '不再领导，日志中没有说明原因',
};

const bugs = {
  'ZOOKEEPER-4394': '客户端写入期间有服务器加入失败，只能重试',
  'ZOOKEEPER-4685': '新领导者拒绝了跟随者的确认，可能因此多一次选举',
};

function whyItWaits({ lost }: Wait): string {
  if (!lost?.end) return '在寻找领导者';
  const { end, role } = lost;
  if (role === 'leading') return `不再领导${end.kind === 'lostQuorum' ? '：剩下的跟随者太少' : ''}`;
  const leader = lost.leader === null ? '领导者' : `领导者 ${lost.leader}`;
  return end.reason === 'silence'
    ? `失去了${leader}：syncLimit 内没有收到任何数据（网络分区、暂停或机器宕机）`
    : `失去了${leader}${end.reason === 'closed' ? '，对方关闭了连接：它停止、退位或断开了这台服务器' : ''}`;
}

export const chinese: Translation<typeof english> = {
  fetchLogs: (p) => `取得服务器 ${list(p.ids, 'zh-CN')} 同一时段的日志，把所有日志一起传入`,
  fetchOtherLogs: () => '取得其他服务器（首先是领导者）同一时段的日志，把所有日志一起传入',
  noElection: () => '健康：这些日志中没有选举，也没有故障',
  healthy: () => '健康：没有中断，也没有服务器失去领导者',
  endsWithoutLeader: () => '日志结束时没有领导者',
  outages: (p) => `${p.outages} 次中断：共 ${p.lasted} 无法写入`,
  endsWaiting: (p) => `日志结束时，${nameOf(p.server)}没有提供服务`,
  needsAttention: () => '这些日志没有显示中断，但有问题需要处理',
  electionOnly: () => '这些日志中有选举，但没有显示整个集群中断',
  reign: (p) => {
    const who = p.id === null ? '一台未被提及的服务器' : `服务器 ${p.id} `;
    return `${who}${p.epoch === null ? '担任领导者' : `领导纪元 ${p.epoch}`}，自 ${p.clock(p.from ?? p.knownAt)}${p.from === null ? ' 之前' : ' '}起${p.to === null ? '' : `，至 ${p.clock(p.to)}`}`;
  },
  election: (p) => `${p.at} 领导者${p.id === null ? '' : ` ${p.id} `}${causes[p.cause]}`,
  checkPauses: () => '检查领导者是否有长时间的垃圾回收、内存交换或机器卡死',
  checkNetwork: () => '检查当时领导者与其他服务器之间的网络',
  checkJournal: () => '进程被杀死时不写日志：请查看其机器的系统日志（OOM killer、存活探针、部署）',
  wait: (p) => {
    const outcome = p.to === null ? '此后未见它恢复服务' : `${seconds(p.to - p.from)} 后恢复服务`;
    return `${p.clock(p.from)} ${nameOf(p.server)}${whyItWaits(p)}；${outcome}`;
  },
  outage: (p) =>
    `${p.to === null ? `至少 ${p.lasted}，自 ${p.clock(p.from)} 起` : `${p.cause === 'restarted' ? '约 ' : ''}${p.lasted}，${p.clock(p.from)} 至 ${p.clock(p.to)}`}${p.cause === 'firstElection' ? '，在首个领导者产生之前' : ''}`,
  clockOff: (p) => `${nameOf(p.server)}的时钟${p.server.aheadMs > 0 ? '快' : '慢'} ${p.by}；其时间已校正`,
  restarted: (p) => `${nameOf(p.server)}于 ${p.at} 重启`,
  standalone: (p) => `${nameOf(p.server)}以单机模式运行：没有选举，也没有替补`,
  truncated: (p) => `${nameOf(p.server)}丢弃了领导者没有的事务（TRUNC）`,
  expired: (p) => `自 ${p.at} 起有 ${p.sessions} 个会话过期：客户端在 ${seconds(p.ms)} 的超时内没有发声`,
  limitAssumed: () => '日志中没有 syncLimit，推算中断起点时按 5 计：请把 zoo.cfg 一并传入',
  logCut: () => '该日志的事件太多：这一行之前的已略去',
  ofServer: (p) => `${nameOf(p.server)}${p.what['zh-CN']}`,
  timed: (p) => `${p.what['zh-CN']}（${p.at}）`,
  cannotLoad: () => '拒绝启动：无法加载数据目录',
  'cannotLoad.advice': () => '删除任何文件之前，先把所有服务器的数据目录传给 “zablab diagnose”',
  notListed: () => '退出：它的 myid 不在服务器列表中',
  'notListed.advice': () => '改正 myid 文件或服务器列表',
  cannotBind: () => '无法绑定选举地址，因此不能参加选举',
  'cannotBind.advice': () => '检查 myid 是否为本机的编号、本机名是否解析到本机、端口是否空闲',
  ownId: () => '收到了带有自己编号的连接：另一台服务器的 myid 与它相同，或它连接了自己',
  'ownId.advice': () => '比较各 myid 文件，并检查其他服务器的那一行是否写了 0.0.0.0',
  epochTooLow: () => '无法加入：它已接受的纪元比领导者的更新',
  'epochTooLow.advice': () => '重启领导者：下一个领导者会采用更高的纪元',
  slowSync: (p) => `的磁盘很慢：日志的一次落盘耗时 ${seconds(p.ms)}`,
  'slowSync.advice': () => '为事务日志使用单独的磁盘（dataLogDir）',
  jvmPause: (p) => `暂停了 ${seconds(p.ms)}`,
  'jvmPause.advice': () => '检查它的垃圾回收、内存交换和 CPU 限额',
  slowLearner: () => '断开了一个未在 syncLimit 内确认提案的跟随者',
  'slowLearner.advice': () => '在该跟随者的日志中查找慢盘或暂停',
  clientAhead: () => '拒绝了一个见过更新 zxid 的客户端：它落后了，或数据已丢失',
  'clientAhead.advice': () => '如果所有服务器都拒绝它，说明数据被替换过：请重启客户端',
  sameId: (p) =>
    `${p.server.name} 的 myid（${p.server.id}）与 ${p.other?.name} 相同${p.exits ? '，无法绑定该地址' : ''}`,
  'sameId.advice': (p) => `改正 ${p.name} 的 myid 文件：在此之前集群少一台服务器`,
  unresolved: (p) => `无法解析 ${list(p.ids, 'zh-CN')} 的主机名`,
  'unresolved.advice': () =>
    '让所有服务器的主机名在启动前就能解析；在 Kubernetes 中，为 headless service 设置 publishNotReadyAddresses',
  noAnswer: (p) => `连接 ${list(p.ids, 'zh-CN')} 的选举端口时没有应答`,
  'noAnswer.advice': () => '检查这些机器、网络，以及选举端口（3888）上的防火墙',
  unreached: (p) => `选出了 ${p.leader ?? '?'}，却连不上它的集群通信端口`,
  checkQuorumPort: () => '检查当选服务器的集群通信端口（2888）：防火墙，以及它绑定的地址',
  neverEstablished: () => '当选却未能确立：在 initLimit 内加入的跟随者太少',
  down: (p) => `连不上 ${list(p.ids, 'zh-CN')}：选举端口上没有进程在监听`,
  'down.advice': () => '查明这些服务器为什么没有运行；必须有过半数在运行',
  noDialBack: (p) => `能连上 ${list(p.ids, 'zh-CN')}，对方应当回连却没有`,
  'noDialBack.advice': () =>
    '检查其他服务器能否按各自 zoo.cfg 中的地址连上它的选举端口（3888）；那里不能写 0.0.0.0',
  noVote: (p) => `收不到 ${p.id} 的选票，而对方同时也在寻找领导者`,
  'noVote.advice': () => '检查选举端口（3888）两个方向上的防火墙：它被封住时，只有失去领导者才会暴露',
  fewVotes: (p) =>
    `在寻找领导者，${seconds(p.ms)} 内收到的选票太少${p.wasCut ? '：网络分区；修复之后 TCP 也要隔很久才重传' : ''}`,
  'fewVotes.advice': () => '检查服务器之间的网络。修复后若仍有服务器在等待，请重启它：新连接会立即生效',
  knownBug: (p) => `${p.name}，已在 ${list(p.fixed, 'zh-CN')} 中修复：${bugs[p.name]}`,
  noKnownBug: (p) => `${p.release} 的已知缺陷都不能解释这一点：${bugs[p.name]}`,
  'knownBug.advice': (p) =>
    `升级到 ${alternatives(p.fixed, 'zh-CN')}（或同一系列的更高版本）以修复 ${p.name}`,
  cited: (p) => `${p.said['zh-CN']}（${p.basis === 'shown' ? '日志所示' : '推断'}：${p.places}）`,
  disagreeingTitle: () => '根据日志重建，但与日志不符',
  title: () => '根据日志重建：故障为推断所得，消息为模拟所得',
};
