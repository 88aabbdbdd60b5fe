/** Discovery: a leader and a quorum agree on an epoch. Chinese. */
import type { Translation } from '../../catalogue.ts';
import { asQuorum, names } from './phrases.ts';
import type { discoveryInEnglish } from '../discovery.ts';
import { zxid, isTooFew, remark } from '../words.ts';

const history = ({ currentEpoch, zxid: last }: { currentEpoch: number; zxid: number }): string =>
  `纪元 ${currentEpoch}，到 ${zxid(last)} 为止`;

/** @param highest - The highest epoch that any of the connected servers had promised before. */
function promises(epoch: number, highest: number): string {
  if (highest === 0) return '它们都没有报告更早的承诺';
  return highest >= epoch ? `但它们报告的最高承诺已是纪元 ${highest}` : `它们报告的最高承诺是纪元 ${highest}`;
}

export const discoveryInChinese: Translation<typeof discoveryInEnglish> = {
  'line.leaderStarts': (p) => `服务器 ${p.server} 开始担任领导者（历史：${history(p)}），等待跟随者`,
  'line.learnerConnects': (p) => `服务器 ${p.server} 连接领导者 ${p.leader}`,
  'line.connectFailed': (p) =>
    `服务器 ${p.server} 无法连接 ${p.leader}：${p.triesLeft === 0 ? '这是最后一次尝试' : `重试，还剩 ${p.triesLeft} 次`}`,
  'line.learnerRegistered': (p) =>
    `服务器 ${p.server} 登记${p.learnerType === 'observer' ? '观察者' : ''} ${p.learner}，它报告${p.acceptedEpoch === 0 ? '尚未承诺过任何纪元' : `承诺过纪元 ${p.acceptedEpoch}`}`,
  'line.epochProposed': (p) =>
    `服务器 ${p.server} 提出纪元 ${p.epoch}：${
      p.voters.length === 1 && !isTooFew(p)
        ? `${names(p.voters)} 单独就达到法定人数`
        : `${names(p.voters)}${asQuorum(p)}已登记`
    }，${promises(p.epoch, p.highest)}`,
  'line.ackEpochSent': (p) =>
    p.currentEpoch === null
      ? `服务器 ${p.server} 已承诺过纪元 ${p.epoch}：它向 ${p.leader} 报告这一点，不作新的承诺`
      : `服务器 ${p.server} 向 ${p.leader} 承诺纪元 ${p.epoch}${remark(p, 'stored', '，写入磁盘')}，并报告自己的历史：${history({ ...p, currentEpoch: p.currentEpoch })}`,
  'line.epochRefused': (p) =>
    `服务器 ${p.server} 拒绝 ${p.leader} 担任纪元 ${p.epoch} 的领导者：它已承诺纪元 ${p.acceptedEpoch}`,
  'line.ackEpochReceived': (p) =>
    p.counted
      ? `服务器 ${p.server} 计入 ${p.learner} 的承诺${remark(p, 'notNewer', `：${p.learner} 的历史并不更新`)}`
      : `服务器 ${p.server} 不计入 ${p.learner} 的承诺`,
  'line.learnerAhead': (p) =>
    `服务器 ${p.server} 拒绝 ${p.learner}：它认为对方的历史（${history(p.theirs)}）比自己的（${history(p.ours)}）更新`,
  'line.epochEstablished': (p) => {
    const voters = `${names(p.voters)}${asQuorum(p)}`;
    return `服务器 ${p.server} 取得纪元 ${p.epoch}：${remark(p, 'promised', `${voters}已承诺不再跟随更旧的领导者`, `它计入了 ${voters}`)}`;
  },
};
