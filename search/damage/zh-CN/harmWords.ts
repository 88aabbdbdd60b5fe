/** Each harm in a sentence, with its values: Chinese. */
import { zxidAsPair } from '../../../model/index.ts';
import type { DifferentData } from '../../../scenarios/run/harm/harm.ts';
import { txnText } from '../../../scenarios/text/narration/zh-CN/phrases.ts';
import { list, moment } from '../../../scenarios/text/format.ts';
import { type harmsInEnglish, ownChildren, pathText, statDifference, valueText } from '../harmWords.ts';

function differenceText({ path: whole, servers: [a, b], znodes: [atA, atB] }: DifferentData): string {
  const path = pathText(whole);
  if (atA === null || atB === null)
    return `服务器 ${atA === null ? b : a} 上有 ${path}，服务器 ${atA === null ? a : b} 上却没有`;
  if (atA.data !== atB.data)
    return `${path} 在服务器 ${a} 上是 ${valueText(atA.data)}，在服务器 ${b} 上是 ${valueText(atB.data)}`;
  const stat = statDifference(atA, atB);
  if (stat !== null)
    return `${path} 的 ${stat[0]} 在服务器 ${a} 上是 ${stat[1]}，在服务器 ${b} 上是 ${stat[2]}`;
  const [has, lacks, children] =
    ownChildren(atA, atB).length > 0 ? [a, b, ownChildren(atA, atB)] : [b, a, ownChildren(atB, atA)];
  return `服务器 ${has} 列出的 ${path} 的子节点中有 ${list(children, 'zh-CN')}，服务器 ${lacks} 却没有`;
}

export const harmsInChinese: typeof harmsInEnglish = {
  names: {
    'split-brain': '脑裂',
    'lost-write': '写入丢失',
    'different-data': '数据不一致',
    outage: '服务中断',
    lostData: '数据丢失',
    epochTwice: '纪元被重复使用',
  },
  named: (name, text) => `${name}：${text}`,
  splitBrain({ leaders: [one, other], zxid, isAtOnce, lacked }, atUs) {
    const what = lacked && `${zxidAsPair(lacked.zxid)}（${txnText(lacked.txn)}）`;
    if (zxid !== null)
      return `${moment(atUs)} 时，服务器 ${one.server} 作为纪元 ${one.epoch} 的领导者提交了 ${what ?? zxidAsPair(zxid)}，而服务器 ${other.server} 已在没有它的情况下开始了纪元 ${other.epoch}`;
    if (one.epoch === 0)
      return `${moment(atUs)} 时，两台服务器都接受写入：${one.server} 以单机模式运行，${other.server} ${other.epoch === 0 ? '也是如此' : `领导纪元 ${other.epoch}`}`;
    if (one.epoch !== other.epoch)
      return `${moment(atUs)} 时，服务器 ${one.server} 领导纪元 ${one.epoch}，服务器 ${other.server} 领导纪元 ${other.epoch}，各自依据自己的列表`;
    return isAtOnce
      ? `${moment(atUs)} 时，服务器 ${one.server} 和 ${other.server} 同时领导纪元 ${one.epoch}`
      : `${moment(atUs)} 时，服务器 ${other.server} 领导纪元 ${other.epoch}，而服务器 ${one.server} 已领导过这个纪元${what === undefined ? '' : `；${other.server} 缺少 ${one.server} 已提交的 ${what}`}`;
  },
  lostWrite({ write: { type, path: whole, data, atMs }, leader, found, keptBy, isBeforeRun }) {
    const path = pathText(whole);
    const answered = isBeforeRun
      ? '在运行之前已提交'
      : `已在 ${moment(Math.round(atMs * 1_000))} 得到成功的应答`;
    const leads =
      leader.epoch === 0 ? `单机服务器 ${leader.server}` : `纪元 ${leader.epoch} 的领导者 ${leader.server}`;
    const but = keptBy === undefined ? '，但' : `；领导者 ${keptBy} 有这次写入，但`;
    if (type === 'delete') return `删除 ${path} ${answered}${but}${leads} 仍有 ${path}`;
    const what = type === 'create' && (data ?? '') === '' ? `创建 ${path}` : `${path} = ${valueText(data)}`;
    return `${what} ${answered}${but}${leads} ${found === null ? `没有 ${path}` : `${found.isLater ? '的历史中没有它，现在' : '上'}是 ${path} = ${valueText(found.data)}`}`;
  },
  differentData: (harm) =>
    `在 ${moment(harm.sinceUs)}，${differenceText(harm)}；而两者都在为客户端服务，zxid 都是 ${zxidAsPair(harm.zxid)}`,
  outage: ({ servers, sinceUs }, atUs) =>
    `${moment(atUs)} 时写入仍无法成功，而${servers.length === 0 ? '法定人数的服务器' : `服务器 ${list(servers, 'zh-CN')} `}从 ${moment(sinceUs)} 起就不再受故障妨碍`,
};
