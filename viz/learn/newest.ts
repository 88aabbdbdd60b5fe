/** Who leads after a crash. Against the belief that the largest number always wins. */
import type { Lesson } from './lesson.ts';

export const newestLesson: Lesson = {
  name: 'newest',
  story: 'recovery-by-zxid',
  title: { en: 'The largest number does not always win', 'zh-CN': '编号最大者不一定当选' },
  minutes: 3,
  steps: [
    {
      at: { line: 'started', by: 2 },
      says: {
        en: 'After a power cut, 1, 2 and 3 start again; 4 and 5 stay down. 1 has one more write than 2 and 3: its last zxid is 3.9, theirs is 3.8.',
        'zh-CN':
          '断电之后，1、2、3 重新启动，4 和 5 没有启动。1 比 2 和 3 多一次写入：它最后的 zxid 是 3.9，它们的是 3.8。',
      },
      next: {
        asks: { en: 'Who will lead?', 'zh-CN': '谁会领导？' },
        choices: [1, 2, 3],
        right: 0,
      },
      seen: ['1 starts: round 1, votes for itself (epoch 3, zxid 3.9)', '(epoch 3, zxid 3.8)'],
    },
    {
      at: { line: 'leaderActive', by: 1 },
      says: {
        en: 'The newest data wins; numbers decide only between equals. With 3 as leader, the last write would be lost, although a quorum had saved it before the power cut.',
        'zh-CN':
          '数据最新者当选，只有数据相同时才看编号。如果由 3 领导，最后一次写入就会丢失，尽管断电之前法定人数已经保存了它。',
      },
      next: { press: { en: 'What do 2 and 3 get?', 'zh-CN': '2 和 3 会得到什么？' } },
      seen: ['larger zxid 3.9 > 3.8', '1 leads epoch 4'],
    },
    {
      at: { line: 'clientAsks' },
      says: {
        en: 'The leader has sent them what they lacked. A new leader first brings its followers up to date, then it takes new writes.',
        'zh-CN': '领导者把它们缺少的内容发给了它们。新领导者先让跟随者赶上，然后才接受新的写入。',
      },
      seen: ['2 is up to date with 1', '3 is up to date with 1'],
    },
  ],
};
