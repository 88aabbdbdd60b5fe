/** Words about exercises: Chinese. */
import type { exercisesInEnglish } from '../exercises.ts';

export const exercisesInChinese: typeof exercisesInEnglish = {
  title: '练习',
  intro: '改动一次运行。页面会批改，并给出可以提交的链接或文件。',
  met: '已满足：',
  notMet: '未满足：',
  solved: '已完成。',
  notYet: '还没有完成。',
  handIn: '用于提交的链接',
  handInFile: '保存用于提交的文件',
  changes: (p) => `使用本练习的故事，最多 ${p.changesMax} 处改动：现有 ${p.changes} 处`,
};
