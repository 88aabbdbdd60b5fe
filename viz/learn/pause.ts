/** A leader that does not know that it is one no longer. */
import type { Lesson } from './lesson.ts';

export const pauseLesson: Lesson = {
  name: 'pause',
  story: 'paused-leader',
  title: { en: 'The leader falls asleep', 'zh-CN': '领导者睡着了' },
  minutes: 4,
  steps: [
    {
      at: { line: 'paused', by: 3 },
      says: {
        en: 'The leader, 3, stops for five seconds, as in a long garbage collection. The others cannot know whether it is dead or slow.',
        'zh-CN': '领导者 3 停顿五秒，就像一次漫长的垃圾回收。其他服务器无法知道它是死了，还是只是慢。',
      },
      next: {
        asks: { en: 'What will 1 and 2 do?', 'zh-CN': '1 和 2 会怎么做？' },
        choices: [
          { en: 'wait for 3', 'zh-CN': '等待 3' },
          { en: 'elect another leader', 'zh-CN': '另选领导者' },
        ],
        right: 1,
      },
      seen: ['3 is paused'],
    },
    {
      at: { line: 'resumed', by: 3 },
      says: {
        en: 'They heard nothing for 2.5 s and elected 2. Now 3 wakes up and still believes that it leads.',
        'zh-CN': '它们 2.5 秒没有收到任何消息，便选出了 2。现在 3 醒来，仍以为自己在领导。',
      },
      next: {
        asks: { en: 'Can 3 do any harm?', 'zh-CN': '3 会造成损害吗？' },
        choices: [
          { en: 'Yes', 'zh-CN': '会' },
          { en: 'No', 'zh-CN': '不会' },
        ],
        right: 1,
      },
      seen: ['2 leads epoch 2', '3 resumes'],
    },
    {
      at: { line: 'learnerActive', by: 3 },
      says: {
        en: '3 no longer has a quorum, so it can save no write. It finds that out, and follows 2.',
        'zh-CN': '已经没有法定人数跟随 3，所以它保存不了任何写入。它发现这一点后，便跟随 2。',
      },
      seen: ['3 steps down as leader of epoch 1', '3 follows 2'],
    },
  ],
};
