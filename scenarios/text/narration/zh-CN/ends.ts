/** Why servers do not start, and how their roles end: Chinese. */
import type { Translation } from '../../catalogue.ts';
import { inBoth, measure, names } from './phrases.ts';
import type { endsInEnglish, Timed } from '../ends.ts';
import { type Counted, hasCountedEnough, ms, type Observation, others } from '../words.ts';

const REFILL = '在持有数据的其他服务器达到法定人数时清空数据目录：它会从它们那里取得数据';

const refused: Readonly<Record<Observation<'startRefused'>['reason'], string>> = {
  epochsInconsistent: `纪元文件与日志不符，或彼此不符。请恢复正确的文件，或${REFILL}`,
  recordTooLarge: `日志中有一个事务太大，无法读取。请调大 jute.maxbuffer，或${REFILL}`,
  logWithoutSnapshot: `有日志，但没有快照。如果是从 3.4 升级而来，请设置 snapshot.trust.empty=true；否则请恢复快照，或${REFILL}`,
  logGap: `日志中间缺少事务。要修复，请${REFILL}`,
  logCorrupt: `日志中有一条记录无法读取。要修复，请${REFILL}`,
  logEmpty: '最新的日志文件是空的。请删除该文件',
  epochUnreadable: `纪元文件里没有数字。请恢复正确的文件，或${REFILL}`,
  myidTaken: '它的 myid 属于另一台服务器，无法绑定那台的选举地址。请改正 myid 文件',
  notAMember: '它的配置中没有它自己。请给它一份列有现任成员和它自己的 zoo.cfg',
  myidNotListed: '它的 myid 不在服务器列表中。请改正 myid 文件',
  noValidSnapshot: `没有可以读取的快照。请恢复一个，或${REFILL}`,
  parentMissing: `日志要创建的节点缺少父节点。要修复，请${REFILL}`,
};

const missing: Readonly<Partial<Record<Observation<'steppedDown'>['reason'], string>>> = {
  noEpochQuorum: '连上它',
  noEpochAckQuorum: '接受它的纪元',
  noNewLeaderQuorum: '确认已有它的历史',
};

/** `（连同自己，5 台中的 2 台，需 3 台）`. */
const tooFew = (counted: Counted, besides: number): string =>
  counted.unit === 'voters'
    ? `（${(counted.count ?? besides + 1) > besides ? '连同自己' : '只计投票者'}，${counted.total} 台中的 ${counted.count ?? besides + 1} 台，需 ${counted.needed} 台）`
    : `（连同自己，${measure(counted)}）`;

/** A time limit with the setting that it comes from: `20s（initLimit）`. */
const limit = (p: Timed): string => (p.limit ? `${ms(p.limit.ms)}（${p.limit.setting}）` : 'TCP 的时限');

export const endsInChinese: Translation<typeof endsInEnglish> = {
  'line.startRefused': (p) => `服务器 ${p.server} 拒绝启动：${refused[p.reason]}`,
  'line.steppedDown': (p) => {
    const rest = others(p.voters, p.server);
    const role = (p.count ?? Infinity) <= rest.length ? '' : '投票者';
    const who = rest.length === 0 ? '没有其他投票者' : `只有${role} ${names(rest)} `;
    const enough = p.joint === undefined ? tooFew(p, rest.length) : inBoth(p.joint, '连同自己，');
    switch (p.reason) {
      case 'notSufficientFollowers':
        return `服务器 ${p.server} 卸任纪元 ${p.epoch} 的领导者：按它的计数，${who}${rest.length === 0 ? '' : '还'}应答${enough}`;
      case 'voterLooking':
        return `服务器 ${p.server} 放弃领导：一台曾投票给它的服务器又在寻找领导者（maxTimeToWaitForEpoch）`;
      case 'zxidRolledOver':
        return `服务器 ${p.server} 卸任纪元 ${p.epoch} 的领导者：这个纪元的 zxid 已用尽，必须开始新的纪元`;
      case 'internalError':
        return `服务器 ${p.server} 卸任纪元 ${p.epoch} 的领导者：它的磁盘或某个线程出了故障`;
      default:
        if (hasCountedEnough(p)) return `服务器 ${p.server} 在 ${limit(p)}之后放弃领导`;
        return `服务器 ${p.server} 放弃领导：按它的计数，${limit(p)}内${who}${missing[p.reason]}${enough}`;
    }
  },
  'line.leaderLost': ({ server, leader, reason, ...p }) =>
    ({
      cannotConnect: `服务器 ${server} 放弃 ${leader}：无法连接`,
      wrongAddress: `服务器 ${server} 放弃 ${leader}：它的 zoo.cfg 中 ${leader} 的地址或端口有误`,
      closed: `服务器 ${server} 失去领导者：${leader} 关闭了连接`,
      reset: `服务器 ${server} 失去领导者：与 ${leader} 的连接被重置`,
      timeout: `服务器 ${server} 放弃领导者：${limit(p)}内没有读到 ${leader} 的任何消息`,
      epochTooLow: `服务器 ${server} 离开 ${leader}：${leader} 的纪元太低`,
      badState: `服务器 ${server} 离开 ${leader}：收到的内容与自己的状态矛盾`,
      reconfigured: `服务器 ${server} 离开 ${leader}：新配置改变了它的角色或领导者`,
      needsSnapshot: `服务器 ${server} 离开 ${leader}：快照带来的事务无法截断，它将请求一份新快照`,
      cannotCut: `服务器 ${server} 离开 ${leader}：它须截断日志，但它的文件已损坏`,
      nothingToCut: `服务器 ${server} 离开 ${leader}：它须截断日志，但日志里没有可截断的内容`,
      internalError: `服务器 ${server} 离开 ${leader}：自己的磁盘或某个线程出了故障`,
    })[reason],
  'line.learnerDropped': ({ server, learner, reason, ...p }) =>
    ({
      closed: `服务器 ${server} 失去 ${learner}：${learner} 关闭了连接`,
      reset: `服务器 ${server} 失去 ${learner}：连接被重置`,
      readTimeout: `服务器 ${server} 断开 ${learner}：${limit(p)}内没有读到 ${learner} 的任何消息`,
      proposalTimeout: `服务器 ${server} 断开 ${learner}：按它的记录，有提案等待对方的确认超过了 ${limit(p)}`,
      ahead: `服务器 ${server} 断开 ${learner}：${learner} 的历史更新`,
      configurationAhead: `服务器 ${server} 断开 ${learner}：${learner} 的配置更新`,
      rendezvousTimeout: `服务器 ${server} 断开 ${learner}：${limit(p)}内没有达到法定人数`,
      unexpectedPacket: `服务器 ${server} 断开 ${learner}：它发来了一个意外的包`,
      logCorrupt: `服务器 ${server} 断开 ${learner}：它要从自己的日志中读取 ${learner} 缺少的事务，但日志已损坏`,
      internalError: `服务器 ${server} 断开 ${learner}：它没能存下新的纪元`,
      leaderEnds: `服务器 ${server} 断开 ${learner}：自己不再是领导者`,
    })[reason],
};
