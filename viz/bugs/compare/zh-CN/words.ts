/** Words of two runs side by side: Chinese. */
import type { compareInEnglish } from '../words.ts';

export const compareInChinese: typeof compareInEnglish = {
  title: '对比',
  with: '左边的运行',
  asWritten: '原样',
  branch: (p) => `分支 ${p.name}`,
  seed: (p) => `种子 ${p.seed}`,
  release: (p) => `ZooKeeper ${p.release}`,
  otherSeeds: '另一个种子',
  otherReleases: '另一个版本',
  shown: (p) => (p.changes.length === 0 ? '当前运行' : `有你的改动：${p.changes.join('、')}`),
  same: '两次运行完全相同。',
  divergence: (p) =>
    p.time === null
      ? '两者从一开始就不同。'
      : `${p.time} 之前两者相同。${p.what === null ? '' : `然后：${p.what}。`}`,
  goThere: '看它们在哪里分开',
  onlyHere: '只在这里：',
  nothingElse: '没有另一次运行所没有的事',
};
