/** The steps of the safety argument, and what an argument states of a run: Chinese. */
import { epochOf, type LogRecord, type Vote, zxidAsPair } from '../../../model/index.ts';
import { tell } from '../../../scenarios/run/narration/tell.ts';
import { grouped, list, moment } from '../../../scenarios/text/format.ts';
import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { names, txnText } from '../../../scenarios/text/narration/zh-CN/phrases.ts';
import { pathText } from '../../damage/harmWords.ts';
import type { Origin } from '../origin.ts';
import type { Row } from '../past.ts';
import { type Decision, isReconfig } from '../terms.ts';
import {
  type Acked,
  at,
  type english,
  id,
  isByWeight,
  isOwnDeed,
  isRetimed,
  type otherRules as othersInEnglish,
  type rules as inEnglish,
  type SignOfLoss,
  votersText,
} from '../words.ts';

export const rules: typeof inEnglish = {
  commit: '服务器只能应用和应答已提交的事务',
  quorum: '领导者必须凭其投票者的法定人数做决定',
  overlap: '任意两个法定人数必须有共同的服务器',
  once: '服务器对每个纪元只能承诺一次',
  promise: '服务器承诺某个纪元后必须拒绝更旧的领导者',
  synced: '服务器确认的内容必须已在磁盘上',
  kept: '服务器必须保留已提交的事务',
  reported: '服务器必须如实向领导者报告纪元和最后的 zxid',
  newest: '新领导者必须拥有其法定人数中最新的历史',
  history: '服务器必须拥有其纪元和 zxid 所代表的全部历史',
  synchronisation: '同步必须让学习者恰好得到领导者的历史',
  replay: '相同的事务必须得出相同的数据',
  disk: 'ZAB 假定磁盘不会丢失已刷盘的内容',
  zxid: 'ZAB 假定每个事务都得到更大的新 zxid',
};

const otherRules: typeof othersInEnglish = {
  emptyMustNotVote: '在 db.autocreate=false 时，数据库为空的服务器不得投票',
  mustNotStart: '文件显示有数据丢失时，服务器必须拒绝启动',
  votesFlow: '服务器必须立即发出选票',
  staysUp: '构成法定人数的服务器必须保持运行',
  getsLeader: '构成法定人数的运行中服务器必须得到一个接受写入的领导者',
};

const signsOfLoss: Readonly<Record<SignOfLoss, string>> = {
  noSnapshot: '有日志而没有快照',
  damagedSnapshots: '只有损坏的快照',
  damagedLog: '日志中有损坏的记录',
  oldEpoch: '的 currentEpoch 低于日志的纪元',
};

const whole = (record: LogRecord): string =>
  `${id(record)}（${isReconfig(record) ? '重配置' : txnText(record.txn)}）`;
const standing = (one: Record<'epoch' | 'zxid', number>): string => `（纪元 ${one.epoch}，zxid ${id(one)}）`;
const candidate = ({ leader, peerEpoch: epoch, zxid }: Vote): string =>
  `${leader}${standing({ epoch, zxid })}`;
const packet = ({ data }: Row<'syncDecided'>): string =>
  ({ DIFF: ' DIFF', TRUNC: `截断到 ${id(data)} 的 TRUNC`, SNAP: '快照' })[data.mode];
const reported = ({ data }: Row<'syncDecided'>): string => zxidAsPair(data.peerZxid);

const diskFaults: Readonly<Record<string, string>> = {
  wipe: '它的磁盘被清空',
  lose: '它的磁盘丢失了文件',
  restore: '它的磁盘从备份恢复',
  revert: '它断电，而其磁盘只是假装刷了盘',
};

