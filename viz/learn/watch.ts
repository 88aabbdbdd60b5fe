/** Against the belief that a watch is a stream of all changes. */
import type { Lesson } from './lesson.ts';

export const watchLesson: Lesson = {
  name: 'watch',
  story: 'watch-misses',
  title: { en: 'What a watch can miss', 'zh-CN': '监视可能错过什么' },
  minutes: 3,
  steps: [
    {
      at: { line: 'sessionDisconnected' },
      says: {
        en: 'bob watches /config through 1. 1 crashes, and bob looks for another server. Meanwhile alice deletes /config and creates it again.',
        'zh-CN':
          'bob 通过 1 监视 /config。1 崩溃，bob 去找另一台服务器。在此期间，alice 删除 /config，又重新创建。',
      },
      next: {
        asks: { en: 'How many events will bob get?', 'zh-CN': 'bob 会收到几个事件？' },
        choices: [
          { en: 'none', 'zh-CN': '没有' },
          { en: 'one', 'zh-CN': '一个' },
          { en: 'two', 'zh-CN': '两个' },
        ],
        right: 1,
      },
      seen: ['get /config and watch it', 'bob loses its connection to server 1'],
    },
    {
      at: { line: 'watchFired' },
      says: {
        en: 'One: "/config has new data". A watch says that something is different from what you last read, not everything that happened. So read again after each event.',
        'zh-CN':
          '一个：“/config 有新数据”。监视说明的是与你上次读到的有所不同，而不是发生过的一切。所以每次收到事件后都要重新读取。',
      },
      seen: ['delete /config', "bob's watch fires: /config has new data"],
    },
  ],
};
