/** What the rounds of an election are for. */
import type { Lesson } from './lesson.ts';

export const roundsLesson: Lesson = {
  name: 'rounds',
  story: 'recovery-by-clock',
  title: { en: 'Rounds of votes', 'zh-CN': '投票的轮次' },
  minutes: 2,
  steps: [
    {
      at: { line: 'started', by: 1 },
      says: {
        en: 'Servers number their elections: each is a round. 2 is in round 6 when 1 starts, in round 5.',
        'zh-CN': '服务器给选举编号：每次是一轮。2 在第 6 轮时，1 在第 5 轮启动。',
      },
      next: {
        asks: { en: 'What will 1 do when it hears the vote of 2?', 'zh-CN': '1 听到 2 的选票后会怎么做？' },
        choices: [
          { en: 'count it with its own', 'zh-CN': '和自己的一起计票' },
          { en: 'join round 6 and count again', 'zh-CN': '加入第 6 轮，重新计票' },
        ],
        right: 1,
      },
      seen: ['2 starts: round 6', '1 starts: round 5'],
    },
    {
      at: { line: 'leaderActive', by: 3 },
      says: {
        en: 'It joins the later round and forgets what it has counted: votes of an earlier round may be out of date. Rounds number elections; epochs number leaders.',
        'zh-CN':
          '它加入较晚的一轮，忘掉已计的票：较早一轮的选票可能已经过时。轮次给选举编号，纪元（epoch）给领导者编号。',
      },
      seen: ['it leaves round 5 and restarts its vote count', '3 leads epoch 4'],
    },
  ],
};
