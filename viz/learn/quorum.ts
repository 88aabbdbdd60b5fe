/** What a quorum is, and what it is for. The first lesson: it needs no other. */
import type { Lesson } from './lesson.ts';

export const quorumLesson: Lesson = {
  name: 'quorum',
  story: 'why-a-quorum',
  title: { en: 'What a quorum is for', 'zh-CN': '法定人数有什么用' },
  minutes: 10,
  steps: [
    {
      at: { line: 'voteChanged', by: 1 },
      says: {
        en: 'A leader needs a quorum, the votes of three of these five servers, and so far only 1 and 2 are running.',
        'zh-CN': '领导者需要法定人数（quorum），即这五台服务器中三台的选票，而现在只有 1 和 2 在运行。',
      },
      next: {
        asks: {
          en: 'The others start one after another. Who will lead?',
          'zh-CN': '其余的将依次启动。谁会成为领导者？',
        },
        choices: [1, 2, 3, 4, 5],
        right: 2,
      },
      seen: ['1 now votes for 2'],
    },
    {
      at: { line: 'learnerActive', by: 5 },
      says: {
        en: '3 leads because it has the largest number of the first three servers, which decided before 4 and 5 started.',
        'zh-CN': '3 成为领导者，因为最先启动的三台在 4 和 5 启动之前就做出了决定，而 3 是其中编号最大的。',
      },
      next: {
        asks: {
          en: 'Now server 3 crashes. Who will lead next?',
          'zh-CN': '现在服务器 3 崩溃。接下来谁会领导？',
        },
        choices: [1, 2, 4, 5, { en: 'no server', 'zh-CN': '没有' }],
        right: 3,
      },
      seen: ['3 leads epoch 1', '1, 2 and 3 (3 of 5, a quorum)', '5 follows 3 at once'],
    },
    {
      at: { line: 'leaderActive', by: 5 },
      says: {
        en: 'The four servers that are left are still a quorum, and again the largest number wins.',
        'zh-CN': '剩下的四台服务器仍然达到法定人数，又是编号最大的获胜。',
      },
      next: { press: { en: 'Start 3 again, then split the network', 'zh-CN': '重新启动 3，然后让网络分区' } },
      seen: ['3 is killed', '5 leads epoch 2'],
    },
    {
      at: { line: 'partitioned' },
      says: {
        en: '3 is back, and now the network splits so that the leader, 5, reaches only 1.',
        'zh-CN': '3 回来了，现在网络发生分区，领导者 5 只能到达 1。',
      },
      next: {
        asks: {
          en: 'A client asks 5 to save "red". Will 5 confirm it?',
          'zh-CN': '一个客户端请 5 保存 “red”。5 会确认吗？',
        },
        choices: [
          { en: 'Yes', 'zh-CN': '会' },
          { en: 'No', 'zh-CN': '不会' },
        ],
        right: 1,
      },
      seen: ['3 is up to date with 5', 'partitioned: 1 and 5 | 2, 3 and 4'],
    },
    {
      at: { line: 'leaderActive', by: 4 },
      says: {
        en: 'Two of five servers are too few to confirm "red", so 5 stops leading, and the other three elect 4.',
        'zh-CN': '五台中的两台不足以确认 “red”，所以 5 不再担任领导者，另外三台选出了 4。',
      },
      next: { press: { en: 'Ask 4 to save "blue"', 'zh-CN': '请 4 保存 “blue”' } },
      seen: ['to set /colour = red', '5 steps down', '4 leads epoch 3'],
    },
    {
      at: { line: 'clientAnswered' },
      says: {
        en: '4 confirms "blue" once three of five servers have saved it, just before the old leader returns with its "red".',
        'zh-CN': '五台中的三台保存了 “blue”，4 便确认了它，紧接着旧领导者将带着它的 “red” 回来。',
      },
      next: {
        asks: { en: 'Which colour will all five have?', 'zh-CN': '最后五台服务器上是哪种颜色？' },
        choices: [
          { en: 'red', 'zh-CN': 'red' },
          { en: 'blue', 'zh-CN': 'blue' },
        ],
        right: 1,
      },
      seen: ['2, 3 and 4 (3 of 5, a quorum) have it on disk', '/colour = blue written'],
    },
    {
      at: 'end',
      says: {
        en: 'All have "blue": 5 gives up "red", which was never confirmed. Any three of five servers include one that has "blue", so no later leader can miss it. That is what a quorum is for.',
        'zh-CN':
          '最后都是 “blue”：5 放弃了从未得到确认的 “red”。五台中的任意三台里，总有一台保存着 “blue”，所以以后的领导者都不会漏掉它。这就是法定人数的用处。',
      },
      seen: ['5 replaces its database', '5 is up to date with 4'],
    },
  ],
};
