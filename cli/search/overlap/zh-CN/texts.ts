import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped, list, moment } from '../../../../scenarios/text/format.ts';
import type { OverlapKind, SightingKind } from '../../../../search/overlap/facts.ts';
import type { SetupGap } from '../../../../search/overlap/premises.ts';
import { unbroken } from '../../../terminal/width.ts';
import type { english } from '../texts.ts';

const at = (us: number): string => unbroken(moment(us));

const states: Readonly<Record<OverlapKind, string>> = {
  leading: '都处于 LEADING',
  established: '都是已确立的领导者，纪元不同',
  serving: '都已确立，且都未被暂停',
};

const sightings: Readonly<Record<SightingKind, string>> = {
  staleRead: '读到旧数据',
  staleAfterSync: 'sync 之后读到旧数据',
  oldMembers: '读到旧的成员列表',
  twoHolders: '一把锁有两个持有者',
  unansweredWrite: '写入没有应答',
};

const setupGaps: Readonly<Record<SetupGap, string>> = {
  lists: '各服务器的成员列表不同',
  reconfig: 'reconfig 会改变成员',
  oracle: '有 oracle 时，两台服务器中的一台就是法定人数',
  disk: '磁盘可能丢失服务器已确认的内容',
};

const ticks = (tickTime: number | null): string =>
  tickTime === null ? '未记录 tickTime' : unbroken(`tickTime ${tickTime} ms`);

const bugs = ({ names, more }: { readonly names: readonly string[]; readonly more: number }): string =>
  `缺陷 ${names.join('、')} ${more === 0 ? '' : `及另外 ${more} 个缺陷`}`;

export const chinese: Translation<typeof english> = {
  'overlap.quorumsMeet': () =>
    '只有一份成员列表时，任意两个法定人数都有一台共同的服务器。它对每个纪元只承诺一次，并保留已确认的事务，所以协议不允许脑裂。如果各服务器的列表不同、磁盘丢失已同步的数据、执行 reconfig，或者带有这些运行中没有的已知缺陷，这一点就可能不再成立。',
  'overlap.noProof': () => '运行是证据，不是证明。这里不能排除脑裂：',
  'overlap.setup': (p) => setupGaps[p.gap],
  'overlap.epochBugs': (p) => `${bugs(p)}可能破坏每个纪元只有一个领导者的规则`,
  'overlap.lossBugs': (p) => `${bugs(p)}可能丢失已确认的事务，而旧领导者仍可能提交它`,
  'overlap.unchecked': (p) => `未核对 ZooKeeper ${list(p.releases, 'zh-CN')} 的缺陷`,
  'overlap.noSplit': (p) =>
    `${grouped(p.runs)} 次运行中没有脑裂：没有两个领导者在同一纪元提供服务，也没有领导者提交不同的历史。`,
  'overlap.partly': (p) =>
    p.runs === 0
      ? '未能排除脑裂：没有一次运行得到全程检查。'
      : `${grouped(p.runs)} 次运行中没有脑裂：没有两个领导者在同一纪元提供服务，也没有领导者提交不同的历史。另有 ${grouped(p.unknown)} 次未能全程检查。`,
  'overlap.split': (p) =>
    `${grouped(p.of)} 次运行中有 ${grouped(p.runs)} 次脑裂：同一纪元有两个领导者，或两个领导者提交了不同的历史。`,
  'overlap.first': (p) => `首次为运行 ${p.run}`,
  'overlap.never': () => '没有一次运行出现两台服务器同时处于 LEADING。',
  'overlap.heading': () => '被取代的领导者不会立刻知道。两台服务器在同一时刻：',
  'overlap.kind': (p) =>
    `${states[p.kind]}：${p.runs === 0 ? '没有出现' : `${grouped(p.runs)} 次运行，最长 ${at(p.longestUs)}（${ticks(p.tickTime)}）`}`,
  'overlap.notVaried': () => '未检查客户端在此期间看到什么：没有合适的运行。',
  'overlap.varied': (p) =>
    `${grouped(p.runs)} 次有两个已确立领导者的运行，在两侧加入客户端后重新运行。旧领导者一侧的客户端遇到：`,
  'overlap.sighting': (p) =>
    `${sightings[p.kind]}：${
      p.tried === 0
        ? '没有运行尝试过'
        : `尝试了 ${grouped(p.tried)} 次，${p.runs === 0 ? '没有出现' : `出现 ${grouped(p.runs)} 次`}`
    }${p.kind === 'twoHolders' && p.runs === 0 ? '；这需要两个领导者同时服务的时间超过会话超时' : ''}`,

  'overlap.ofRun': () => '重叠',
  'overlap.span': (p) =>
    `从 ${at(p.fromUs)} 起 ${at(p.lastedUs)}：服务器 ${list(p.servers, 'zh-CN')} ${states[p.kind]}`,
  'overlap.tickTime': (p) => ticks(p.tickTime),
  'overlap.narrated': () => '这次运行中最长的一次重叠前后：',
  'overlap.narratedVariation': () => '在最先并存的两个领导者两侧加入客户端，重新运行：',
  'overlap.clients': () => '客户端',
  'overlap.nothingSeen': (p) =>
    p.tried.length === 0
      ? '未作尝试：新领导者确立期间，没有请求发往旧领导者。'
      : `尝试过但没有出现：${p.tried.map((kind) => sightings[kind]).join('；')}。`,
  'overlap.seen': (p) => `${sightings[p.kind]}：${p.text}`,
  'overlap.twoHolders': (p) =>
    `客户端 ${p.second.client} 在 ${at(p.second.atUs)} 从服务器 ${p.second.server} 得到 ${p.path}。客户端 ${p.first.client} 从 ${at(p.first.atUs)} 起持有它，且仍连接着服务器 ${p.first.server}。`,
  'overlap.unanswered': (p) =>
    `客户端 ${p.asked.client} 在 ${at(p.asked.atUs)} 向服务器 ${p.asked.server} 发出对 ${p.path} 的写入，在 ${at(p.lostUs)} 失去连接。`,
  'overlap.view': () => '在 “zablab view” 运行期间，可在页面中打开：',
  'overlap.saved': () => '已保存为故事：',
  'overlap.toSave': () => '加上 --out 目录，可把它保存为故事。',
};
