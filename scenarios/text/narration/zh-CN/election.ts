/** Elections: votes, rounds, quorums, decisions. Chinese. */
import type { DecidingRung, IgnoredReason, Vote } from '../../../../model/index.ts';
import type { Translation } from '../../catalogue.ts';
import { asQuorum, names } from './phrases.ts';
import type { electionInEnglish } from '../election.ts';
import {
  isBetterButRefused,
  isLargerBy,
  isOwnVote,
  isSameLeader,
  ms,
  type Seen,
  type Tally,
  zxid,
  remark,
} from '../words.ts';

/** With the space that a number takes after a Chinese character. */
const votesFor = (server: number, vote: Pick<Vote, 'leader'>): string =>
  isSameLeader(server, vote) ? '自己' : ` ${vote.leader}`;

const candidate = (cast: Vote): string => `纪元 ${cast.peerEpoch}，zxid ${zxid(cast.zxid)}`;

function reason(
  mine: Vote | null,
  theirs: Vote,
  decidedBy: DecidingRung | 'round',
  isBetter: boolean,
): string {
  const isLarger = isLargerBy(decidedBy, theirs, mine);
  const sign = isLarger ? '>' : '<';
  const size = isLarger ? '更大' : '更小';
  if (decidedBy === 'round') return isBetter ? '轮次更新' : '轮次更旧';
  if (decidedBy === 'weight0') return `${theirs.leader} 的权重为 0，不能当选`;
  if (mine === null) return isBetter ? '任何候选者都优于没有候选者' : '它没有采纳该选票';
  if (decidedBy === 'peerEpoch') return `纪元${size}：${theirs.peerEpoch} ${sign} ${mine.peerEpoch}`;
  const same = `纪元同为 ${theirs.peerEpoch}`;
  if (decidedBy === 'zxid') return `${same}，zxid ${size}：${zxid(theirs.zxid)} ${sign} ${zxid(mine.zxid)}`;
  if (decidedBy === 'sid' && (theirs.peerEpoch !== mine.peerEpoch || theirs.zxid !== mine.zxid))
    return `不论数据如何，编号${size}：${theirs.leader} ${sign} ${mine.leader}`;
  if (decidedBy === 'sid')
    return `${same}，zxid 同为 ${zxid(theirs.zxid)}，编号${size}：${theirs.leader} ${sign} ${mine.leader}`;
  return '两票相同';
}

function compared(seen: Seen<'voteCompared'>): string {
  const { server, from, mine, theirs } = seen;
  if (isOwnVote(seen)) return `服务器 ${server} 收到自己投给 ${theirs.leader} 的选票（${candidate(theirs)}）`;
  const their = `${from === server ? '自己早先' : ` ${from} `}投给 ${theirs.leader} 的选票（${candidate(theirs)}）`;
  return mine === null
    ? `服务器 ${server} 没有选票，考虑${their}`
    : `服务器 ${server} 把${their}与自己投给 ${mine.leader} 的选票（${candidate(mine)}）比较`;
}

const quorum = (tally: Tally): string => `${names(tally.voters)}${asQuorum(tally)}`;

const counts = (server: number, tally: Tally): string =>
  `服务器 ${server} 统计投给${votesFor(server, tally)}${isSameLeader(server, tally) ? '' : ' '}的选票：${quorum(tally)}`;

const wait = ({ waitMs, renewals, isBrief }: { waitMs: number; renewals: number; isBrief?: boolean }) =>
  `${ms(waitMs)} 内它没有发现更优的选票${renewals === 0 || isBrief === true ? '' : `（重新计时 ${renewals} 次）`}`;

const ignored: Readonly<Record<IgnoredReason, string>> = {
  notAVoter: '发送者或它的候选者没有投票权',
  observing: '发送者是观察者',
  lowerRound: '它的轮次更旧',
  untrusted: '其中一方的空数据库不可信',
  discarded: '它在最后的等待中到达，且不被算作更优',
  alreadyDecided: '双方都已作出决定',
  variant: '注入的缺陷将其丢弃',
};

const unconfirmed: Readonly<Record<Seen<'leaderUnconfirmed'>['reason'], (leader: number) => string>> = {
  silent: (leader) => `${leader} 本身还没有发来选票`,
  notLeading: (leader) => `${leader} 本身没有报告 LEADING`,
  otherRound: () => '那些选票来自另一轮',
};

const retries = ({ resent }: Seen<'backedOff'>): string =>
  resent ? '向所有服务器重发选票' : '重新连接所有服务器';

