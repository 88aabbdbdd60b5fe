import type { HarmName } from '../../../../scenarios/run/harm/harm.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped } from '../../../../scenarios/text/format.ts';
import type { english } from '../knownBugTexts.ts';

const harms: Readonly<Record<HarmName, string>> = {
  'split-brain': '脑裂',
  'lost-write': '写入丢失',
  'different-data': '数据不一致',
  outage: '服务中断',
};

export const chinese: Translation<typeof english> = {
  'known.bug': () => '已知缺陷',
  'known.runs': () => '次数',
  'known.worst': () => '见到的最重危害',
  'known.command': () => '查看命令',
  'known.harm': (p) => (p.harm === null ? '暂无' : harms[p.harm]),
  'known.notPursued': () => '暂无：违反之后没有随即出现危害；以后或再加故障仍可能出现',
  'known.brief': (p) =>
    `已知缺陷${p.hasFailed ? '' : '（不算本次搜索失败）'}：${p.all.map(({ bug, runs, harm }) => `${bug}（${grouped(runs)} 次运行${harm === null ? '' : `，${harms[harm]}`}）`).join('、')}`,
  'known.passed': (p) =>
    `${grouped(p.runs)} 次运行中${p.isOfModel ? '没有新的失败' : '，本次搜索所问的内容都没有失败'}；遇到了该版本的 ${grouped(p.bugs)} 个已知缺陷。`,
  'known.nothingNew': (p) => `没有新发现：每次失败都能由已知缺陷解释（${grouped(p.runs)} 次运行）。`,
  'known.new': (p) => `新发现：${grouped(p.runs)} 次运行的失败无法由任何已知缺陷解释，见上文。`,
  'known.unknown': () => '无法确定是否有新发现，见上文。',
  'known.violated': (p) => `另有 ${grouped(p.properties)} 条被已知缺陷违反`,
};
