/** Faults of processes, links, clocks and disks: Chinese. */
import { CLIENT_MESSAGES, isOfClient } from '../../../../model/client/clientMessages.ts';
import type { ExitReason } from '../../../../model/server/exit.ts';
import type { DiskFault } from '../../../../sim/index.ts';
import type { Translation } from '../../catalogue.ts';
import { duration, latencyText, list, moment } from '../../format.ts';
import type { ButtonName, FaultName, faultsInEnglish } from '../faults.ts';
import { amid, server, who } from './party.ts';
import { packetText } from './packets.ts';
import type { Message, Party } from '../words.ts';

const all = (parties: readonly Party[]): string => list(parties.map(who), 'zh-CN');
const links = (ends: readonly (readonly Party[])[]): string => `服务器 ${ends.map(all).join(' 到 ')} `;

const operations: Readonly<Record<Extract<DiskFault, { kind: 'slow' }>['operations'][number], string>> = {
  append: '追加日志',
  truncate: '截断日志',
  write: '写文件',
  save: '保存快照',
  remove: '删除文件',
  sync: '同步',
};

const doing = (kinds: Extract<DiskFault, { kind: 'slow' }>['operations']): string =>
  new Set(kinds).size === Object.keys(operations).length
    ? '所有操作'
    : kinds.map((kind) => operations[kind]).join('、');

const diskParts: Readonly<Record<string, string>> = {
  log: '事务日志',
  snapshots: '快照',
  epochs: '纪元文件',
  everything: '事务日志、快照和纪元文件',
};

const threads: Readonly<Record<string, string>> = {
  main: '主线程（QuorumPeer）',
  prep: '提议线程（PrepRequestProcessor）',
  sync: '写日志线程（SyncRequestProcessor）',
  commit: '提交线程（CommitProcessor）',
};

function diskFault(owner: string, fault: DiskFault): string {
  const disk = `${owner} 的磁盘`;
  switch (fault.kind) {
    case 'slow':
      return fault.latency === null
        ? `${disk}恢复正常速度：${doing(fault.operations)}`
        : `${disk}变慢：${doing(fault.operations)}从此需要 ${latencyText(fault.latency)}`;
    case 'fail':
      return `${disk}出错：${doing(fault.operations)}失败${fault.times === undefined ? '' : ` ${fault.times} 次`}`;
    case 'repair':
      return `${disk}修复`;
    case 'fill':
      return `${disk}已满：此后的写入都会失败`;
    case 'free':
      return `${disk}重新有可用空间`;
    case 'flip':
      return `${disk}有一个字节损坏：${place(fault.what)}无法读取`;
    case 'wipe':
      return `${owner} 换上一块空的新磁盘`;
    case 'lose':
      return `${owner} 丢失了${diskParts[fault.part] ?? fault.part}`;
    case 'restore':
      return `${disk}从 ${duration(fault.asOfUs)} 时的备份恢复`;
    case 'lie':
      return `${disk}从此谎报 fsync`;
    case 'revert':
      return `${disk}谎报了 fsync：${duration(fault.asOfUs)} 之后同步的内容全部丢失`;
    default:
      return fault satisfies never;
  }
}

function place(what: Extract<DiskFault, { kind: 'flip' }>['what']): string {
  if ('cell' in what) return `文件 ${what.cell} `;
  if ('file' in what) return `文件 ${what.file} `;
  return what.record === 0 ? '日志的最后一条记录' : `日志倒数第 ${what.record + 1} 条记录`;
}

const exits: Readonly<Record<ExitReason, string>> = {
  aloneWithoutLog: '无法写入日志',
  gapInLog: '日志中有缺口',
  configNotWritten: '无法写入配置',
  startNotWritten: '启动时无法写入磁盘',
  snapshotNotWritten: '无法写入快照',
  logNotWritten: '无法写入日志',
  commitOutOfOrder: '收到次序错误的 COMMIT',
  unexpectedPacket: '领导者发来的第一个同步包不符合预期',
  logNotTruncated: '无法截断日志',
  portNotBound: '无法绑定选举端口',
};

const ownNames = {
  good: '重新指向本机',
  unresolved: '在本机无法解析',
  foreign: '指向本机没有的地址',
  loopback: '在本机指向回环地址',
};

const portName = (port: string): string =>
  port === 'election' ? '选举' : port === 'quorum' ? '集群通信' : '客户端';

