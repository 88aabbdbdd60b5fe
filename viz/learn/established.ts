/** Against the belief that a leader can work as soon as it is elected. */
import type { Lesson } from './lesson.ts';

export const establishedLesson: Lesson = {
  name: 'established',
  story: 'elected-not-established',
  title: { en: 'Elected, and not yet leading', 'zh-CN': '当选了，但还没有领导' },
  minutes: 3,
  steps: [
    {
      at: { line: 'elected', by: 3 },
      says: {
        en: '3 has the votes of a quorum: it is elected. At that moment the network cuts it off from 1 and 2.',
        'zh-CN': '3 得到了法定人数的选票：它当选了。就在这时，网络把它与 1 和 2 隔开。',
      },
      next: {
        asks: { en: 'Can 3 save a write for a client?', 'zh-CN': '3 能为客户端保存写入吗？' },
        choices: [
          { en: 'Yes', 'zh-CN': '能' },
          { en: 'No', 'zh-CN': '不能' },
        ],
        right: 1,
      },
      seen: ['3 is LEADING'],
    },
    {
      at: { line: 'steppedDown', by: 3 },
      says: {
        en: 'No. Votes are not enough: a quorum must also confirm that it has 3’s data. That never happened, so 3 gives up after 10 s.',
        'zh-CN':
          '不能。光有选票还不够：还要有法定人数确认已有 3 的数据。确认一直没来，所以 10 秒后 3 放弃了。',
      },
      next: {
        asks: { en: 'Who will lead?', 'zh-CN': '谁会领导？' },
        choices: [2, 3, { en: 'no server', 'zh-CN': '没有' }],
        right: 0,
      },
      seen: ['The network is partitioned: 3 | 1 and 2', '3 gives up leading: within 10s'],
    },
    {
      at: { line: 'leaderActive', by: 2 },
      says: {
        en: '1 and 2 are a quorum. Both have the same data now, so 2 may serve clients. A new leader first brings its followers up to date.',
        'zh-CN': '1 和 2 是法定人数。现在两者数据相同，所以 2 可以为客户端服务。新领导者先让跟随者赶上。',
      },
      seen: ['2 leads epoch 2', '1 and 2 (2 of 3, a quorum) have its history'],
    },
  ],
};
