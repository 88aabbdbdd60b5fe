/** What a server gets that was away for a short time. */
import type { Lesson } from './lesson.ts';

export const diffLesson: Lesson = {
  name: 'diff',
  story: 'resync-diff',
  title: { en: 'Back after a crash: DIFF', 'zh-CN': '崩溃后归来：DIFF' },
  minutes: 2,
  steps: [
    {
      at: { line: 'killed', by: 1 },
      says: {
        en: '1 crashes. 2 and 3 are a quorum and continue: a client writes three more times.',
        'zh-CN': '1 崩溃。2 和 3 是法定人数，继续工作：客户端又写入三次。',
      },
      next: {
        asks: {
          en: '1 starts again. What will the leader send it?',
          'zh-CN': '1 重新启动。领导者会给它发什么？',
        },
        choices: [
          { en: 'all data', 'zh-CN': '全部数据' },
          { en: 'the three writes', 'zh-CN': '那三次写入' },
          { en: 'nothing', 'zh-CN': '什么也不发' },
        ],
        right: 1,
      },
      seen: ['/before = 1 written', '1 is killed'],
    },
    {
      at: { line: 'learnerActive', by: 1 },
      says: {
        en: 'The three writes. 1 reports its last zxid, and the leader sends what comes after it. ZooKeeper calls this a DIFF.',
        'zh-CN': '那三次写入。1 说明自己最后的 zxid，领导者发送其后的内容。ZooKeeper 称之为 DIFF。',
      },
      seen: ['3 sends 1 a DIFF of 3 transactions', '1 is up to date with 3'],
    },
  ],
};
