/** The values that violate a property: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { explanationInEnglish } from '../explanation.ts';
import { list, moment } from '../format.ts';
import { txnText } from '../narration/zh-CN/phrases.ts';
import { zxid } from '../narration/words.ts';
import { isTxn, isVote, isZxid } from '../values.ts';

const labels: Readonly<Record<string, string>> = {
  acked: '已确认到',
  after: '后为',
  before: '原为',
  by: '承诺者',
  left: '剩余节点数',
  claimed: '到该 zxid 的事务数',
  committed: '已提交到',
  deadlineUs: '期限',
  epoch: '纪元',
  expected: '应为',
  found: '实为',
  has: '实有',
  index: '位置',
  lacks: '缺少',
  lastProcessedZxid: '末尾 zxid',
  leader: '领导者',
  leaders: '领导者',
  lengthMs: '时长（毫秒）',
  limitMs: '按配置的毫秒数',
  mode: '方式',
  members: '投票者',
  other: '另一台服务器',
  servers: '服务器',
  sinceUs: '起始时间',
  newest: '最新纪元',
  ownRound: '自身的轮',
  peer: '来自',
  promised: '已承诺',
  round: '轮',
  server: '服务器',
  stored: '盘上纪元',
  synced: '已落盘到',
  timer: '定时器',
  txns: '事务',
  vote: '选票',
  voter: '投票者',
  voters: '涉及的服务器',
  votes: '选票',
  what: '事件',
  where: '位于',
  why: '原因',
  client: '客户端',
  path: '路径',
  waitedMs: '已等待毫秒数',
  zxid: 'zxid',
};

/** Fixed values of the model. */
const words: Readonly<Record<string, string>> = {
  accepted: '已承诺的',
  current: '当前的',
  again: '重复交付',
  closed: '无故关闭',
  deleted: '过早删除',
  early: '过早',
  index: '索引或计数有误',
  kept: '保留过久',
  late: '过晚',
  secondAttempt: '需要再次尝试',
  belowPromise: '低于其承诺',
  needless: '尽管对方可达',
  slow: '过慢',
  hash: '哈希有误',
  leftOver: '仍在运行',
  notSet: '未设置',
  tooLarge: '过大',
  tooMany: '过多',
  wrongLength: '时长不符',
  unstored: '未写入磁盘',
  log: '日志',
  memory: '内存',
  epoch: '纪元',
  snapshot: '快照',
  configuration: '配置',
  tree: '数据树',
  'never proposed': '从未提案',
  'of another epoch': '属于另一纪元',
};

export function valueText(key: string, value: unknown): string {
  if (value === null || (Array.isArray(value) && value.length === 0)) return '无';
  if (key.endsWith('Us') && typeof value === 'number') return moment(value);
  if (isZxid(key, value)) return zxid(value);
  if (isVote(value)) return `${value.leader}（纪元 ${value.peerEpoch}，zxid ${zxid(value.zxid)}）`;
  if (isTxn(value)) return txnText(value);
  if (Array.isArray(value))
    return list(
      value.map((one) => valueText(key, one)),
      'zh-CN',
    );
  if (typeof value === 'string') return words[value] ?? value;
  return typeof value === 'number' ? String(value) : JSON.stringify(value);
}

const HAN_END = /[\u4e00-\u9fff]$/;
const HAN_BEGIN = /^[\u4e00-\u9fff]/;

/** A space between a Chinese character and a letter or a digit, and none between two characters. */
const labelled = (label: string, text: string): string =>
  HAN_END.test(label) && HAN_BEGIN.test(text) ? `${label}：${text}` : `${label} ${text}`;

export const explanationInChinese: Translation<typeof explanationInEnglish> = {
  'explained.values': (p) =>
    Object.entries(p.values)
      .map(([key, value]) => labelled(labels[key] ?? key, valueText(key, value)))
      .join('，'),
  'explained.startsWith': (p) =>
    `服务器 ${p.server} 启动${p.release === null ? '' : `，版本为 ZooKeeper ${p.release}`}${p.members === null ? '' : `，它的 zoo.cfg 列出 ${p.members.join('、')}`}`,
  'explained.silent': (p) => `服务器 ${p.server} ${p.isIdle ? '没有采取任何行动' : '的一个线程执行下一步'}`,
};
