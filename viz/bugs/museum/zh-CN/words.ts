/** Words about recorded failures and their bugs: Chinese. */
import type { museumInEnglish } from '../words.ts';

export const museumInChinese: typeof museumInEnglish = {
  title: '亲眼看看这些缺陷',
  intro: 'ZooKeeper 的真实缺陷，以及被去掉的规则。每一个都会破坏运行；“对比”会在旁边显示修复后的同一次运行。',
  beside: '对比',
  besideOf: (p) => `对比：${p.variant}，有缺陷与已修复`,
  switchedOn: '已开启：',
  switchOff: '关闭它，重新运行',
};
