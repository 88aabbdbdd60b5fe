/** What happens before a client gets its answer. */
import type { Lesson } from './lesson.ts';

export const writeLesson: Lesson = {
  name: 'write',
  story: 'one-write',
  title: { en: 'One write', 'zh-CN': '一次写入' },
  minutes: 4,
  steps: [
    {
      at: { line: 'clientAsks' },
      says: {
        en: '3 leads, and a client is connected to 1. It asks 1 to save /x = 1.',
        'zh-CN': '3 在领导，客户端连接到 1。它请 1 保存 /x = 1。',
      },
      next: {
        asks: { en: 'Which server decides about this write?', 'zh-CN': '由哪台服务器决定这次写入？' },
        choices: [1, 2, 3],
        right: 2,
      },
      seen: ['3 leads epoch 1', 'Client 1 asks server 1 to set /x = 1'],
    },
    {
      at: { line: 'proposed', by: 3 },
      says: {
        en: 'Every write goes to the leader. It gives the write a number, the zxid, and proposes it to all.',
        'zh-CN': '每次写入都交给领导者。它给写入一个编号（zxid），并向所有服务器提出。',
      },
      next: {
        asks: {
          en: 'How many of the three must save it before it is valid?',
          'zh-CN': '三台中要有几台保存了它，它才生效？',
        },
        choices: [1, 2, 3],
        right: 1,
      },
      seen: ['3 proposes 1.2: /x = 1'],
    },
    {
      at: { line: 'committed', by: 3 },
      says: {
        en: 'Two of three are a quorum, and the leader itself is one of them. A slow third server delays no client.',
        'zh-CN': '三台中的两台就是法定人数，领导者自己也算一台。第三台再慢，也不会耽误客户端。',
      },
      next: { press: { en: 'Let the client have its answer', 'zh-CN': '让客户端得到应答' } },
      seen: ['3 commits 1.2', '(2 of 3, a quorum) have it on disk'],
    },
    {
      at: { line: 'clientAnswered' },
      says: {
        en: '1 answers when it has heard from the leader that the write is valid. From now on no crash of a single server can undo it.',
        'zh-CN': '1 从领导者那里得知写入生效后，才应答客户端。从现在起，任何一台服务器崩溃都不能撤销它。',
      },
      seen: ['Server 1 answers client 1'],
    },
  ],
};