export const electionInChinese: Translation<typeof electionInEnglish> = {
  'line.started': (p) => {
    const isOne = p.servers.length === 1;
    const starts = p.life > 1 ? '再次启动' : '启动';
    if (p.vote === null) return `服务器 ${names(p.servers)} 以观察者身份${starts}：没有选票，询问谁是领导者`;
    return `服务器 ${names(p.servers)} ${starts}：第 ${p.round} 轮，${isOne ? '' : '各自'}投票给自己（${candidate(p.vote)}）`;
  },
  'line.booted': (p) => `服务器 ${p.server} ${p.life > 1 ? '再次启动' : '启动'}`,
  'line.roundStarted': (p) =>
    p.vote === null
      ? `服务器 ${p.server} 没有选票，询问谁是领导者`
      : `服务器 ${p.server} 开始选举：第 ${p.round} 轮，投票给${votesFor(p.server, p.vote)}（${candidate(p.vote)}）`,
  'line.roundAdopted': (p) =>
    `服务器 ${p.server} 从 ${p.from} 得知第 ${p.round} 轮：它离开第 ${p.previous} 轮，重新计票${p.round > p.previous + 1 ? remark(p, 'keepsCandidate', '；更高的轮次没有使它改投别的服务器') : ''}`,
  'line.voteCompared': (p) =>
    isBetterButRefused(p)
      ? `${compared(p)}：${reason(p.mine, p.theirs, p.decidedBy, true)}，但它不改投`
      : `${compared(p)}：${reason(p.mine, p.theirs, p.decidedBy, p.accepted)}`,
  'line.voteChanged': (p) => {
    if (p.after === null) return `服务器 ${p.server} 现在没有选票`;
    if (p.decidedBy === 'round') return `服务器 ${p.server} 进入新的一轮，重新投票给自己`;
    return `服务器 ${p.server} ${p.isObserver ? '现在倾向于' : '改投'}${votesFor(p.server, p.after)}：${reason(p.beaten ?? p.before, p.after, p.decidedBy, true)}${p.after.leader === p.from ? '' : `（从 ${p.from} 得知）`}`;
  },
  'line.voteRecorded': (p) =>
    `服务器 ${p.server} 记录${p.set === 'outofelection' ? '一台已作出决定的服务器的' : ''}选票：${p.from}（${p.state}）在第 ${p.round} 轮投票给 ${p.vote.leader}`,
  'line.ignored': (p) => `服务器 ${p.server} 忽略 ${p.from} 的选票：${ignored[p.reason]}`,
  'line.quorumSeen': (p) => counts(p.server, p.tally),
  'line.waiting': (p) => `${counts(p.server, p.tally)}；再等待 ${ms(p.waitMs)}，看是否有更优的选票`,
  'line.waitRenewed': (p) =>
    `服务器 ${p.server} 重新开始 ${ms(p.waitMs)} 的等待：它认为 ${p.from} 的选票并不更优`,
  'line.roundPassedOver': (p) =>
    `服务器 ${p.server} 丢弃 ${p.from} 的选票，尽管它的轮次 ${p.round} 更高：最后的等待中只比较纪元、zxid 和 id`,
  'line.waitBroken': (p) =>
    `服务器 ${p.server} 停止等待：它认为 ${p.from} 的选票更优，投给${votesFor(p.from, p.vote)}`,
  'line.waitOver': (p) => `服务器 ${p.server} 在 ${ms(p.waitMs)} 内没有发现更优的选票`,
  'line.decidedEarly': (p) =>
    `服务器 ${p.server} 立即进入 ${p.state}；它数到 ${p.voters.length} 张投给 ${p.leader} 的选票`,
  'line.elected': (p) => {
    const state = `服务器 ${p.server} 进入 ${p.state}${p.state === 'LEADING' ? '' : `，跟随 ${p.leader}`}`;
    return `${state}：${p.waitMs === 0 ? `得到选票 ${p.isBrief === true ? names(p.tally.voters) : quorum(p.tally)}` : wait(p)}`;
  },
  'line.joined': (p) =>
    p.state === 'LEADING'
      ? `服务器 ${p.server} 立即进入 LEADING：它得知 ${names(p.voters)} 推举它为第 ${p.round} 轮的领导者，无需等待 ${ms(p.savedMs)}`
      : `服务器 ${p.server} 立即${p.state === 'OBSERVING' ? '观察' : '跟随'} ${p.leader}：它得知 ${names(p.voters)} 推举 ${p.leader} 为第 ${p.round} 轮的领导者，无需等待 ${ms(p.savedMs)}`,
  'line.unconfirmed': (p) => `服务器 ${p.server} 暂不加入 ${p.leader}：${unconfirmed[p.reason](p.leader)}`,
  'line.asksAgain': (p) => `服务器 ${p.server} 没有收到新消息，${retries(p)}；${ms(p.nextMs)} 后重试`,
  'line.backedOff': (p) => `服务器 ${p.server} ${retries(p)}；${ms(p.nextMs)} 后重试`,
};
