/** What `zablab diagnose` says of data directories. */
import type { DiscardedSpan } from '../../../scenarios/analysis/disks/histories.ts';
import { hex, type ServerDisk } from '../../../scenarios/analysis/disks/serverDisk.ts';
import { count, list } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const labels = {
  servers: ['servers', '服务器'],
  damage: ['damage', '损坏'],
  histories: ['histories', '历史'],
  starts: ['if first', '先启动'],
  notes: ['notes', '说明'],
} as const;

type Ids = readonly number[];

const en = (ids: Ids): string => list(ids, 'en');
const zh = (ids: Ids): string => list(ids, 'zh-CN');
const transactions = (amount: number): string =>
  `${count(amount, 'transaction')} ${amount === 1 ? 'is' : 'are'}`;

export const diskMessage = messagesOf(
  {
    'disks.label': (p: { of: keyof typeof labels }): string => labels[p.of][0],
    'disks.heading': (p: { directories: number; shown: number; starts: number }) =>
      `${count(p.directories, 'data directory', 'data directories')} · ${p.shown < p.starts ? `the worst ${p.shown} of ` : ''}${count(p.starts, 'smallest quorum')}, run in the model`,
    'disks.server': (p: ServerDisk) =>
      `${p.id} (${p.name}): ${p.isEmpty ? 'empty' : `currentEpoch ${p.currentEpoch ?? 'missing'}, acceptedEpoch ${p.acceptedEpoch ?? 'missing'}, last zxid ${hex(p.lastZxid)}`}; ${p.wouldStart ? `would start${p.isEmpty ? ', and vote' : ''}` : 'would NOT start'}`,
    'disks.diverges': (p: DiscardedSpan & { leader: number; count: number }) =>
      `${en(p.holders)} and ${p.leader} diverge at ${hex(p.from)}: ${transactions(p.count)} only on ${en(p.holders)}, and ${p.mayBeAnswered ? 'may have been answered' : 'cannot have been answered'}`,
    'disks.behind': (p: { id: number; lastZxid: number; leader: number }) =>
      `${p.id} is only behind ${p.leader}: it ends at ${hex(p.lastZxid)}`,
    'disks.start': (p: {
      first: Ids;
      leader: number | null;
      epoch: number | null;
      discarded: number;
      lost: number;
    }) =>
      `${en(p.first)}: ${p.leader === null ? 'no leader' : `${p.leader} leads epoch ${p.epoch}; ${p.discarded === 0 ? 'nothing is discarded' : `${transactions(p.discarded)} discarded, ${p.lost === 0 ? 'none of them answered' : `${p.lost === p.discarded ? 'which' : `of which ${p.lost}`} may have been answered`}`}`}`,
    'disks.startFirst': (p: { first: Ids; lost: number }) =>
      `Start ${en(p.first)} first, or ${transactions(p.lost)} lost`,
    'disks.noLogs': (p: { ids: Ids }) =>
      `No order can be named: there is no transaction log of ${en(p.ids)}. If there is a dataLogDir, pass it, too; if not, the starts below hold`,
    'disks.anyOrder': (p: { refusing: Ids }) =>
      `Any order is safe: no answered transaction is lost${p.refusing.length === 0 ? '' : `, but ${en(p.refusing)} would not start`}`,
    'disks.noneSafe': (p: { lost: number; holders: Ids }) =>
      `Do not start yet: in every order at least ${transactions(p.lost)} lost. Copy all directories, and repair ${en(p.holders)} first`,
    'disks.noQuorum': (p: { refusing: Ids }) => `No quorum can form: ${en(p.refusing)} would not start`,
    'disks.tooFew': (p: { refusing: Ids }) =>
      `${p.refusing.length === 0 ? 'These data would load' : `${en(p.refusing)} would not start`}. For an order of starts, pass the directories of all servers`,
    'disks.noList': (p: { isEven: boolean }) =>
      `These are taken for all voters${p.isEven ? ' but one' : ''}. If there are more, or observers, pass zoo.cfg, too`,
    'disks.notGiven': (p: { missing: Ids }) =>
      `The directory of ${en(p.missing)} was not given, and may have later transactions`,
    'disks.noMyid': (p: { name: string; id: number }) =>
      `${p.name} has no file myid, and is taken for server ${p.id}`,
    'disks.nothing': (p: { name: string }) =>
      `${p.name}: this folder has no data directory (myid, version-2) and no log of a server`,
    'disks.badMyid': (p: { name: string }) => `${p.name}: expected a number below 255 in the file myid`,
    'disks.sameMyid': (p: { name: string; other: string; id: number }) =>
      `${p.other} and ${p.name} both have the myid ${p.id}`,
    'disks.notListed': (p: { name: string; id: number }) =>
      `${p.name}: its myid, ${p.id}, is not in the list of servers`,
    'disks.tooMany': (p: { most: number }) => `at most ${p.most} servers can be compared`,
    'disks.hugeEpoch': (p: { name: string }) =>
      `${p.name}: its epoch is beyond two million, which the model cannot run`,
    'disks.noStory': (p: { path: string }) =>
      `--out ${p.path}: no quorum of these directories elects a leader, so there is no story`,
  },
  {
    'disks.label': (p) => labels[p.of][1],
    'disks.heading': (p) =>
      `${p.directories} 个数据目录 · 在模型中运行了 ${p.starts} 个最小法定人数${p.shown < p.starts ? `，列出最差的 ${p.shown} 个` : ''}`,
    'disks.server': (p) =>
      `${p.id}（${p.name}）：${p.isEmpty ? '空' : `currentEpoch ${p.currentEpoch ?? '缺失'}，acceptedEpoch ${p.acceptedEpoch ?? '缺失'}，最后的 zxid ${hex(p.lastZxid)}`}；${p.wouldStart ? `可以启动${p.isEmpty ? '，并参加投票' : ''}` : '无法启动'}`,
    'disks.diverges': (p) =>
      `${zh(p.holders)} 与 ${p.leader} 在 ${hex(p.from)} 处分叉：${p.count} 个事务只在 ${zh(p.holders)} 上，${p.mayBeAnswered ? '可能已经应答' : '不可能已经应答'}`,
    'disks.behind': (p) => `${p.id} 只是落后于 ${p.leader}：止于 ${hex(p.lastZxid)}`,
    'disks.start': (p) =>
      `${zh(p.first)}：${p.leader === null ? '没有领导者' : `${p.leader} 领导纪元 ${p.epoch}；${p.discarded === 0 ? '不丢弃任何事务' : `丢弃 ${p.discarded} 个事务，${p.lost === 0 ? '均未应答' : `其中 ${p.lost} 个可能已经应答`}`}`}`,
    'disks.startFirst': (p) => `先启动 ${zh(p.first)}，否则会丢失 ${p.lost} 个事务`,
    'disks.noLogs': (p) =>
      `无法给出启动顺序：没有 ${p.ids.join('、')} 的事务日志。如有 dataLogDir，请一并传入；如果没有，下面的启动结果成立`,
    'disks.anyOrder': (p) =>
      `任何顺序都安全：不会丢失已应答的事务${p.refusing.length === 0 ? '' : `，但 ${zh(p.refusing)} 无法启动`}`,
    'disks.noneSafe': (p) =>
      `先不要启动：任何顺序都至少丢失 ${p.lost} 个事务。请备份所有目录，并先修复 ${zh(p.holders)}`,
    'disks.noQuorum': (p) => `无法形成法定人数：${zh(p.refusing)} 无法启动`,
    'disks.tooFew': (p) =>
      `${p.refusing.length === 0 ? '这些数据可以加载' : `${zh(p.refusing)} 无法启动`}。要得到启动顺序，请传入所有服务器的目录`,
    'disks.noList': (p) =>
      `这些目录被当作全部投票者${p.isEven ? '（缺一台）' : ''}。如果还有其他服务器或观察者，请把 zoo.cfg 一并传入`,
    'disks.notGiven': (p) => `没有给出 ${zh(p.missing)} 的目录，其中可能有更新的事务`,
    'disks.noMyid': (p) => `${p.name} 没有 myid 文件，被当作服务器 ${p.id}`,
    'disks.nothing': (p) => `${p.name}：该目录中既没有数据目录（myid、version-2），也没有服务器日志`,
    'disks.badMyid': (p) => `${p.name}：myid 文件中应为小于 255 的数字`,
    'disks.sameMyid': (p) => `${p.other} 和 ${p.name} 的 myid 都是 ${p.id}`,
    'disks.notListed': (p) => `${p.name}：它的 myid（${p.id}）不在服务器列表中`,
    'disks.tooMany': (p) => `最多只能比较 ${p.most} 台服务器`,
    'disks.hugeEpoch': (p) => `${p.name}：它的纪元超过两百万，模型无法运行`,
    'disks.noStory': (p) => `--out ${p.path}：这些目录的任何法定人数都选不出领导者，因此没有故事`,
  },
);
