/** Words about exercises: Chinese. */
import type { exercisesInEnglish } from '../words.ts';

export const exercisesInChinese: typeof exercisesInEnglish = {
  title: '练习',
  intro: '网页会自动评判你的解答，链接就是作业。',
  marks: {
    unchanged: () => '选择一台服务器来注入故障，或在 “如果……？” 中改变启动时刻。',
    tooMany: ({ changes, changesMax }) => `已有 ${changes} 处改动，最多允许 ${changesMax} 处。请撤销一些。`,
    notYet: ({ changes, changesMax }) => `尚未解决，已用 ${changesMax} 处改动中的 ${changes} 处。`,
    solved: ({ changes, changesMax }) => `已解决，用了 ${changesMax} 处改动中的 ${changes} 处。`,
  },
  handIn: '要上交的链接',
};
