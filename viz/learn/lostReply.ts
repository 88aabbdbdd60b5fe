/** Against the belief that a request can be repeated when its reply is lost. */
import type { Lesson } from './lesson.ts';

export const lostReplyLesson: Lesson = {
  name: 'lost-reply',
  story: 'lost-create',
  title: { en: 'Ask again, and wait for yourself', 'zh-CN': '再问一次，等的是自己' },
  minutes: 2,
  steps: [
    {
      at: { line: 'requestLost' },
      says: {
        en: 'alice joins the line for a lock: a znode with a number. Her server crashes before it replies.',
        'zh-CN': 'alice 排队等锁：创建一个带编号的 znode。她的服务器在回复之前崩溃。',
      },
      next: {
        asks: {
          en: 'She asks again. How many places will she have?',
          'zh-CN': '她再次请求。她会占几个位置？',
        },
        choices: [
          { en: 'one', 'zh-CN': '一个' },
          { en: 'two', 'zh-CN': '两个' },
        ],
        right: 1,
      },
      seen: ['1 is killed', 'alice gets no answer from server 1'],
    },
    {
      at: 'end',
      says: {
        en: 'Two: the first request succeeded. She waits behind herself until her session ends. With an id of her own in the name, she would have found her first place.',
        'zh-CN':
          '两个：第一次请求已经完成。她排在自己后面，直到会话结束。名称中若有她自己的标识，她就能找到第一个位置。',
      },
      seen: ['/lock/place-0000000001'],
    },
  ],
};