function deedText({ deed, peer, isFirstStart }: Origin): string {
  switch (deed.kind) {
    case 'diskFault':
      return diskFaults[deed.fault] ?? '它磁盘上的文件损坏';
    case 'powerOff':
      return '它断电';
    case 'kill':
      return '它被杀死';
    case 'exit':
      return '它退出';
    case 'diskLoaded':
      return isFirstStart ? '它首次启动' : '它重启';
    case 'truncated':
      return `领导者 ${peer} 让它把日志截断到 ${id(deed)}`;
    case 'databaseReplaced':
      return deed.mode === 'SNAP'
        ? `它从领导者 ${peer} 得到快照`
        : `它在领导者 ${peer} 的 TRUNC 之后重新加载数据`;
    case 'configurationActivated':
      return deed.source === 'commit'
        ? '它应用了重配置的提交'
        : deed.source === 'notification'
          ? '它从选票中取得投票者列表'
          : deed.source === 'establishment'
            ? '它确立为领导者'
            : '它启用了投票者列表';
    case 'configurationSeen':
      return `它在${deed.source === 'proposal' ? '提案' : ' NEWLEADER '}中看到投票者列表`;
    case 'fastForwarded':
      return '它的角色结束，并应用了日志的剩余部分';
    case 'leaderEstablished':
      return `它确立为纪元 ${deed.epoch} 的领导者`;
    case 'epochEstablished':
      return `它作为领导者开始纪元 ${deed.epoch}`;
    case 'epochProposed':
      return `它提议纪元 ${deed.epoch}`;
    case 'applied':
      return `它应用了 ${id(deed)}`;
    case 'appended':
      return `它把 ${id(deed)} 写入日志`;
    case 'snapshotTaken':
      return `它写出快照 ${id(deed)}`;
    case 'newLeaderAckSent':
      return `它接受 ${deed.leader} 为领导者`;
    case 'ackEpochSent':
      return `它向 ${deed.leader} 承诺纪元 ${deed.epoch}`;
    case 'leaderLost':
    case 'steppedDown':
      return '它的角色结束';
    case 'deliver':
      return `它收到 ${peer} 的 ${deed.packet}`;
  }
}

/** It follows the clause that it explains. */
export const when = (origin: Origin): string =>
  `（${origin.isBefore ? '此前在 ' : ''}${at(origin.row)}，${deedText(origin)}）`;

const byWeight = (decision: Decision): string => (isByWeight(decision) ? '（按权重构成法定人数）' : '');

const gotText = ({ record, origin }: { record: LogRecord; origin: Origin }): string =>
  isOwnDeed(origin, record.zxid)
    ? `在 ${at(origin.row)} ${origin.deed.kind === 'applied' ? `应用了 ${id(record)}` : `把 ${id(record)} 写入日志`}`
    : `得到了 ${id(record)}${when(origin)}`;

function ackText({ server, leader, ack, row }: Acked): string {
  if (ack === undefined)
    return `领导者 ${leader} 在 ${at(row)} 依靠了${server === leader ? '自己' : ` ${server} `}的确认`;
  return `${server} 在 ${at(row)} 确认了${ack.kind === 'newLeaderAckSent' ? `领导者 ${leader} 的历史` : ` ${id(ack.data)}`}`;
}

const inAll = (times: number): string => (times === 1 ? '' : `（这次中断中共 ${grouped(times)} 次）`);

const fields: Readonly<Record<string, string>> = { peerEpoch: '纪元', zxid: ' zxid', sid: '服务器 id' };

