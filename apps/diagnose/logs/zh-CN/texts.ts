import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { alternatives, list } from '../../../../scenarios/text/format.ts';
import type { LogServer } from '../servers.ts';
import { seconds } from '../statement.ts';
import { electedIn, endsForReconfig, lastedMs, type Wait } from '../waits.ts';
import type { english } from '../texts.ts';

const nameOf = ({ id, name }: LogServer): string => (id === null ? `${name} 的服务器` : `服务器 ${id} `);

const causes = {
  stopped: '停止了：连接被关闭，进程也不在了',
  closed: '关闭了连接：它停止了，或已退位',
  silent: '不再发声：暂停、网络分区或机器宕机',
  paused: '被暂停或卡住：跟随者已超时，它后来才发现',
  cutOff: '被网络分区隔离：它仍在运行，但它与跟随者互相等待超时',
  lostFollowers: '失去了法定人数：剩下的跟随者太少',
  rollover: '用完了本纪元的 zxid，这不是故障',
  reconfig: '因重新配置而结束了本纪元，这不是故障',
  restarted: '和它的跟随者几乎同时被停止或重启',
  unknown: '不再领导，但没有记录失去法定人数',
};

const bugs = {
  'ZOOKEEPER-4394': '客户端写入期间有服务器加入失败，只能重试',
  'ZOOKEEPER-4685': '新领导者拒绝了跟随者的确认，可能因此多一次选举',
  'ZOOKEEPER-4728': '在自己的主机名能解析之前启动的服务器，重启之前无法担任领导者',
};

const unbound = {
  unresolved: '，因为它自己的主机名无法解析',
  foreign: '，因为它自己的 server.N 行中的地址不属于本机',
  stale: '，因为它一直沿用自己主机名解析失败的结果（ZOOKEEPER-4728）',
};

function whyItWaits({ lost }: Wait): string {
  if (!lost?.end) return '在寻找领导者';
  const { end, role } = lost;
  if (end.kind === 'rollover') return '不再领导：本纪元的 zxid 已用完，这不是故障';
  if (role === 'leading' && endsForReconfig(lost)) return '因重新配置而不再领导';
  if (role === 'leading') return `不再领导${end.kind === 'lostQuorum' ? '：剩下的跟随者太少' : ''}`;
  const leader = lost.leader === null ? '领导者' : `领导者 ${lost.leader}`;
  if (end.reason === 'reconfig') return `因重新配置而离开了${leader}`;
  return end.reason === 'silence'
    ? `失去了${leader}：syncLimit 内没有收到任何数据（网络分区、暂停或机器宕机）`
    : `失去了${leader}${end.reason === 'closed' ? '，对方关闭了连接：它停止、退位或断开了这台服务器' : ''}`;
}

