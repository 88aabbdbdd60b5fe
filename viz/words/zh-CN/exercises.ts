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
  onlyHere: '这个链接只能在这台电脑上打开。要在其他电脑上打开，请保存下面的文件。',
  homework: {
    title: (p) => `作业 ${p.homework}${p.student === '' ? '' : `：${p.student}`}`,
    student: '你的姓名（与班级名单一致）',
    draw: '显示我的题目',
    rename: '更正姓名',
    task: '断电之后，五台服务器的磁盘上是这些数据。你只能回答一次，之后可以播放这次选举。',
    whoLeads: '哪台服务器会成为领导者？',
    whichRung: '它与次优的服务器之间，由哪一项决定胜负？',
    answer: '提交答案',
  },
  changes: (p) => `使用本练习的故事，最多 ${p.changesMax} 处改动：现有 ${p.changes} 处`,
};
