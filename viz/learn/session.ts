/** Against the belief that a lost connection deletes what belongs to a session. */
import type { Lesson } from './lesson.ts';

export const sessionLesson: Lesson = {
  name: 'session',
  story: 'session-moves',
  title: { en: 'A connection is not a session', 'zh-CN': '连接不是会话' },
  minutes: 3,
  steps: [
    {
      at: { line: 'killed', by: 1 },
      says: {
        en: 'alice is connected to 1 and holds a lock: /lock, an ephemeral znode, which exists as long as her session. Now 1 crashes.',
        'zh-CN': 'alice 连接到 1，并持有一把锁：临时节点 /lock，它与她的会话同在。现在 1 崩溃了。',
      },
      next: {
        asks: { en: 'What becomes of the lock?', 'zh-CN': '这把锁会怎样？' },
        choices: [
          { en: 'It is deleted at once', 'zh-CN': '立即被删除' },
          { en: 'It stays', 'zh-CN': '仍然保留' },
        ],
        right: 1,
      },
      seen: ['create /lock (ephemeral)', '1 is killed'],
    },
    {
      at: { line: 'sessionConnected' },
      says: {
        en: 'alice connects to another server and continues the same session, so the lock stays. A lost connection deletes nothing; the end of the session does.',
        'zh-CN':
          'alice 连接到另一台服务器，继续同一个会话，所以锁仍在。连接断开不会删除任何东西，会话结束才会。',
      },
      seen: ['alice loses its connection to server 1; its session continues', 'alice is connected to server'],
    },
  ],
};
