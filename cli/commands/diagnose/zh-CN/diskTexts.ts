import { hex } from '../../../../apps/diagnose/disks/findings.ts';
import type { ServerDisk } from '../../../../apps/diagnose/disks/serverDisk.ts';
import { list } from '../../../../scenarios/text/format.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../diskTexts.ts';

const labels = {
  servers: '服务器',
  damage: '损坏',
  unknown: '未读取',
  histories: '历史',
  starts: '先启动',
  remedies: '对策',
  notes: '说明',
};
const zh = (ids: readonly number[]): string => list(ids, 'zh-CN');
const epochIn = (disk: ServerDisk, file: 'currentEpoch' | 'acceptedEpoch'): string =>
  `${file} ${disk[file] ?? (disk.epochFiles.includes(file) ? '无法读取' : '缺失')}`;

export const chinese: Translation<typeof english> = {
  'disks.label': (p) => labels[p.of],
  'disks.heading': (p) =>
    `${p.directories} 个数据目录 · 在模型中运行了 ${p.starts} 个最小法定人数${p.shown < p.starts ? `，列出最差的 ${p.shown} 个` : ''} · 按 ${p.release} 的规则${p.isNamed ? '' : '（用 --release 指定其他版本）'}`,
  'disks.more': (p) => `另有 ${p.count} 项；--json 会全部列出`,
  'disks.sentences': (p) => p.all.join('。'),
  'disks.server': (p) =>
    `${p.id}（${p.name}）：${p.isEmpty ? '空' : `${epochIn(p, 'currentEpoch')}，${epochIn(p, 'acceptedEpoch')}，最后的 zxid ${hex(p.lastZxid)}`}；${!p.isCertain ? '启动结果不确定' : p.wouldStart ? `可以启动${p.isEmpty ? '，并参加投票' : ''}` : '无法启动'}`,
  'disks.diverges': (p) =>
    `${zh(p.holders)} 与 ${p.leader} 在 ${hex(p.from)} 处分叉：${p.count} 个事务只在 ${zh(p.holders)} 上，${p.mayBeAnswered ? '可能已经应答' : '不可能已经应答'}`,
  'disks.behind': (p) => `${p.id} 只是落后于 ${p.leader}：止于 ${hex(p.lastZxid)}`,
  'disks.laterEpoch': (p) =>
    `${p.id} 止于 ${hex(p.lastZxid)}，但它已接受的纪元高于 ${p.leader} 将领导的纪元 ${p.epoch}`,
  'disks.start': (p) =>
    `${zh(p.first)}：${p.leader === null ? '没有领导者' : `${p.leader} 领导纪元 ${p.epoch}；${p.discarded === 0 ? '不丢弃任何事务' : `丢弃 ${p.discarded} 个事务，${p.lost === 0 ? '均未应答' : `其中 ${p.lost} 个可能已经应答`}`}`}${p.cannotJoin.length === 0 ? '' : `；${zh(p.cannotJoin)} 无法加入`}`,
  'disks.startFirst': (p) => `先启动 ${zh(p.first)}，否则会丢失 ${p.lost} 个事务`,
  'disks.cannotJoin': (p) =>
    `如果先启动 ${zh(p.first)}，${zh(p.cannotJoin)} 将无法加入：其已接受的纪元高于领导者的纪元`,
  'disks.allJoin': (p) => `先启动 ${zh(p.first)} 则不会如此`,
  'disks.keepStopped': (p) => `请让 ${zh(p.ids)} 保持停止：凭现有文件可能赢得下一次选举，使领导者的事务丢失`,
  'disks.refill': (p) =>
    `等 ${zh(p.first)} 启动并开始提供服务后，把 ${zh(p.ids)} 的所有文件移出 dataDir 和 dataLogDir 中的 version-2，保留 myid，再启动 ${zh(p.ids)}。领导者会发送它的数据`,
  'disks.repair': (p) =>
    `${p.isAlternative ? '或者' : '请'}先备份目录，按下列方法修复文件，并在启动前再次运行 diagnose：修复可能改变选举结果`,
  'disks.noLogs': (p) =>
    `无法给出启动顺序：没有 ${p.ids.join('、')} 的事务日志。如有 dataLogDir，请一并传入；如果没有，下面的启动结果成立`,
  'disks.anyOrder': () => '任何顺序都安全：不会丢失已应答的事务',
  'disks.lossy': (p) => `先不要启动 ${zh(p.ids)}：将加载的数据中缺少事务`,
  'disks.refusing': (p) => `服务器 ${zh(p.refusing)} 无法启动`,
  'disks.damaged': (p) => `服务器 ${zh(p.ids)} 可以启动，但有损坏的文件`,
  'disks.uncertain': (p) => `无法确定：从文件看不出 ${zh(p.ids)} 的启动结果`,
  'disks.unknownFiles': (p) =>
    `无法确定：${p.file} ${p.more === 0 ? '' : `及另外 ${p.more} 项`}可能含有数据，但不会被读取`,
  'disks.needsMyid': (p) => `无法确定：除非先写入 myid 文件，否则 ${zh(p.ids)} 无法启动`,
  'disks.leaderless': (p) => `无法确定：在模型中，${zh(p.first)} 选不出领导者`,
  'disks.allEmpty': () => '无法确定：所有目录都没有数据。如果本应有数据，请检查 dataDir 和 dataLogDir',
  'disks.noneSafe': (p) =>
    `先不要启动：任何顺序都至少丢失 ${p.lost} 个事务。请备份所有目录，并先修复 ${zh(p.holders)}`,
  'disks.noQuorum': (p) => `无法形成法定人数：${zh(p.refusing)} 无法启动`,
  'disks.wouldLoad': () => '这些数据可以加载。要得到启动顺序，请传入所有服务器的目录',
  'disks.noList': (p) =>
    `这些目录被当作全部投票者${p.isEven ? '（缺一台）' : ''}。如果还有其他服务器或观察者，请把 zoo.cfg 一并传入`,
  'disks.notGiven': (p) => `无法确定：没有给出 ${zh(p.missing)} 的目录，其中可能有更新的事务`,
  'disks.noMyid': (p) => `${p.name} 没有 myid 文件，被当作服务器 ${p.id}`,
  'disks.nothing': (p) => `${p.name}：该目录中既没有数据目录（myid、version-2），也没有服务器日志`,
  'disks.badMyid': (p) => `${p.name}：myid 文件中应只有服务器的编号，也不能有字节顺序标记（BOM）`,
  'disks.idBeyondModel': (p) =>
    `${p.name}：它的 myid 是 ${p.id}，而 zablab 只接受 0 至 ${p.most}。这是 zablab 的限制，不是 ZooKeeper 的。请在副本中按原有顺序给服务器换上较小的编号`,
  'disks.extendedTypes': (p) =>
    `只有在 extendedTypesEnabled 关闭（默认如此）时，ZooKeeper 才允许编号 ${p.id}`,
  'disks.tooManyLogs': (p) =>
    `${p.name}：这些目录共有 ${p.logs} 个事务日志，而 zablab 最多读取 ${p.most} 个。请传入副本，其中只保留最新的快照、在它们之前开始的最后一个日志以及之后的所有日志`,
  'disks.sameMyid': (p) => `${p.other} 和 ${p.name} 的 myid 都是 ${p.id}`,
  'disks.notListed': (p) => `${p.name}：它的 myid（${p.id}）不在服务器列表中`,
  'disks.tooMany': (p) => `最多只能比较 ${p.most} 台服务器`,
  'disks.hugeEpoch': (p) => `${p.name}：它的纪元超过两百万，模型无法运行`,
  'disks.noStory': (p) => `--out ${p.path}：这些目录的任何法定人数都选不出领导者，因此没有故事`,
};
