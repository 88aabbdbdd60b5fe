/** Against the belief that a lock protects what is outside ZooKeeper. */
import type { Lesson } from './lesson.ts';

export const lockLesson: Lesson = {
  name: 'lock',
  story: 'paused-client',
  title: { en: 'Two clients with one lock', 'zh-CN': '一把锁，两个客户端' },
  minutes: 4,
  steps: [
    {
      at: { line: 'paused', by: 4 },
      says: {
        en: 'alice has a lock: an ephemeral znode. Now her program stops for 10 s, as in a long garbage collection. Her session ends after 4 s of silence.',
        'zh-CN':
          'alice 持有一把锁：一个临时节点。现在她的程序停顿 10 秒，就像一次漫长的垃圾回收。沉默 4 秒后，她的会话就会结束。',
      },
      next: {
        asks: {
          en: 'Will she still have the lock when she resumes?',
          'zh-CN': '她继续运行时还持有这把锁吗？',
        },
        choices: [
          { en: 'Yes', 'zh-CN': '是' },
          { en: 'No', 'zh-CN': '否' },
        ],
        right: 1,
      },
      seen: ['create /lock (ephemeral)', 'alice is paused'],
    },
    {
      at: { line: 'resumed', by: 4 },
      says: {
        en: 'No. The session ended, the lock was deleted, and bob has it now. But alice does not know that yet.',
        'zh-CN': '否。会话已结束，锁被删除，现在 bob 持有它。但 alice 还不知道。',
      },
      next: {
        asks: {
          en: 'She writes to a database now. Who can stop her?',
          'zh-CN': '她现在向数据库写入。谁能阻止她？',
        },
        choices: [
          { en: 'ZooKeeper', 'zh-CN': 'ZooKeeper' },
          { en: 'only the database', 'zh-CN': '只有数据库' },
        ],
        right: 1,
      },
      seen: ["alice's session has expired", 'Server 2 answers bob: create /lock'],
    },
    {
      at: 'end',
      says: {
        en: 'ZooKeeper informs her when she connects again: too late. So send the czxid of the lock with each write, and let the database refuse a smaller one than it has seen.',
        'zh-CN':
          'ZooKeeper 要等她重新连接时才告诉她：太晚了。所以每次写入都附上锁的 czxid，并让数据库拒绝比见过的更小的值。',
      },
      seen: ['Server 2 answers alice: its session has expired'],
    },
  ],
};
