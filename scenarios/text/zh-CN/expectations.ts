/** The expectations of a story as sentences: Chinese. */
import { zxidAsPair } from '../../../model/index.ts';
import type { Translation } from '../catalogue.ts';
import type { EpochsOf, expectationsInEnglish, LogOf, NodeClaim, SessionState } from '../expectations.ts';
import { dataText, duration, list, moment } from '../format.ts';
import { clientText } from '../narration/zh-CN/party.ts';
import { propertyInChinese } from './properties.ts';
import { outagesInChinese } from './outages.ts';

const groups = {
  running: '每台运行中的服务器',
  leader: '领导者',
  'a follower': '每个跟随者',
  'the rest': '领导者之外每台运行中的服务器',
};

type Whose = number | keyof typeof groups;

const servers = (ids: readonly Whose[]): string =>
  `${ids.some((id) => typeof id === 'number') ? '服务器 ' : ''}${list(
    ids.map((id) => (typeof id === 'number' ? id : groups[id])),
    'zh-CN',
  )}`;

const sessionStates: Readonly<Record<SessionState, string>> = {
  connected: '已连接',
  disconnected: '没有连接',
  expired: '已过期',
  closed: '已关闭',
};

function node({ path, exists, data, version, children }: NodeClaim): string {
  if (!exists) return `没有 znode ${path}`;
  const parts = [
    ...(data === null ? [] : [`数据 ${dataText(data)}`]),
    ...(version === null ? [] : [`版本 ${version}`]),
    ...(children === null
      ? []
      : [children.length === 0 ? '没有子节点' : `子节点 ${list(children, 'zh-CN')}`]),
  ];
  return parts.length === 0 ? `有 znode ${path}` : `有 znode ${path}，${list(parts, 'zh-CN')}`;
}

const who = (server: Whose): string => servers([server]);

/** After a subject: a number takes a space before Chinese characters. */
const after = (subject: string): string => (/[\da-z]$/.test(subject) ? `${subject} ` : subject);

const modes: Readonly<Record<string, string>> = {
  looking: '不提供服务',
  down: '未运行',
  standalone: '单机运行',
  leader: '以 leader 身份提供服务',
  follower: '以 follower 身份提供服务',
  observer: '以 observer 身份提供服务',
};

function epochs({ servers: whose, current, accepted }: EpochsOf): string {
  const parts = [
    ...(current === null ? [] : [`currentEpoch 为 ${current}`]),
    ...(accepted === null ? [] : [`acceptedEpoch 为 ${accepted}`]),
  ];
  return `${after(servers(whose))}的 ${parts.join('、')}`;
}

function log({ servers: whose, endsAt, holds, lacks }: LogOf): string {
  const zxids = (some: readonly number[]): string => list(some.map(zxidAsPair), 'zh-CN');
  const parts = [
    ...(endsAt === null ? [] : [endsAt === 0 ? '为空' : `以 ${zxidAsPair(endsAt)} 结尾`]),
    ...(holds.length === 0 ? [] : [`含有 ${zxids(holds)}`]),
    ...(lacks.length === 0 ? [] : [`不含 ${zxids(lacks)}`]),
  ];
  return `${after(servers(whose))}的日志${parts.join('，')}`;
}

const quoted = (names: readonly string[]): string =>
  names.map((name) => `“${propertyInChinese(name)}”`).join('、');

const probeFailures = {
  paused: '已暂停',
  loading: '仍在加载数据',
  notServing: '的应答是“not currently serving requests”',
  leaderServes: '的应答是“not currently serving requests”；设置了 leaderServes=no 的领导者总是如此',
};

