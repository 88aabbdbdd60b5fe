/** Words about branches of a run: Chinese. */
import type { branchesInEnglish } from '../branches.ts';

export const branchesInChinese: typeof branchesInEnglish = {
  title: '分支',
  main: '主线',
  branch: '分支',
  shownBranch: '当前分支',
  rename: '改名',
  newName: '这个分支的名字',
  remove: '删除分支',
  undoKey: '撤销（Z）',
  redoKey: '重做（Shift Z）',
  changes: ({ count }) => `${count} 处改动`,
  noChanges: '没有注入故障：这次运行与故事所写的一致。',
  goThere: ({ what }) => `跳到那里：${what}`,
  removeChange: ({ what }) => `去掉：${what}`,
  notReached: '没有运行到那里',
  drift: ({ zablab, divergence }) => {
    const made = `这个链接是用 zablab ${zablab} 生成的。`;
    if (divergence === null) return `${made}这个版本的运行过程与它不同。`;
    const { from, to } = divergence;
    if (to === null) return `${made}这个版本的运行从第 ${from} 个事件之后的某处起与它不同。`;
    return `${made}这个版本的运行从第 ${from} 到第 ${to} 个事件之间起与它不同。`;
  },
  keepLooking: '保留原链接',
  forget: '改为指向这次运行',
  ofBranch: ({ name, done }) => (done === 0 ? name : `${name}（${done}）`),
  changed: ({ shown, more }) => `已改动：${shown.join('；')}${more === 0 ? '' : `；另有 ${more} 处`}。`,
  withoutBugs: '没有注入缺陷',
  resetChanges: '重置',
};