export const causes: Readonly<Record<FaultName, (whom: string) => string>> = {
  kill: (whom) => `${whom} 崩溃`,
  powerOff: (whom) => `${whom} 断电`,
  restart: (whom) => `${whom} 重启`,
  start: (whom) => `${whom} 启动`,
  pause: (whom) => `${whom} 停顿`,
  hang: (whom) => `${whom} 的一个线程卡住`,
  resume: (whom) => `${whom} 继续运行`,
  clock: (whom) => `${whom} 的时钟出错`,
  newAddress: (whom) => `${whom} 换了新地址`,
  lag: (whom) => `${whom} 滞后`,
  settle: (whom) => `${whom} 的故障结束`,
  cut: (whom) => `${whom} 之间的链路中断`,
  heal: () => '网络恢复',
  partition: (whom) => `${whom} 被隔离`,
  flap: (whom) => `${whom} 之间的链路时断时续`,
  bridge: (whom) => `只有 ${whom} 能连通所有服务器`,
  ring: () => '每台服务器只能连通另外两台',
  majoritiesRing: () => '每台服务器各自连通不同的多数',
  blockPort: (whom) => `${whom} 的一个端口被封锁`,
  delay: (whom) => `${whom} 之间的链路变慢`,
  slow: (whom) => `${whom} 的链路变慢`,
  reset: (whom) => `${whom} 之间的连接被重置`,
  forget: (whom) => `防火墙忘记 ${whom} 之间的连接`,
  dropPackets: (whom) => `${whom} 之间丢包`,
  loseName: (whom) => `${whom} 的名字无法解析`,
  ownAddress: (whom) => `${whom} 自己的地址改变`,
  restoreName: (whom) => `${whom} 的名字恢复解析`,
  hold: (whom) => `${whom} 之间的一条消息迟到`,
  letGo: () => '扣留的消息被放行',
  slowDisk: (whom) => `${whom} 的磁盘变慢`,
  failDisk: (whom) => `${whom} 的磁盘出错`,
  repairDisk: (whom) => `${whom} 的磁盘修复`,
  fillDisk: (whom) => `${whom} 的磁盘写满`,
  freeDisk: (whom) => `${whom} 的磁盘重新有可用空间`,
  flipByte: (whom) => `${whom} 的磁盘有一个字节损坏`,
  loseDisk: (whom) => `${whom} 的磁盘丢失`,
  restoreDisk: (whom) => `${whom} 的磁盘恢复到较早的状态`,
  ignoreSyncs: (whom) => `${whom} 的磁盘谎报 fsync`,
  expire: (whom) => `客户端 ${whom} 的会话过期`,
  disconnect: (whom) => `客户端 ${whom} 的连接断开`,
  isolate: (whom) => `客户端 ${whom} 被隔离`,
  moveClient: (whom) => `客户端 ${whom} 换了服务器`,
  loseRequest: (whom) => `客户端 ${whom} 的一个请求丢失`,
  loseReply: (whom) => `给客户端 ${whom} 的一个回复丢失`,
  commitLate: (whom) => `客户端 ${whom} 的一次写入被延迟提交`,
};

const buttons: Readonly<Record<ButtonName, string>> = {
  reset: '重置连接',
  forget: '悄悄断开连接',
  failDisk: '出错',
  repairDisk: '修好',
  fillDisk: '写满',
  freeDisk: '腾出空间',
  loseDisk: '清空磁盘',
};

const ofClients = { request: '客户端的请求', answer: '给客户端的应答', event: '监视事件' };

/** A message that a story holds in transit. */
function messageText(message: Message): string {
  if (isOfClient(message)) return ofClients[CLIENT_MESSAGES[message.type]];
  if (message.type === 'handshake') return '握手';
  if (message.type !== 'notification') return packetText(message);
  return message.vote === null ? '没有选票的通知' : `投给 ${message.vote.leader} 的选票`;
}

