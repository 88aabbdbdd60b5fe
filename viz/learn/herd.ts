/** Against the belief that all who wait for something should watch it. */
import type { Lesson } from './lesson.ts';

export const herdLesson: Lesson = {
  name: 'herd',
  story: 'herd',
  title: { en: 'The herd', 'zh-CN': '惊群' },
  minutes: 2,
  steps: [
    {
      at: { line: 'requestAnswered', by: 8 },
      says: {
        en: 'alice has a lock. bob, carol, dave and erin wait for it: each watches its znode.',
        'zh-CN': 'alice 持有一把锁。bob、carol、dave 和 erin 在等它：各自监视着它的 znode。',
      },
      next: {
        asks: {
          en: 'alice releases it. How many wake up for nothing?',
          'zh-CN': 'alice 释放它。多少个白白醒来？',
        },
        choices: [
          { en: 'none', 'zh-CN': '没有' },
          { en: 'one', 'zh-CN': '一个' },
          { en: 'three', 'zh-CN': '三个' },
        ],
        right: 2,
      },
      seen: ['answers erin: ask whether /lock exists and watch it'],
    },
    {
      at: 'end',
      says: {
        en: 'All four wake up, and three wait again. Then they stand in line: each watches only the one before it, and a release wakes one.',
        'zh-CN': '四个都醒来，三个又要继续等。随后它们排成队：各自只监视前面的一个，每次释放只唤醒一个。',
      },
      seen: ['NODEEXISTS', "bob's watch fires: /line/1 was deleted"],
    },
  ],
};
