/** Against the belief that observers make an ensemble survive more failures. */
import type { Lesson } from './lesson.ts';

export const observersLesson: Lesson = {
  name: 'observers',
  story: 'observers',
  title: { en: 'Observers have no vote', 'zh-CN': '观察者没有投票权' },
  minutes: 3,
  steps: [
    {
      at: { line: 'clientAnswered' },
      says: {
        en: 'Five servers have the data, but 4 and 5 are observers: they answer reads and have no vote.',
        'zh-CN': '五台服务器都有数据，但 4 和 5 是观察者：它们应答读请求，没有投票权。',
      },
      next: {
        asks: {
          en: 'Now 1 and 3 crash. Can the other three still save a write?',
          'zh-CN': '现在 1 和 3 崩溃。其余三台还能保存写入吗？',
        },
        choices: [
          { en: 'Yes', 'zh-CN': '能' },
          { en: 'No', 'zh-CN': '不能' },
        ],
        right: 1,
      },
      seen: ['5 starts as an observer', 'Server 4 answers client 1'],
    },
    {
      at: 'end',
      says: {
        en: 'Only 1, 2 and 3 vote, and 2 alone is not a quorum: it has to stop leading. Observers make reads cheaper, not the ensemble safer.',
        'zh-CN':
          '只有 1、2、3 能投票，2 自己不是法定人数，只好停止领导。观察者让读取更便宜，却不能让集群更安全。',
      },
      seen: ['1 is killed', '2 steps down as leader'],
    },
  ],
};
