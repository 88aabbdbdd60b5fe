/** What becomes of a write that too few servers have. */
import type { Lesson } from './lesson.ts';

export const truncLesson: Lesson = {
  name: 'trunc',
  story: 'resync-trunc',
  title: { en: 'A write that is taken back: TRUNC', 'zh-CN': '被收回的写入：TRUNC' },
  minutes: 3,
  steps: [
    {
      at: { line: 'poweredOff', by: 5 },
      says: {
        en: 'The leader, 5, and server 1 have saved a second write. That is two of five: too few, so the client has no answer. Now both lose power.',
        'zh-CN':
          '领导者 5 和服务器 1 保存了第二次写入。五台中的两台太少，所以客户端没有得到应答。现在两台都断电了。',
      },
      next: {
        asks: {
          en: 'The other three elect 4. Then 1 starts again, with the write on its disk. What becomes of it?',
          'zh-CN': '其余三台选出 4。然后 1 重新启动，磁盘上还有那次写入。它会怎样？',
        },
        choices: [
          { en: 'all servers get it', 'zh-CN': '所有服务器都得到它' },
          { en: '1 deletes it', 'zh-CN': '1 把它删掉' },
        ],
        right: 1,
      },
      seen: ['5 proposes 1.3: /second = 2', '1 loses power', '5 loses power'],
    },
    {
      at: { line: 'learnerActive', by: 1 },
      says: {
        en: '1 deletes it (TRUNC), because 4 leads without it. No client got a confirmation for it, so no promise is broken.',
        'zh-CN': '1 把它删掉（TRUNC），因为领导者 4 没有它。没有客户端得到过确认，所以没有违背任何承诺。',
      },
      seen: ['4 leads epoch 2', '4 sends 1 a TRUNC to 1.2', '1 truncates 1.3 from its log'],
    },
  ],
};
