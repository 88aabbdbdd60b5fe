/** Who ends a session, and when. */
import type { Lesson } from './lesson.ts';

export const expiryLesson: Lesson = {
  name: 'expiry',
  story: 'dead-client',
  title: { en: 'The lock of a dead client', 'zh-CN': '死去的客户端留下的锁' },
  minutes: 3,
  steps: [
    {
      at: { line: 'killed' },
      says: {
        en: 'alice holds a lock and dies. bob waits for the lock: he watches the znode. Her session has a timeout of 4 s.',
        'zh-CN': 'alice 持有锁时死亡。bob 在等这把锁：他监视着这个 znode。她的会话超时为 4 秒。',
      },
      next: {
        asks: { en: 'Who removes the lock?', 'zh-CN': '由谁删除这把锁？' },
        choices: [
          { en: 'bob', 'zh-CN': 'bob' },
          { en: 'the leader', 'zh-CN': '领导者' },
          { en: 'no one', 'zh-CN': '没有谁' },
        ],
        right: 1,
      },
      seen: ['create /lock (ephemeral)', 'alice is killed'],
    },
    {
      at: { line: 'watchFired' },
      says: {
        en: 'The leader has heard nothing from alice for longer than the timeout, so it ends her session. That deletes the lock, and the watch informs bob.',
        'zh-CN': '领导者收不到 alice 消息的时间超过了会话超时，便结束她的会话。锁随之删除，监视通知了 bob。',
      },
      seen: ["alice's session has expired", "bob's watch fires: /lock was deleted"],
    },
  ],
};
