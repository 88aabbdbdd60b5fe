/** What was simulated: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { simulatedInEnglish } from '../simulated.ts';

export const simulatedInChinese: Translation<typeof simulatedInEnglish> = {
  fixed: (release) => `${release}（含 zablab 的修复）`,
  othersFixed: (release) => `${release}（含 zablab 的修复，所注入的缺陷除外）`,
  standIn: (p) => `${p.own}（按 ${p.modelled} 模拟）`,
  whole: (p) => `ZooKeeper ${p.releases}${p.fixes.length === 0 ? '' : `（fixes: ${p.fixes.join(', ')}）`}`,
};
