/** A bug in words: Chinese. */
import { LAST_CHECKED } from '../../../model/bugs/affected.ts';
import type { bugsInEnglish } from '../bugs.ts';
import type { Translation } from '../catalogue.ts';
import { list } from '../format.ts';

export const bugsInChinese: Translation<typeof bugsInEnglish> = {
  fixed: (releases) => `已在 ${list(releases, 'zh-CN')} 中修复`,
  neverReleased: (release) => `在 ${release} 发布之前已修复`,
  unfixedFrom: (p) => `已在 ${list(p.fixed, 'zh-CN')} 中修复，但 ${p.from} 及以后的版本没有这个修复`,
  open: () => `截至 ${LAST_CHECKED} 未修复`,
  partlyFixed: (releases) =>
    `截至 ${LAST_CHECKED} 未修复，只有一种情形在 ${list(releases, 'zh-CN')} 中得到修复`,
  reported: () => 'Apache 已知',
  unreported: (some) =>
    `${some.length === 0 ? '' : `${list(some, 'zh-CN')} `}由 zablab 发现（未见 Apache 工单）`,
  invented: () => '虚构的缺陷，不是 ZooKeeper 的',
  changed: (releases) => `已在 ${list(releases, 'zh-CN')} 中改变`,
  introduced: (p) => `${p.text}；始于 ${list(p.releases, 'zh-CN')}`,
  sparedLine: (p) => `${p.text}（${p.line} 得到了修复，但从未有过这个缺陷）`,
  rule: (name) => `docs/reference/releases.md 中的规则 ${name}`,
  aside: (p) => `${p.name}（${p.notes.join('，')}）`,
  switchedOn: () => '已注入',
  named: (p) => `${p.name}，${p.fix}`,
  mistake: (p) => `${p.bug}。该缺陷的一般描述：${p.sentence}`,
};