export const faultsInChinese: Translation<typeof faultsInEnglish> = {
  'fault.button': (p) => buttons[p.name],
  'line.held': (p) => `${server(p.from)} 发往${amid(p.to)}的一条消息在途中被拦住：${messageText(p.message)}`,
  'line.released': (p) => `${server(p.from)} 发往${amid(p.to)}的被拦住的消息已放行`,
  'line.killed': (p) => `${server(p.process)} 的进程被终止`,
  'line.poweredOff': (p) => {
    const parts = [p.lost > 0 ? `${p.lost} 次未同步的写入丢失` : [], p.torn ? '日志的最后一条记录残缺' : []];
    return [p.isLossOnly === true ? [] : `${server(p.process)} 断电`, ...parts].flat().join('；');
  },
  'line.exited': (p) =>
    `${server(p.process)} 退出，退出码 ${p.code}${p.reason === undefined ? '' : `：${exits[p.reason]}`}`,
  'line.paused': (p) => `${server(p.process)} 暂停`,
  'line.resumed': (p) => `${server(p.process)} 恢复运行`,
  'line.hang': (p) =>
    `${server(p.process)} 的${threads[p.thread] ?? p.thread}${p.isOver ? '继续运行' : '卡住'}`,
  'line.clockChanged': (p) => {
    const jump = p.jumpUs === 0 ? [] : [`跳变 ${duration(p.jumpUs)}`];
    const rate = p.ratePpm === 1_000_000 ? '走速准确' : `走速为真实时间的 ${p.ratePpm / 1_000_000} 倍`;
    return `${server(p.process)} 的时钟${[...jump, rate].join('，')}`;
  },
  'line.disk': (p) => diskFault(server(p.process), p.fault),
  'line.partitioned': (p) => `网络分区：${p.sides.map(all).join(' | ')}`,
  'line.bridged': (p) => `网络分区：${all(p.among)} 之中，只有 ${who(p.through)} 能到达两侧`,
  'line.ring': (p) => `${all(p.among)} 的网络成为环：每台只能与相邻的两台通信`,
  'line.majoritiesRing': (p) => `${all(p.among)} 的网络成为环：每台都能到达其中的过半数，但各不相同`,
  'line.flapping': (p) =>
    `${server(p.between[0])} 与${amid(p.between[1])}之间的链路时断时续：断 ${duration(p.downUs)}，通 ${duration(p.upUs)}${p.times === null ? '' : `，共 ${p.times} 次`}`,
  'line.cut': (p) =>
    p.ways === 'both'
      ? `${server(p.from)} 与${amid(p.to)}之间的链路中断`
      : `${server(p.from)} 发出的消息不再到达${amid(p.to).trimEnd()}`,
  'line.healed': (p) =>
    p.between === 'all' ? '网络恢复' : `${server(p.between[0])} 与${amid(p.between[1])}之间的链路恢复`,
  'line.portBlocked': (p) => {
    const connections =
      p.ways === 'both'
        ? `${server(p.from)} 与${amid(p.to)}之间${portName(p.port)}端口`
        : `${p.each ? links(p.each) : `${server(p.from)} 到${amid(p.to)}`}的${portName(p.port)}端口`;
    return `防火墙${p.refuses ? '拒绝' : '丢弃'}${connections}的${p.refuses ? '连接' : '数据包'}`;
  },
  'line.portOpened': (p) =>
    `${p.each ? links(p.each) : `${server(p.between[0])} 与${amid(p.between[1])}之间`}的${portName(p.port)}端口恢复`,
  'line.nameChanged': (p) =>
    p.resolves
      ? `${server(p.process)} 的主机名恢复解析；其他服务器要到之后的某次查询才会发现`
      : `${server(p.process)} 的主机名无法解析：此后启动的服务器无法连接它`,
  'line.ownAddress': (p) => `${server(p.process)} 自己的主机名${ownNames[p.address]}（下次绑定时生效）`,
  'line.awaitsRetransmission': (p) =>
    `${server(p.to)} 仍在${portName(p.port)}连接上等待${amid(p.from).trimEnd()}：TCP 要到 ${moment(p.waitUs, 1)} 后才重传丢失的数据包`,
  'line.delayed': (p) => {
    const link = `${server(p.from)} ${p.ways === 'both' ? '与' : '到'}${amid(p.to)}${p.ways === 'both' ? '之间' : ''}`;
    return `${link}的消息延迟${p.latency === null ? '恢复正常' : `变为 ${latencyText(p.latency)}`}`;
  },
  'line.reset': (p) => `${server(p.between[0])} 与${amid(p.between[1])}之间的连接被重置`,
  'line.forgotten': (p) =>
    `防火墙丢失了${server(p.between[0])} 与${amid(p.between[1])}之间的连接状态：数据包不再送达`,
  'line.packetsDropped': (p) => {
    const link = `${server(p.from)} ${p.ways === 'both' ? '与' : '到'}${amid(p.to)}${p.ways === 'both' ? '之间' : ''}`;
    return p.percent === 0 ? `${link}不再丢包` : `${link}从现在起丢包 ${p.percent}%，丢失的数据包需要重传`;
  },
  'line.moved': (p) => `${server(p.process)} 的主机换了新地址；旧地址不再应答`,
  'line.settled': (p) => {
    if (p.apart.length === 0) return `${all(p.processes)} 现有的故障到此为止`;
    return `网络从此分区：${all(p.processes)} | ${all(p.apart)}；${all(p.processes)} 的其他故障（如有）到此为止`;
  },
  'line.overlap': (p) =>
    p.sinceUs === null
      ? `故障“${p.fault}”开始；更强的故障仍在持续：${p.lasting.join('、')}`
      : `始于 ${duration(p.sinceUs)} 的故障“${p.fault}”结束；${p.lasting.length === 0 ? '该服务器此前就没有运行，因此不会启动' : `仍在持续：${p.lasting.join('、')}`}`,
  'line.linkChanged': (p) => `${server(p.from)} 到${amid(p.to)}的链路${p.isCut ? '中断' : '恢复'}`,
};
