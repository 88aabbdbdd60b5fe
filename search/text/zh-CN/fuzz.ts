/** The setup of random runs, and why some cannot recover: Chinese. */
import { answerInChinese } from './answer.ts';
import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { type DisturbanceName, type fuzzInEnglish, namesIn } from '../fuzz.ts';
import { list } from '../../../scenarios/text/format.ts';
import { moved, refusals, untrusted } from '../../../scenarios/text/zh-CN/noLeader.ts';

const disturbances: Readonly<Record<DisturbanceName, string>> = {
  partition: '网络分区',
  isolateLeader: '领导者被隔离',
  pauseLeader: '领导者暂停',
  bridge: '桥',
  ring: '环',
  majoritiesRing: '多数派之环',
  cut: '链路切断',
  cutOneWay: '链路单向切断',
  cutFromLeader: '领导者的链路切断',
  flap: '链路时断时续',
  reset: '连接重置',
  delay: '消息延迟',
  hold: '消息被拦住',
  kill: '进程被终止',
  powerOff: '断电',
  restart: '重启',
  pause: '暂停',
  crashAgain: '恢复途中再次崩溃',
  crashNewLeader: '新领导者崩溃',
  allDown: '全部停机',
  swizzle: '轮流切断与恢复',
  privateWrites: '写入被隔离的领导者',
  clockDrift: '时钟漂移',
  clockJump: '时钟跳变',
  slowDisk: '磁盘变慢',
  failDisk: '磁盘出错',
  fillDisk: '磁盘写满',
  flipByte: '字节损坏',
  loseDisk: '磁盘丢失',
  forget: '防火墙丢弃连接记录',
  dropPackets: '丢包',
  newAddress: '更换地址',
  changingMajorities: '每轮换一个多数派',
  rejoinsDuringWrites: '慢速写入期间重启',
  comeback: '领导者被取代、归队并再次当选',
  movingClients: '带着监听迁移的客户端',
  changesDuringSnapshots: '缓慢快照期间的变更',
  readOnlyServer: '只读服务器上的客户端',
  interruptedElections: '接连被打断的选举',
  slowRecovery: '缓慢的恢复',
  unfinishedLeader: '始终未能确立的领导者',
  unfinishedChange: '成员变更期间的写入',
  unfinishedGrowth: '添加服务器期间的重启',
  unfinishedSync: '中途被切断的同步',
  lateJoiner: '在写入期间加入的服务器',
  neededDisk: '下一任领导者所需的磁盘受损',
  reconfiguration: '重配置',
  reconfigurationRounds: '多轮重配置、故障和重启',
  growByRestarts: '以滚动重启增加一台服务器',
  shortSessions: '滞后的服务器上的短会话',
  clientAheadOfServer: '客户端转到落后的服务器',
  faultInPhase: '恢复各阶段的故障',
  fork: '历史出现分歧',
};

export const fuzzInChinese: Translation<typeof fuzzInEnglish> = {
  ...answerInChinese,
  'fuzz.ownFaults': () => '故事本身没有留下法定人数，或隔离了某台服务器',
  'fuzz.refused': (p) =>
    p.refusing.map(({ server, refusal }) => `服务器 ${server} 拒绝启动（${refusals[refusal]}）`).join('，'),
  'fuzz.missingMembers': (p) =>
    `缺少 ${p.servers.join('、')}，服务器 ${p.server} 在当前配置或待定配置中达不到法定人数`,
  'fuzz.lostMember': () =>
    '故障都已结束却没有领导者，ZooKeeper 也是如此：法定人数所需的某个投票者在得知自己是成员之前被重启，因而拒绝启动',
  'fuzz.exited': (p) => `服务器 ${list(p.servers, 'zh-CN')} 已退出，且没有重新启动`,
  'fuzz.damaged': (p) => `服务器 ${list(p.servers, 'zh-CN')} 的文件无法读取，这样的服务器不参加选举`,
  'fuzz.untrusted': untrusted,
  'fuzz.moved': moved,
  'fuzz.laterEpoch': (p) =>
    `服务器 ${p.server} 已承诺纪元 ${p.promised}，拒绝领导纪元 ${p.epoch} 的 ${p.leader}：要等下一次选举才能加入`,
  'fuzz.lostPacket': (p) => `从 ${p.from} 到 ${p.to} 的一个数据包多次丢失，TCP 要再过 ${p.seconds} 秒才重传`,
  'fuzz.differentVotes': (p) =>
    `${p.servers.join('、')} 无法加入领导者，因为其他服务器为它发出的选票不一致（ZOOKEEPER-1732）`,
  'fuzz.lateLeader': (p) => `所有服务器都跟随 ${p.leader}，但它当选后还没有收到写入`,
  'fuzz.badAddress': () => '服务器在重启之前一直使用错误的自身地址',
  'fuzz.unexplained': () => '原因不明',
  'swarm.ensemble': (p) => {
    const observers = p.observers === 0 ? '' : `、${p.observers} 台观察者`;
    const weights = p.isWeighted ? '，分组加权' : '';
    return `${p.servers} 台服务器${observers}${weights}`;
  },
  'swarm.times': (p) => `tickTime ${p.tickTime} 毫秒，initLimit ${p.initLimit}，syncLimit ${p.syncLimit}`,
  'swarm.limits': (p) => {
    const parts = [
      ...(p.snapCount === null ? [] : [`每 ${p.snapCount} 个事务一份快照`]),
      ...(p.counterMax === null ? [] : [`每个纪元至多 ${p.counterMax} 个事务`]),
    ];
    return parts.length === 0 ? '快照与计数器为默认值' : parts.join('，');
  },
  'swarm.latencies': (p) => `消息延迟 ${p.network}，落盘 ${p.sync}，线程间交接 ${p.handOver}`,
  'swarm.writes': (p) =>
    `${p.clients} 个客户端，${p.bursts} 批写入${p.steadyMs === null ? '' : `，外加每 ${p.steadyMs} 毫秒一次`}`,
  'swarm.faults': (p) =>
    `${p.disturbances} 次故障（${namesIn(disturbances, p.kinds).join('、')}），${p.aimedPercent === 0 ? '均不紧随事件' : `其中 ${p.aimedPercent}% 紧随某个事件`}`,
  'swarm.acts': (p) => `${p.busyMs / 1_000} 秒后 ${list(p.core, 'zh-CN')} 的故障结束`,
};
