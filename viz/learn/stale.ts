/** Against the belief that each read gives the newest data. */
import type { Lesson } from './lesson.ts';

export const staleLesson: Lesson = {
  name: 'stale',
  story: 'stale-read',
  title: { en: 'An old value, and sync', 'zh-CN': '旧值与 sync' },
  minutes: 3,
  steps: [
    {
      at: { line: 'delayed' },
      says: {
        en: '/config is "old". Server 1 has become slow: what the leader sends reaches it half a second later.',
        'zh-CN': '/config 是 “old”。服务器 1 变慢了：领导者发来的消息要晚半秒才到。',
      },
      next: {
        asks: {
          en: 'alice writes "new" through 2, and it is confirmed. Then bob reads through 1. What does he get?',
          'zh-CN': 'alice 通过 2 写入 “new”，并得到确认。然后 bob 通过 1 读取。他得到什么？',
        },
        choices: [
          { en: 'old', 'zh-CN': 'old' },
          { en: 'new', 'zh-CN': 'new' },
        ],
        right: 0,
      },
      seen: ['get /config: "old"', 'Messages from 3 to 1 take 500ms'],
    },
    {
      at: { line: 'requestAnswered', by: 5 },
      says: {
        en: '"old". A server answers reads from its own data and asks no other server. That is fast, but the data may be stale.',
        'zh-CN': '“old”。服务器用自己的数据应答读取，不询问别的服务器。这样很快，但有时稍旧。',
      },
      next: {
        asks: { en: 'How can bob be sure to read "new"?', 'zh-CN': 'bob 怎样才能确保读到 “new”？' },
        choices: [
          { en: 'read twice', 'zh-CN': '读两次' },
          { en: 'call sync, then read', 'zh-CN': '先 sync，再读' },
        ],
        right: 1,
      },
      seen: ['set /config = "new": version 1', 'Server 1 answers bob: get /config: "old"'],
    },
    {
      at: 'end',
      says: {
        en: 'sync waits until the server has all that the leader had saved. The next read is at least as new as that.',
        'zh-CN': 'sync 会等到这台服务器拥有领导者已保存的一切。之后的读取至少和那时一样新。',
      },
      seen: ['catch up with the leader (sync)', 'get /config: "new"'],
    },
  ],
};