export const expectationsInChinese: Translation<typeof expectationsInEnglish> = {
  'expect.leader': (p) => `服务器 ${p.leader} 是领导者`,
  'expect.noLeader': () => '没有领导者',
  'expect.anyLeader': () => '已有领导者',
  'expect.firstQuorum': (p) =>
    `服务器 ${p.leader} 是领导者：${p.isQuorumAlone ? '最先凑足法定人数的' : '及时启动的'} ${list(p.servers, 'zh-CN')} 之中，它的选票最优`,
  'expect.everyoneElseFollows': (p) =>
    p.servers.length === 0 ? `没有其他服务器需要跟随 ${p.leader}` : `${servers(p.servers)} 跟随 ${p.leader}`,
  'expect.firstQuorumUnknown': () => '最先凑足法定人数的服务器中，选票最优者是领导者',
  'expect.states': (p) =>
    p.states
      .map(({ state, servers: ids }) =>
        state === 'down' ? `${after(servers(ids))}未运行` : `${servers(ids)} 处于 ${state}`,
      )
      .join('，'),
  'expect.running': (p) => `所有运行中的服务器都处于 ${p.state}`,
  'expect.followers': (p) => `${servers(p.servers)} 跟随领导者`,
  'expect.everyoneElse': () => '其余运行中的服务器都跟随领导者',
  'expect.established': (p) => `服务器 ${p.leader} 是已确立的领导者（获法定人数认可）`,
  'expect.anyEstablished': () => '已有确立的领导者（获法定人数认可）',
  'expect.noneEstablished': () => '没有已确立的领导者（获法定人数认可）',
  'expect.modes': (p) =>
    p.modes
      .map(({ mode, servers: ids }) =>
        mode === 'looking' && ids.includes('running')
          ? '没有服务器提供服务'
          : `${after(servers(ids))}${modes[mode] ?? mode}`,
      )
      .join('，'),
  'expect.value': (p) => `${after(who(p.server))}在 ${p.path} 处的值为“${dataText(p.is).slice(1, -1)}”`,
  'expect.noValue': (p) => `${after(who(p.server))}在 ${p.path} 处没有值`,
  'expect.node': (p) => `${after(who(p.server))}${node(p)}`,
  'expect.sessions': (p) =>
    p.sessions
      .map(({ client, state }) => `${after(clientText(client))}的会话${sessionStates[state]}`)
      .join('，'),
  'expect.zxids': (p) =>
    p.zxids.map(({ zxid, servers: ids }) => `${after(servers(ids))}已到 zxid ${zxidAsPair(zxid)}`).join('，'),
  'expect.epochs': (p) => p.epochs.map(epochs).join('，'),
  'expect.logs': (p) => p.logs.map(log).join('；'),
  'expect.sync': (p) => `服务器 ${p.learner} 最近一次以 ${p.mode} 同步`,
  'expect.answered': (p) => `对 ${list(p.paths, 'zh-CN')} 的写入已得到应答`,
  'expect.unanswered': (p) => `对 ${list(p.paths, 'zh-CN')} 的写入没有得到应答`,
  'expect.allAnswered': () => '每次写入都得到了应答',
  'expect.noneAnswered': () => '没有一次写入得到应答',
  'expect.outage': (p) => {
    const limits = [
      ...(p.atLeastUs === null ? [] : [`至少 ${duration(p.atLeastUs)}`]),
      ...(p.atMostUs === null ? [] : [`至多 ${duration(p.atMostUs)}`]),
    ];
    return `最长的中断持续${list(limits, 'zh-CN')}`;
  },
  'expect.reached': (p) => `${quoted(p.properties)}已达到`,
  'expect.breaks': (p) => `性质${quoted(p.properties)}被违反`,
  'expect.holds': (p) => `性质${quoted(p.properties)}成立`,
  'expect.broken': (p) => `性质“${propertyInChinese(p.property)}”被违反`,
  'expect.notBroken': (p) => `故事预期性质“${propertyInChinese(p.property)}”被违反，但本次运行中没有发生`,

  'found.outage': (p) =>
    (p.longestUs === 0 ? '没有中断' : `中断${p.isOpen ? '至少' : ''} ${moment(p.longestUs)}`) +
    (p.reason ? `：${outagesInChinese[p.reason.id](p.reason)}` : '') +
    (p.limitUs ? `；syncLimit × tickTime 为 ${duration(p.limitUs)}` : ''),
  'expect.serving': (p) =>
    p.gate === 'none'
      ? '不做健康检查'
      : `${p.servers === null ? '所有运行中的服务器都' : `服务器 ${list(p.servers, 'zh-CN')} `}${{ serving: '在提供服务', srvr: '报告了模式', ruok: '应答了 ruok', port: '接受连接' }[p.gate ?? 'serving']}`,
  'expect.reconfigured': () => '成员变更已提交，且写入能成功',
  'found.notServing': (p) =>
    [
      p.down.length === 0 ? [] : `服务器 ${list(p.down, 'zh-CN')} 没有运行`,
      p.idle.length === 0 ? [] : `通过服务器 ${list(p.idle, 'zh-CN')} 的写入无法成功`,
      p.probed?.map(({ why, servers }) => `服务器 ${list(servers, 'zh-CN')} ${probeFailures[why]}`) ?? [],
    ]
      .flat()
      .join('，'),
  'found.voters': (p) => `投票成员是 ${list(p.voters, 'zh-CN')}`,
  'found.noSync': (p) => `服务器 ${p.learner} 没有同步过`,
  'found.answeredOf': (p) => `${p.asked} 次写入中有 ${p.answered} 次得到应答`,
  'found.notAsked': (p) => `没有客户端写入 ${list(p.paths, 'zh-CN')}`,

  'unjudged.quorumStarted': (p) => `此时已有法定人数启动：${list(p.quorum, 'zh-CN')}`,
  'unjudged.noQuorumYet': () => '此时启动的服务器还不足法定人数',
  'unjudged.startsUnknown': () => '启动的时刻要到运行时才知道',
  'unjudged.disturbed': () => '选举之前，故事不只是启动服务器',
  'unjudged.variants': () => '注入了缺陷',
  'unjudged.race': (p) => `服务器 ${p.server} 的选票更优，并在其他服务器作决定时启动：结果取决于种子`,
  'unjudged.slowNetwork': () => '消息比选举最后的等待更慢：结果取决于种子',
  'unjudged.tooEarly': () => '此时选举可能尚未结束',
  'unjudged.notExercised': (p) => `性质${quoted(p.properties)}没有可检查的内容`,
  'unjudged.outageLasts': () => '当时有一次中断尚未结束',
  'unjudged.noRole': (p) => `没有${p.isLeader ? '领导者' : '跟随者'}`,
  'unjudged.noneRuns': () => '当时没有服务器在运行',
  'unjudged.refused': (p) => `对 ${p.paths.join('、')} 的写入都被拒绝了`,
  'unjudged.empty': () => '它是空的',
  'unjudged.down': (p) => `服务器 ${p.server} 当时已停止`,
  'unjudged.neverCame': () => '它等待的事件或时刻在结束前没有到来',
};
