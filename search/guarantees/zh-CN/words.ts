/** The faults, the cause and the remedy of a broken guarantee, short enough for a table: Chinese. */
import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { isLengthTold, namesInOrder } from '../faultNames.ts';
import type { english, Target } from '../words.ts';

const faultNames: Readonly<Record<string, string>> = {
  kill: '崩溃',
  powerOff: '断电',
  restart: '重启',
  pause: '暂停',
  partition: '网络分区',
  cut: '链路中断',
  bridge: '网络分区',
  majoritiesRing: '网络分区',
  reset: '连接重置',
  flap: '链路抖动',
  delay: '链路变慢',
  dropPackets: '丢包',
  hold: '消息迟到',
  clock: '时钟错误',
  slowDisk: '磁盘变慢',
  failDisk: '磁盘出错',
  fillDisk: '磁盘写满',
  disconnect: '客户端断开',
  isolate: '客户端被隔离',
  loseRequest: '请求丢失',
  loseReply: '应答丢失',
  commitLate: '提交迟到',
  pauseClient: '客户端暂停',
};

const targetText = (target: Target): string =>
  typeof target === 'string'
    ? { all: '所有服务器', leader: '领导者' }[target]
    : `服务器 ${target.join('、')} `;

export const chinese: Translation<typeof english> = {
  faults: (p) => (p.verbs.length === 0 ? '无需加入任何故障' : namesInOrder(p.verbs, faultNames).join('、')),
  fault({ verb, target, forUs }) {
    const [name = verb] =
      verb === 'partition' && target !== null ? ['被隔离'] : namesInOrder([verb], faultNames);
    return `${target === null ? '' : targetText(target)}${name}${isLengthTold(verb, forUs) ? ` ${duration(forUs)}` : ''}`;
  },
  bug: (p) =>
    `缺陷 ${p.bugs.join('、')}${p.isOpen ? '，尚无修复' : p.fixedIn === null ? '' : `，${p.fixedIn} 已修复`}`,
  injected: (p) => `注入的缺陷 ${p.bugs.join('、')}`,
  keys: (p) => `你的设置 ${p.lines.join('、')}`,
  differentFiles: (p) => `各文件的 ${p.blames === 'lists' ? 'server.N' : 'group.N 或 weight.N'} 行不同`,
  step: (p) => `你的第 ${p.number} 步（${p.what === 'newFile' ? '法定人数不同的新文件' : p.what}）`,
  design: (p) =>
    p.name === 'two-lock-holders' ? '设计如此：请使用 fencing token' : '设计如此：sync 不询问法定人数',
  unknown: () => '已知缺陷、设置和步骤都无法解释',
  remedy: ({ kind, value, instead }) =>
    ({
      release: `升级到 ZooKeeper ${value}`,
      upgradeTo: `改为升级到 ZooKeeper ${value}`,
      upgradeFrom: `先升级到 ZooKeeper ${value}`,
      setting: `设置 ${value}`,
      oneByOne: `每一步只改变一台服务器，间隔 ${value}`,
      inRounds: `每次只增减一台服务器，先逐台重启所有服务器（间隔 ${value}），再处理下一台`,
      leaderLast: `每次只增减一台服务器，先逐台重启所有服务器（间隔 ${value}，领导者最后），再处理下一台`,
      slower: `在步骤之间留出 ${value}`,
    })[kind] + (instead.length === 0 ? '' : `；同样的故障随后会导致 ${instead.join('、')}`),
};
