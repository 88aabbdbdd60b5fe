/** Against the belief that a write without an answer has failed. */
import type { Lesson } from './lesson.ts';

export const noAnswerLesson: Lesson = {
  name: 'no-answer',
  story: 'leader-crash-after-quorum',
  title: { en: 'A write can succeed without a reply', 'zh-CN': '没有应答不等于没有完成' },
  minutes: 3,
  steps: [
    {
      at: { line: 'poweredOff' },
      says: {
        en: '3 and 1 have saved a write. Then the leader, 3, loses power before it can answer the client or inform 2.',
        'zh-CN': '3 和 1 已保存一次写入。随后领导者 3 断电，来不及应答客户端，也来不及通知 2。',
      },
      next: {
        asks: { en: 'Will the write survive?', 'zh-CN': '这次写入会保留下来吗？' },
        choices: [
          { en: 'Yes', 'zh-CN': '会' },
          { en: 'No', 'zh-CN': '不会' },
        ],
        right: 0,
      },
      seen: ['1 and 3 (2 of 3, a quorum) have it on disk', '3 loses power'],
    },
    {
      at: { line: 'learnerActive', by: 2 },
      says: {
        en: '1 has the newest data, so it leads, and 2 gets the write from it. The client got no answer, but its write succeeded: it has to read before it tries again.',
        'zh-CN':
          '1 的数据最新，所以由它领导，2 从它那里得到这次写入。客户端没有得到应答，写入却已完成：再次尝试之前，它应当先读取。',
      },
      seen: ['1 leads epoch 2', '2 is up to date with 1'],
    },
  ],
};