export const chinese: Translation<typeof english> = {
  committed({ record, commit }) {
    const { server, row, counted, voters, isOfHistory } = commit;
    if (commit.isBeforeRun)
      return `${whole(record)}在运行之前已提交：${names(counted)} 的磁盘上一开始就有它。`;
    return voters.isStandalone
      ? `单机服务器 ${server} 在 ${at(row)} 提交了 ${whole(record)}。`
      : `领导者 ${server} 在 ${at(row)} 凭 ${names(counted)} 的确认${byWeight(commit)}提交了${isOfHistory ? '它的历史，其中有' : ''} ${whole(record)}。`;
  },
  handedOn: (p) =>
    `领导者 ${p.server} 在 ${at(p.row)} 凭 ${names(p.counted)} 的确认把投票者改为 ${votersText(p.voters.active)}，当时它有 ${id(p.record)}。`,
  began({ shared, ...term }) {
    const { server, epoch, row, counted, starts } = term;
    return starts === null
      ? `${server} 在 ${at(row)} 以单机模式启动。`
      : `${server} 在 ${at(row)} 凭 ${names(counted)} 的承诺${byWeight(term)}开始纪元 ${epoch}${shared.length === 0 ? '' : `；${names(shared)} 同时属于这两个法定人数`}。`;
  },
  leads: ({ server, epoch, counted, starts }) =>
    starts === null
      ? `${server} 独自为客户端服务。`
      : `${server} 领导纪元 ${epoch}，参与者是 ${names(counted)}。`,
  stored: (p) => `${p.server} 的磁盘上曾有 ${id(p.record)}。`,
  stillHad: (p) => `${p.server} 在 ${at(p.promise)} 承诺纪元 ${p.epoch} 时仍有 ${id(p.record)}。`,
  asNew: ({ own, theirs }) =>
    `${own.server}${standing(own)}看起来不比 ${theirs.server}${standing(theirs)}旧${own.zxid < theirs.zxid ? '，因为先比较纪元' : ''}。`,
  sameHistory: (p) => `${names(p.servers)} 应用了相同的事务。`,
  uncommitted: (p) => `领导者 ${p.leader} 没有 ${whole(p.record)}是对的：没有领导者提交过它。`,

  but: (p) =>
    `${{ ...rules, ...otherRules }[p.name]}，但${/^[\w/]/.test(p.fact['zh-CN']) ? ' ' : ''}${p.fact['zh-CN']}。`,
  fact: (p) => `${p.fact['zh-CN']}。`,
  votedWhileEmpty: ({ server, start, victory }) =>
    `${server} 在 ${at(start)} 以空数据库启动，它的选票在 ${at(victory)} 选出了${victory.node === server ? '它自己' : ` ${victory.node}`}`,
  startedWith: (p) => `${p.server} 在 ${at(p.start)} 启动了，而它${signsOfLoss[p.sign]}`,
  wroteAlone: (p) => `${id(p.record)} 是在单机模式下写入的，只有 ${names(p.commit.counted)} 有它`,
  answeredEarly: (p) => `${p.server} 应答了 ${whole(p.record)}，而没有领导者提交过它`,
  appliedEarly: (p) => `${p.server} 在 ${at(p.row)} 应用了 ${whole(p.record)}，当时还没有领导者提交它`,
  activatedEarly: (p) =>
    `${p.server} 在 ${at(p.row)} 启用了投票者 ${votersText(p.quorum)}，当时还没有领导者提交重配置 ${id(p)}`,
  tooFew: (p) =>
    `${p.server} 在 ${at(p.row)} ${p.counted.length === 0 ? '没有任何确认' : `只凭 ${names(p.counted)} `}就${'epoch' in p.subject ? `开始了纪元 ${p.subject.epoch}` : `提交了 ${id(p.subject)}`}，${p.quorum.kind === 'majority' ? '' : '按分组和权重，'}这不是${p.isPending ? '待定重配置的新' : ''}投票者 ${votersText(p.quorum)} 的法定人数`,
  alone: (p) => `${p.server} 以单机模式运行，不询问任何其他服务器`,
  otherVoters({ one, other }) {
    const [first, second] = [one, other].map(({ voters }) => votersText(voters.active));
    return first === second
      ? `${one.server} 和 ${other.server} 给投票者 ${first} 的分组或权重不同`
      : `这两个没有：${one.server} 的投票者是 ${first}，${other.server} 的是 ${second}`;
  },
  promisedTwice: ({ server, first, second }) =>
    `${server} ${[first, second].map(({ leader, row }) => `在 ${at(row)} 向${leader === server ? '自己' : ` ${leader} `}`).join('、又')}承诺了纪元 ${first.epoch}`,
  lostPromise: (p) => `${p.server} 丢失了对纪元 ${p.epoch} 的承诺${when(p.origin)}`,
  ackedLate: (p) => `${ackText(p)}，而 ${p.server} 已在 ${at(p.promise)} 承诺了纪元 ${p.epoch}`,
  ackedEarly: (p) =>
    `${p.isAlone ? `${p.server} 在 ${at(p.row)} 提交了 ${id(p.record)}` : ackText(p)}，当时 ${id(p.record)} ${{ unsynced: '还没有刷到它的磁盘', unread: '位于它的日志中重启时不会读取的部分', absent: '不在它的任何文件中' }[p.state]}`,
  lost: (p) =>
    `${p.server} ${p.isEarlier ? '的磁盘' : ''}丢失了${p.isUnwritten ? '只在内存中的' : ''} ${id(p.record)}${when(p.origin)}${p.staleAck ? `；此后领导者 ${p.staleAck.server} 在 ${at(p.staleAck.row)} 提交时仍计入了它的确认` : ''}`,
  ledFrom: (p) =>
    `${p.server} 在 ${at(p.row)} 开始领导时把 ${id(p)} 当作最后的 zxid，而它的日志中有 ${id(p.record)}`,
  reportedZxid: (p) =>
    `${p.server} 在 ${at(p.row)} 向 ${p.leader} 报告 zxid ${id(p)}，而它有 ${id(p.record)}`,
  reportedEpoch: (p) =>
    `${p.server} 在 ${at(p.row)} 向 ${p.leader} 报告纪元 ${p.epoch}，而它确认过纪元 ${p.acked} 的领导者`,
  followedOlder: ({ own, theirs }) =>
    `${theirs.server}${standing(theirs)}跟随了 ${own.server}${standing(own)}`,
  epochWithout: (p) =>
    `${p.server} 在磁盘上还没有 ${id(p.record)} 时就保存了纪元 ${p.epoch}${when(p.origin)}`,
  passed: (p) => `${p.server} 跳过了 ${id(p.record)}${when(p.origin)}`,
  changedCopy: (p) => `${p.server} 应用 ${whole(p.record)}时用了自己的${isRetimed(p) ? '时间' : '内容'}`,
  twoTransactions: (p) =>
    `${id(p.record)} 既是“${txnText(p.record.txn)}”，在 ${p.server} 上又是“${txnText(p.other.txn)}”`,
  lowZxid: ({ row, last }) =>
    `${row.node} 在 ${at(row)} 提议了 ${whole(row.data.record)}，而它已经应用了 ${id(last)}`,
  sentExtra: (p) => `${p.server} 在 ${at(p.row)} 从领导者 ${p.row.peer} 收到了 ${id(p.record)}`,
  hidExtra: ({ sync, record }) =>
    `${sync.data.learner} 只报告了 ${reported(sync)}，所以领导者 ${sync.node} 在 ${at(sync)} 发送了${packet(sync)}，没有删除 ${id(record)}`,
  keptExtra: ({ sync, record }) =>
    `${sync.data.learner} 报告了 ${reported(sync)}，领导者 ${sync.node} 在 ${at(sync)} 发送了${packet(sync)}，之后它仍保留着 ${id(record)}`,
  leftOut: ({ sync, record }) =>
    `领导者 ${sync.node} 有 ${id(record)}，在 ${at(sync)} 向 ${sync.data.learner} 发送${packet(sync)} 时却漏掉了它`,
  snapshotWithout: ({ snapshot, record }) =>
    `${snapshot.node} 在 ${at(snapshot)} 写出了快照 ${id(snapshot.data)}，当时它还没有应用 ${id(record)}`,
  wrongZnode: (p) => `${p.server} 上的 ${pathText(p.path)} 与它的事务应得出的结果不符`,

  so: (p) => `于是 ${p.fact['zh-CN']}。`,
  readsAfter: (p) => `${p.server} 的日志中有 ${id(p.record)}，但重启只重放快照之后的部分。`,
  sentTrunc: (p) => `但 ${p.server} 发出的 TRUNC 写的是 ${id(p)}。`,
  overstated: (p) =>
    `${p.server} 在 ${at(p.row)} 的选票中写了纪元 ${p.epoch}，而它的 currentEpoch 是 ${p.current}。`,
  likewise: (p) => `同样，${p.fact['zh-CN']}。`,
  countedSilent: (p) =>
    `${p.server} 在 ${at(p.row)} 还计入了 ${names(p.silent)}，而后者没有确认过${p.zxid === null ? '它的历史' : ` ${zxidAsPair(p.zxid)}`}。`,
  gotVoters: (p) =>
    `${p.server} ${p.isAlone ? '读到一个没有其他服务器的 zoo.cfg' : '得到了它的投票者列表'}${when(p.origin)}。`,
  forgotVoters: (p) =>
    `${p.server} ${p.deleted ? `在 ${at(p.deleted)} 删除了 zoo.cfg.dynamic.next，随后` : ''}忘记了待定的投票者 ${votersText(p.pending)}${when(p.origin)}。`,
  knewPromise: (p) => `${p.server} 知道自己的承诺：它的 acceptedEpoch 是 ${p.promised}。`,
  lackedPromise: (p) => `${p.server} 的 acceptedEpoch 只是 ${p.promised}。`,
  forgotPromise: (p) => `${p.server} 忘记了对纪元 ${p.epoch} 的承诺${when(p.origin)}。`,
  promiseNotStored: (p) => `${p.server} 从未把这个承诺写入磁盘。`,
  noForceSync: (p) => `${p.server} 以 forceSync=no 运行。`,
  diskFailed: (p) =>
    `${p.server} 的磁盘在 ${at(p.row)} ${p.isFull ? '写满' : '开始出错'}，之后有一次写入失败。`,
  thenLost: (p) => `${p.server} 丢失了 ${id(p.record)}${when(p.origin)}。`,
  leftMemory: (p) => `${p.server} 的内存中还有 ${id(p.record)}，后来这一份也丢失了${when(p.origin)}。`,
  damaged: (p) => `${p.server} 的一个文件已在 ${at(p.row)} 损坏。`,
  loaded: (p) =>
    `${p.server} 在 ${at(p.row)} 启动，${p.snapshot === null ? '没有快照，' : `加载了快照 ${zxidAsPair(p.snapshot)}，`}重放了日志中的 ${p.replayed} 个事务。`,
  neverStored: (p) => `${p.server} ${gotText(p)}，但它的磁盘上从未有过这个事务。`,
  logWentOn: (p) => `${p.server} 的日志在缺少 ${id(p.record)} 的情况下继续增长${when(p.origin)}。`,
  synchronised: ({ sync, record, hasIt }) =>
    `领导者 ${sync.node} ${hasIt ? '已' : '尚未'}应用 ${id(record)}，在 ${at(sync)} 针对报告的 zxid ${reported(sync)} 选择了${packet(sync)}。`,
  received: (p) => `${p.server} 已在 ${at(p.row)} 从 ${p.row.peer} 收到 ${id(p.record)}。`,
  notSent: ({ sync, record }) =>
    `领导者 ${sync.node} 在 ${at(sync)} 针对报告的 zxid ${reported(sync)} 发送了${packet(sync)}，其后没有 ${id(record)} 的提案。`,
  snapshotHad: (p) => `${p.server} 在 ${at(p.row)} 收到的快照里有 ${id(p.record)}。`,
  notYetApplied: (p) =>
    `${p.server} 已在 ${at(p.row)} 提交了 ${id(p.record)}，但在决定发送什么时还没有应用它。`,
  notInLog: (p) => `${p.server} ${gotText(p)}，但它的日志中没有这个事务。`,
  stillInLog: (p) => `${p.server} 的日志中有 ${id(p.record)}，但它没有应用。`,
  stillLogged: (p) => `${id(p.record)} 留在了 ${p.server} 的日志中。`,
  inSnapshot: (p) => `${id(p.record)} 留在了 ${p.server} 于 ${at(p.row)} 写出的快照中。`,
  leftInLog: (p) => `${p.server} 从数据中去掉了 ${id(p.record)}，却没有从日志中去掉${when(p.origin)}。`,
  got: (p) => `${p.server} ${gotText(p)}。`,
  applied: (p) => `${p.server} 应用了 ${id(p.record)}${when(p.origin)}。`,
  proposed: ({ row }) => `${row.node} 在 ${at(row)} 提议了 ${whole(row.data.record)}。`,
  voted: (p) =>
    `${p.server} 在 ${at(p.row)} 把选票从 ${candidate(p.before)}改为 ${candidate(p.after)}${p.decidedBy in fields ? `，依据是${fields[p.decidedBy]}` : ''}。`,
  wentWrong: (p) => `${pathText(p.path)} 在 ${p.server} 上开始出错${when(p.origin)}。`,

  happened: (p) => `在 ${moment(p.line.atUs)}，${tell(p.line, 'zh-CN')}${inAll(p.times)}`,
  heldVote: (p) =>
    `${p.row.node} 发给 ${p.to} 的一张选票从 ${at(p.posted)} 等到 ${at(p.row)}，其间 ${p.row.node} 在连接没有应答的 ${p.dialled}${inAll(p.times)}`,
  lastPacket: ({ server, row, packet, isAnswered }) =>
    `在那次尝试中，除心跳外，${server} 与其他服务器之间的最后一个包是 ${row.peer} 的 ${packet}。${row.node} 在 ${at(row)} 收到了它${isAnswered ? '' : '，但没有任何回复'}。`,
  agreedVote: (p) =>
    `从 ${at(p.row)} 起，${p.leader} 就有 ${names(p.backers)} 的选票，已是 ${votersText(p.quorum)} 的法定人数，但它们的选举没有结束。`,
  missedVotes: (p) => `${p.server} 在 ${at(p.row)} 之后没有收到过 ${names(p.silent)} 的选票。`,
  standstill: (p) => `${names(p.servers)} 从 ${at(p.row)} 起就没有改变过角色`,
  further: (p) => `另一个挫折：${p.fact['zh-CN']}。`,
  leftUnanswered: (p) => `${p.server} 最后一次收到 ${p.sender} 的选票是在 ${at(p.row)}，没有回复。`,
  withheldVote: ({ line }) =>
    `${line.node} 不投票给任何服务器。在 ${moment(line.atUs)}，${tell(line, 'zh-CN')}。`,
  moveBefore: ({ line }) => `在此之前的 ${moment(line.atUs)}，${tell(line, 'zh-CN')}。`,
  lastOfAll: ({ line }) =>
    `在 ${moment(line.atUs)}，${tell(line, 'zh-CN')}。此后 ${line.node} 再没有为产生领导者做过任何事`,
  votedForOutsider: (p) =>
    `在 ${at(p.row)}，${p.server} 开始投票给 ${p.leader}，而对 ${p.other} 来说它不是投票者`,
  knowsVoters: (p) =>
    `${p.server} 的投票者是 ${votersText(p.active)}，${p.pending ? `待定的投票者是 ${votersText(p.pending.quorum)}` : '没有待定的投票者'}。`,
  roundPassedOver: (p) =>
    `在 ${at(p.row)}，${p.server} 忽略了 ${p.sender} 第 ${p.round} 轮的一条没有候选人的消息。${p.server} 仍停在第 ${p.ownRound} 轮`,
  noCandidate: (p) => `${p.server} 在 ${at(p.row)} 进入第 ${p.round} 轮，没有候选人。`,
  olderRound: (p) => `${p.server} 忽略 ${p.sender} 的选票，因为其轮次较旧。`,
  lastMove: ({ line }) =>
    `${line.node} 为产生领导者所做的最后一步在 ${moment(line.atUs)}：${tell(line, 'zh-CN')}。`,

  won: (p) =>
    `${p.server} 在 ${at(p.row)} ${p.voters.length === 1 ? '只凭自己的选票' : `凭 ${names(p.voters)} 的选票`}当选。`,
  beat: ({ by, servers, own: won, theirs }) =>
    `与 ${names(servers)} 相比，${
      by === 'peerEpoch'
        ? `由纪元决定：${won} > ${list(theirs, 'zh-CN')}`
        : by === 'zxid'
          ? `纪元相同，所以由 zxid 决定：${zxidAsPair(won)} > ${list(theirs.map(zxidAsPair), 'zh-CN')}`
          : `纪元和 zxid 都相同，所以由服务器 id 决定：${won} > ${list(theirs, 'zh-CN')}`
    }。`,
  noWrite: (p) => `${id(p)} 不是事务，只标志纪元 ${epochOf(p.zxid)} 的开始。`,
  notOfData: (p) => `${whole(p.record)}不改变任何节点，但和写入一样计数。`,
  keptZxid: ({ sync }) =>
    `${sync.data.learner} 在 ${at(sync)} 从领导者 ${sync.node} 得到空的 DIFF，因而仍停在 ${reported(sync)}。`,
  gotValue: (p) =>
    p.origin.deed.kind === 'applied' && p.field === 'zxid' && isOwnDeed(p.origin, p.value)
      ? `${p.server} 在 ${at(p.origin.row)} 应用了 ${whole(p.origin.deed.record)}。`
      : `${p.server} ${p.origin.isFirstStart ? '从磁盘读到' : '得到'}了${p.field === 'zxid' ? ` zxid ${zxidAsPair(p.value)}` : `纪元 ${p.value}`}${when(p.origin)}。`,
  handedOver: (p) => `在 ${at(p.row)}，重配置让 ${p.server} 不经选举成为领导者。`,
  weightless: (p) => `${names(p.servers)} 的权重为 0，不能当选。`,
};