export const chinese: Translation<typeof english> = {
  fetchLogs: (p) => `取得服务器 ${list(p.ids, 'zh-CN')} 同一时段的日志，把所有日志一起传入`,
  fetchOtherLogs: () => '取得其他服务器（首先是领导者）同一时段的日志，把所有日志一起传入',
  fetchWholeLog: () =>
    '取得每台服务器自上次启动以来 INFO 级别的完整日志。如果某份日志没有报错就结束了，请查看进程的退出码和机器的系统日志',
  healthy: () => '健康：没有中断，也没有服务器失去领导者',
  healthyAlone: () => '健康：服务器在提供服务，日志中没有故障',
  healthyPart: (p) => `就这些日志而言是健康的：${p.servers.map(nameOf).join('、')}在提供服务`,
  serves: (p) => `${nameOf(p.server)}在提供服务`,
  elected: (p) => `${nameOf(p.server)}已当选，但日志到此结束，看不出是否有法定人数加入`,
  'elected.advice': () =>
    '取得 LEADING 之后的日志：在 initLimit 内会出现“Have quorum of supporters”，或它放弃的原因',
  notKnown: (p) => `无法确定：${p.why['zh-CN']}`,
  untold: (p) => `没有日志表明${nameOf(p.server)}为何没有领导者、从何时起没有`,
  anotherReign: () => '有一行日志表明存在另一个领导者或更新的纪元，但没有日志说明其由来',
  noService: () => '这些日志既没有显示故障，也没有表明有服务器在提供服务',
  notSeenServing: (p) => `没有日志表明${nameOf(p.server)}在日志结束时提供服务`,
  headline: (p) => `${p.what['zh-CN']}${p.more === 0 ? '' : `（另有 ${p.more} 项）`}`,
  both: (p) => `${p.first['zh-CN']}。${p.second['zh-CN']}`,
  endsWithoutLeader: () => '日志结束时没有领导者',
  outages: (p) => `${p.outages} 次中断：${p.isAtLeast ? '至少' : '共'} ${p.lasted} 无法写入`,
  endsWaiting: (p) =>
    electedIn(p) !== undefined
      ? `日志结束时，${nameOf(p.server)}刚刚当选，尚未见它提供服务`
      : p.lost === null
        ? `日志结束时，${nameOf(p.server)}已有 ${seconds(lastedMs(p))} 找不到领导者`
        : `${nameOf(p.server)}${p.lost.role === 'leading' ? '不再领导' : '失去了领导者'}，此后未见它恢复服务`,
  electionOnly: () => '这些日志中有选举，既不能证实也不能排除中断',
  reign: (p) => {
    const who = p.id === null ? '一台未被提及的服务器' : `服务器 ${p.id} `;
    return `${who}${p.epoch === null ? '担任领导者' : `领导纪元 ${p.epoch}`}，自 ${p.clock(p.from ?? p.knownAt)}${p.from === null ? ' 之前' : ' '}起${p.to === null ? '' : `，${p.isAtLatest === true ? '最迟' : ''}至 ${p.clock(p.to)}`}`;
  },
  rivals: (p) =>
    `服务器 ${p.first.id} 和 ${p.second.id} 都领导过纪元 ${p.first.epoch}；在数据未丢失的同一个集群中，协议不允许这样`,
  'rivals.advice': () =>
    '确认这些日志属于同一个集群、所有服务器的列表相同，并且没有数据目录被清空。已知缺陷也可能造成这种情况',
  split: (p) =>
    `服务器列表不一致：${p.first.id} 和 ${p.second.id} 都领导过纪元 ${p.first.epoch}，而两者的法定人数没有共同的服务器（${p.one.join('、')}；${p.other.join('、')}）`,
  'split.advice': () =>
    '如果这些日志属于同一个集群，请先复制所有数据目录，再给所有服务器同样的列表：此后只有一方的数据会保留',
  election: (p) => `${p.at} 领导者${p.id === null ? '' : ` ${p.id} `}${causes[p.cause]}`,
  checkPauses: () => '检查领导者是否有长时间的垃圾回收、内存交换或机器卡死',
  checkNetwork: () => '检查当时领导者与其他服务器之间的网络',
  checkJournal: () => '进程被杀死时不写日志：请查看其机器的系统日志（OOM killer、存活探针、部署）',
  wait: (p) => {
    const elected = electedIn(p);
    const open = elected ? `它于 ${p.clock(elected.at)} 当选，日志到此结束` : '此后未见它恢复服务';
    const outcome = p.to === null ? open : `${seconds(p.to - p.from)} 后可见它恢复服务`;
    return `${p.clock(p.from)} ${nameOf(p.server)}${whyItWaits(p)}；${outcome}`;
  },
  outage: (p) =>
    `${p.to === null || p.isEndUnknown ? `至少 ${p.lasted}，自 ${p.clock(p.from)} 起${p.isEndUnknown ? '；没有日志表明它何时结束' : ''}` : `${p.earliestAt === undefined ? '' : '至少 '}${p.lasted}，${p.clock(p.from)} 至 ${p.clock(p.to)}`}${p.cause === 'firstElection' ? '，早于这些日志中出现的任何领导者' : ''}${p.earliestAt === undefined ? '' : `；它可能始于 ${p.clock(p.earliestAt)} 之后的任何时刻`}`,
  clockOff: (p) => `${nameOf(p.server)}的时钟${p.server.aheadMs > 0 ? '快' : '慢'} ${p.by}；其时间已校正`,
  restarted: (p) => `${nameOf(p.server)}于 ${p.at} 重启`,
  standalone: (p) => `${nameOf(p.server)}以单机模式运行：没有选举，也没有替补`,
  truncated: (p) => `${nameOf(p.server)}丢弃了领导者没有的事务（TRUNC）`,
  expired: (p) => `自 ${p.at} 起有 ${p.sessions} 个会话过期：客户端在 ${seconds(p.ms)} 的超时内没有发声`,
  'expired.advice': () =>
    '如果某个会话不该过期，请检查其客户端请求的超时时间、客户端是否暂停或重启过，以及网络',
  limitAssumed: () => '日志中没有 syncLimit，推算中断起点时按 5 计：请把 zoo.cfg 一并传入',
  logCut: () => '该日志的事件太多：这一行之前的已略去',
  ofServer: (p) => `${nameOf(p.server)}${p.what['zh-CN']}`,
  timed: (p) => `${p.what['zh-CN']}（${p.at}）`,
  reconfig: (p) => `${nameOf(p.server)}于 ${p.at} 处理了变更成员的请求（reconfig）`,
  notMember: (p) => `服务器 ${p.id} 在跟随，但不是成员：它已被移除，或尚未加入`,
  'notMember.advice': () => '用 reconfig 添加它，或让所有服务器使用相同的列表',
  alarm: (p) => {
    if (p.server === null) return p.meaning?.['zh-CN'] ?? '';
    if (p.meaning !== null)
      return `${p.exits ? `${nameOf(p.server)}已退出` : nameOf(p.server).trimEnd()}：${p.meaning['zh-CN']}`;
    return `${nameOf(p.server)}${p.exits ? '已退出，并' : ''}报告了 zablab 不认识的${p.isError ? '错误' : '消息'}`;
  },
  quoting: (p) =>
    `${p.brief['zh-CN']}。${p.at === null ? '' : `${p.at} `}${p.quotes.map((text) => `“${text}”`).join('：')}${p.times > 1 ? `（${p.times} 次）` : ''}`,
  servedSince: (p) => `${p.what['zh-CN']}；此后它又提供了服务`,
  boundLate: (p) => `${nameOf(p)}起初未能绑定选举地址，后来绑定成功`,
  because: (p) => p.what['zh-CN'] + unbound[p.why],
  'bind.unresolved': () =>
    '让它自己的主机名能够解析（Kubernetes 中为 headless service 设置 publishNotReadyAddresses），或设置 quorumListenOnAllIPs=true，然后重启',
  'bind.foreign': () =>
    '检查 myid 和它自己的 server.N 行。如果该地址是转发给它的（NAT、Docker 宿主机、Service），请设置 quorumListenOnAllIPs=true，然后重启',
  'bind.stale': () => '主机名现已能解析，请重启这些服务器',
  listens: (p) =>
    `${nameOf(p.server)}监听 ${p.own.address}${p.isHidden ? '，其他机器无法访问该地址' : ''}${p.dial ? `；${p.dial.id ?? '另一台服务器'} 连接 ${p.dial.address} 失败` : ''}`,
  'loopback.advice': () =>
    '它自己的 server.N 行指向回环地址：请改正其 /etc/hosts 中的该主机名或这一行，或设置 quorumListenOnAllIPs=true，然后重启',
  'listens.advice': () =>
    '检查它的 server.N 行是否在所有机器上都指向它（服务器可能在重启前一直使用旧地址），以及是否有防火墙封锁该端口。在代理之后请设置 quorumListenOnAllIPs=true',
  portTaken: (p) => `端口 ${p.port} 被占用`,
  'unknown.advice': () => '查看每条未能理解的消息前后的日志',
  allLost: (p) => `数据已丢失：${nameOf(p.server)}原有事务，${p.at} 启动时却一个也没有`,
  lost: (p) =>
    `数据已丢失：${p.empty === null ? '一台服务器' : `服务器 ${p.empty} `}启动时没有数据，${p.empty === p.leader ? '并且当选' : `并帮助选出了停在 ${p.at} 的 ${p.leader ?? '领导者'}`}。${
      p.transactions === null
        ? `至少到 ${p.upTo} 为止的事务`
        : `到 ${p.upTo} 为止的${p.isAtLeast ? '至少' : ''} ${p.transactions} 个事务`
    }已经消失，它们可能已应答过客户端`,
  'lost.advice': () =>
    '立即复制各数据目录：旧的快照和日志里可能还有这些事务。只在其他服务器的法定人数正常服务时，才启动被清空的服务器',
  emptied: (p) => `${nameOf(p.server)}于 ${p.at} 带着空的数据目录重新启动`,
  'emptied.advice': () => '检查 dataDir 和 dataLogDir 是否在重启后保留：不要放在 /tmp，容器中要放在存储卷上',
  cannotDial: (p) => `连不上 ${list(p.ids, 'zh-CN')} 的选举端口`,
  allStandalone: (p) => `这 ${p.servers} 台服务器不是一个集群：每台都以单机模式运行，各有一份数据`,
  besideEnsemble: (p) => `${nameOf(p.server)}在集群之外以单机模式运行，拥有自己的一份数据`,
  'besideEnsemble.advice': () =>
    '如果它本应是成员，请为它配置服务器列表和空的数据目录。通过它写入的内容不在集群中',
  ownId: (p) => `有一条通往自身编号 ${p.ids.join()} 的选举连接：它连到了自己，或另一台服务器的 myid 与它相同`,
  'ownId.advice': () =>
    '比较各 myid 文件，并确认每行 server.N 只指向那一台服务器，而不是 0.0.0.0、代理或多台共用的主机名',
  peerGone: (p) => `与 ${list(p.ids, 'zh-CN')} 的连接已断开，此后再无对方的消息`,
  'peerGone.advice': () => '检查所有服务器是否在运行并提供服务（“srvr”）',
  'learnerGone.advice': () => '查看那台服务器同一时段的日志：它可能被停止、暂停、过慢或被隔离',
  learnerGone: () => '失去了一个跟随者或观察者，此后未见它回来',
  slowSync: (p) => `的日志一次落盘耗时 ${seconds(p.ms)}`,
  'slowSync.advice': () => '若它当时没有暂停，就是磁盘慢：为事务日志使用单独的磁盘（dataLogDir）',
  jvmPause: (p) => `暂停了 ${seconds(p.ms)}`,
  'jvmPause.advice': () => '检查它的垃圾回收、内存交换和 CPU 限额',
  sameId: (p) =>
    `${p.server.name} 的 myid（${p.server.id}）与 ${p.other?.name} 相同${p.exits ? '，无法绑定该地址' : ''}`,
  'sameId.advice': (p) =>
    `改正 ${p.name} 的 myid 文件（除非两份日志来自同一台机器）：在此之前集群少一台服务器`,
  unresolved: (p) => `无法解析 ${list(p.ids, 'zh-CN')} 的主机名`,
  'unresolved.advice': () =>
    '让所有服务器的主机名在启动前就能解析；在 Kubernetes 中，为 headless service 设置 publishNotReadyAddresses',
  noAnswer: (p) => `连接 ${list(p.ids, 'zh-CN')} 的选举端口时没有应答`,
  'noAnswer.advice': () => '检查这些机器、网络，以及选举端口（3888）上的防火墙',
  unreached: (p) =>
    `选出了${p.leader === null ? '一个领导者（日志未指明是哪台）' : ` ${p.leader}`}，却连不上它的集群通信端口`,
  checkQuorumPort: () => '检查当选服务器的集群通信端口（2888）：防火墙，以及它绑定的地址',
  neverEstablished: () => '当选却未能确立：在 initLimit 内加入的跟随者太少',
  'cannotDial.advice': () => '检查这些服务器当时是否在运行，以及是否有防火墙拒绝 3888 端口',
  noDialBack: (p) => `能连上 ${list(p.ids, 'zh-CN')}，对方应当回连，但日志中没有来自对方的选票`,
  'noDialBack.advice': () =>
    '检查其他服务器能否按各自 zoo.cfg 中的地址连上它的选举端口（3888）；那里不能写 0.0.0.0',
  noVote: (p) => `收不到 ${p.id} 的选票，而对方同时也在寻找领导者`,
  'noVote.advice': () => '检查选举端口（3888）两个方向上的防火墙：它被封住时，只有失去领导者才会暴露',
  fewVotes: (p) => `在寻找领导者，${p.ms < 1_000 ? '' : `${seconds(p.ms)} 内`}收到的选票太少`,
  'fewVotes.advice': () =>
    '检查其他服务器是否在运行、是否过忙或被隔离。若它们已在服务且可以连通，而它仍在等待，请重启它：旧连接可能已失效',
  knownBug: (p) => `${p.name}，已在 ${list(p.fixed, 'zh-CN')} 中修复：${bugs[p.name]}`,
  noKnownBug: (p) => `${p.release} 的已知缺陷都不能解释这一点：${bugs[p.name]}`,
  'knownBug.advice': (p) => `${alternatives(p.fixed, 'zh-CN')}（及同一系列的更高版本）含有 ${p.name} 的修复`,
  cited: (p) => `${p.said['zh-CN']}（${p.basis === 'shown' ? '日志所示' : '推断'}：${p.places}）`,
  disagreeingTitle: () => '根据日志重建，但与日志不符',
  title: () => '根据日志重建：故障为推断所得，消息为模拟所得',
};
