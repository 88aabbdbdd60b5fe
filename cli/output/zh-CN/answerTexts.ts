import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { grouped, list } from '../../../scenarios/text/format.ts';
import { zxidAsPair } from '../../../model/index.ts';
import type { Beaten, Election, PassedOver } from '../../../scenarios/run/narration/elections.ts';
import { inBoth, measure, names } from '../../../scenarios/text/narration/zh-CN/phrases.ts';
import type { Counted } from '../../../scenarios/text/narration/words.ts';
import { refusals } from '../../../scenarios/text/zh-CN/noLeader.ts';
import type { english } from '../answerTexts.ts';

const needed = (one: Counted): string => (one.joint ? inBoth(one.joint) : `（${measure(one)}）`);

function beatenText({ by, servers, own, theirs }: Beaten): string {
  if (by === 'peerEpoch') return `纪元大于 ${names(servers)}（${own} > ${list(theirs, 'zh-CN')}）`;
  if (by === 'zxid')
    return `zxid 大于 ${names(servers)}（${zxidAsPair(own)} > ${list(theirs.map(zxidAsPair), 'zh-CN')}）`;
  return `zxid 与 ${names(servers)} 相同，而编号更大`;
}

const passedOverText = ({ why, servers }: PassedOver): string =>
  `${names(servers)} ${{ weight0: '的权重为 0，不能当选', lowerRound: '的选票属于较早的轮次，不计入', notStarted: '的数据更新，但当时尚未启动' }[why]}`;

function elected({ voters, beaten, passedOver = [] }: Election): string {
  const isById = beaten.length === 1 && beaten[0]?.by === 'leader';
  const reasons = isById ? ['zxid 相同，编号最大'] : beaten.map(beatenText);
  const why = [...reasons, ...passedOver.map(passedOverText)].join('；');
  return `由${voters.length === 1 ? '自己' : ` ${names(voters)} `}选出${why === '' ? '' : `：${why}`}`;
}

const lateKinds = {
  plain: '无法接受写入',
  stopped: '无法接受写入，直到被停止',
  tick: '已是领导者，但在下一个 tick 之前不接受客户端',
};

export const chinese: Translation<typeof english> = {
  'told.leads': (p) => `服务器 ${p.server} 领导纪元 ${p.epoch}，${elected(p)}`,
  'told.likewise': (p) => `${p.text}；${names(p.servers)} 也是如此`,
  'leader.elected': (p) => `，${elected(p)}`,
  'leader.stalled': () => '它仍在充当领导者，但任何写入都无法成功',
  'leader.none': (p) => `无：${p.why}`,
  'leader.noVoter': () => '没有服务器能够投票',
  'leader.tooFew': (p) => `只有服务器 ${names(p.servers)} 能够投票${needed(p.measure)}`,
  'leader.unfollowed': (p) => `运行的服务器足够${needed(p.measure)}，但没有确立领导者`,
  'leader.refuses': (p) => `服务器 ${names(p.servers)} 拒绝启动：${refusals[p.refusal]}`,
  'writes.label': () => '写入',
  'writes.answered': (p) =>
    p.writes === 0
      ? '没有写入得到成功应答'
      : `${grouped(p.writes)} 次得到应答${p.isKept ? '，均未丢失' : ''}`,
  'writes.lost': (p) => `${grouped(p.answered)} 次得到应答，其中 ${grouped(p.lost)} 次丢失（${p.paths}）`,
  'writes.refused': (p) => `${grouped(p.writes)} 次因错误被拒绝`,
  'writes.unanswered': (p) => `${grouped(p.writes)} 次没有应答`,
  'writes.fate': (p) =>
    `服务器 ${p.leader} ${[p.has && `有 ${p.has}`, p.lacks && `没有 ${p.lacks}`].filter(Boolean).join('，')}`,
  'writes.more': (p) => `${p.first} 及另外 ${grouped(p.more)} 个`,
  'writes.unsent': (p) => `${grouped(p.writes)} 次因没有会话而未发出`,
  'text.clauses': (p) => p.parts.join('；'),
  'late.servers': (p) =>
    `服务器 ${names(p.servers)} 从 ${p.from} 起${p.lasted === null ? '直到结束都' : `有 ${p.lasted} `}${lateKinds[p.why]}`,
  'late.more': (p) => `另有 ${grouped(p.times)} 次个别服务器的等待`,
  'end.label': () => '终点',
  'end.early': (p) => `运行在 ${p.at} 结束，此时各服务器还没有稳定`,
  'end.restless': (p) => `运行在 ${p.at} 结束，此时服务器仍在不断变化`,
  'checks.label': () => '检查',
  'checks.counts': (p) =>
    [
      ...(p.met === 0 ? [] : [`${grouped(p.met)} 项预期满足`]),
      `${p.held} 项性质成立`,
      ...(p.undecided === 0 ? [] : [`${p.undecided} 项未定`]),
      ...(p.reached === 0 ? [] : [`达到 ${p.reached} 个覆盖目标`]),
    ].join('，'),
  'next.long': (p) => `另外 ${grouped(p.lines)} 个决定`,
  'next.later': () => '同一个故事，运行更长时间',
};
