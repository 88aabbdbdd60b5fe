/** Words of the picture: Chinese. */
import { list } from '../../../scenarios/text/format.ts';
import type { ClientStanding } from '../../trace/clientView.ts';
import type { Standing } from '../../trace/serverView.ts';
import type { ClientOutcome } from '../../trace/outcome.ts';
import { clientText } from '../../trace/clientText.ts';
import type { clusterInEnglish } from '../picture.ts';

const standings: Readonly<Record<Standing, string>> = {
  elected: '已当选，地位尚未确立',
  established: '地位已确立',
  deserted: '已失去法定人数',
};

const clientStandings: Readonly<Record<ClientStanding, (server: number | null) => string>> = {
  unconnected: () => '没有连接',
  connecting: (server) => `正在连接 ${server}`,
  connected: (server) => `连接到 ${server}`,
  expired: () => '会话已过期',
  paused: () => '已暂停',
  dead: () => '已死亡',
};

const outcomes: Readonly<Record<ClientOutcome, string | null>> = {
  idle: null,
  waits: '等待应答',
  answered: '已应答',
  failed: '出错或没有应答',
  expired: null,
  paused: null,
  dead: null,
};

const entryStandings = { proposed: '已提议', committed: '已提交', truncated: '已删除' };

export const clusterInChinese: typeof clusterInEnglish = {
  client: '客户端',
  sessionExpired: '已过期',
  weight: ({ weight }) => `权重 ${weight}`,
  epoch: ({ epoch }) => `纪元 ${epoch}`,
  promised: ({ epoch }) => `已承诺 ${epoch}`,
  round: ({ round }) => `第 ${round} 轮`,
  startsAt: ({ time }) => `${time} 启动`,
  starts: { never: '不启动', later: '稍后启动' },
  side: ({ running, total, hasQuorum, weight }) => [
    weight === undefined ? `${total} 台中 ${running} 台` : `权重 ${weight.join('/')}`,
    hasQuorum ? '够法定人数' : '不够法定人数',
  ],
  quorum: '法定人数',
  onlyInMemory: '✗ 未写盘',
  lacks: (entry) => `✗ 缺 ${entry}`,
  noVote: '无票',
  quorums: {
    active: (p) => `法定人数：${p.total} ${p.unit === 'groups' ? '组' : '台'}中 ${p.needed}`,
    pending: (p) => `且 ${p.total} ${p.unit === 'groups' ? '组' : '台'}中 ${p.needed}`,
  },
  voters: (p) =>
    `；它的投票者：${list(p.active, 'zh-CN')}${p.pending === null ? '' : `；已提议：${list(p.pending, 'zh-CN')}`}`,
  actions: { kill: '杀死', start: '启动', write: '写入' },
  actionAt: {
    kill: ({ server }) => `杀死服务器 ${server}`,
    start: ({ server }) => `启动服务器 ${server}`,
    write: ({ server }) => `通过服务器 ${server} 写入`,
  },
  value: (p) =>
    `${p.path} = ${p.value} ${p.isCommitted ? '已保存在' : '已提议，记录在'}${p.isEverywhere ? '所有服务器' : ` ${list(p.servers, 'zh-CN')} `}上`,
  holds: (p) => `${list(p.clients, 'zh-CN')} 持有 ${p.path}`,
  believes: (p) => `${list(p.clients, 'zh-CN')} 已失去 ${p.path}，却还不知道`,
  watches: (p) => `${list(p.clients, 'zh-CN')} 监视着 ${p.path}`,
  log: (entries) =>
    entries.length === 0
      ? ''
      : `；日志：${entries.map(({ label, standing }) => `${label} ${entryStandings[standing]}`).join('，')}`,
  server: (p) =>
    [
      `服务器 ${p.id}`,
      p.look === 'ABSENT'
        ? '未启动'
        : p.look === 'CRASHED'
          ? '已停机'
          : p.look === 'PAUSED'
            ? '已暂停'
            : p.look,
      p.look === 'PAUSED' ? p.state : null,
      p.standing === null ? null : standings[p.standing],
      p.phase,
      `纪元 ${p.epoch}`,
      p.promised === null ? null : `已承诺纪元 ${p.promised}`,
      `最后的 zxid 是 ${p.zxid}`,
      p.votesFor === null ? null : `投给 ${p.votesFor}`,
      p.tally === null ? null : `需要 ${p.tally.needed} 票，已数到 ${p.tally.count} 票`,
      p.electedBy === null ? null : `${p.electedBy.total} 票中得 ${p.electedBy.count} 票`,
      ...p.troubles,
    ]
      .filter((part) => part !== null)
      .join('，'),
  clientName: ({ client, server, standing, outcome, result, holds, believes, watches }) =>
    [
      clientText(client, '客户端'),
      result === '' ? null : result,
      clientStandings[standing](server),
      outcomes[outcome],
      ...holds.map((path) => `持有 ${path}`),
      ...believes.map((path) => `以为自己仍持有 ${path}`),
      ...watches.map((path) => `监视 ${path}`),
    ]
      .filter((part) => part !== null)
      .join('，'),
  partition: ({ sides }) =>
    [
      '网络已分区。',
      ...sides.map(
        ({ members, running, total, hasQuorum }) =>
          `服务器 ${list(members, 'zh-CN')}：${total} 台中 ${running} 台，${hasQuorum ? '达到法定人数' : '不够法定人数'}。`,
      ),
    ].join(''),
};
