/** Against the belief that a bad link stops the service. */
import type { Lesson } from './lesson.ts';

export const oneWayLesson: Lesson = {
  name: 'one-way',
  story: 'one-way-link',
  title: { en: 'A link that works one way', 'zh-CN': '单向的链路' },
  minutes: 3,
  steps: [
    {
      at: { line: 'cut' },
      says: {
        en: 'What the leader, 3, sends no longer reaches 1. What 1 sends still reaches 3.',
        'zh-CN': '领导者 3 发出的消息不再到达 1。1 发出的仍能到达 3。',
      },
      next: {
        asks: {
          en: '1 will ask for a new leader. Will 3 have to stop?',
          'zh-CN': '1 会要求选新的领导者。3 会因此停下吗？',
        },
        choices: [
          { en: 'Yes', 'zh-CN': '会' },
          { en: 'No', 'zh-CN': '不会' },
        ],
        right: 1,
      },
      seen: ['Messages from 3 no longer reach 1'],
    },
    {
      at: { line: 'clientAnswered' },
      says: {
        en: 'No. 2 and 3 are a quorum, and a client writes as before. One server alone cannot unseat a leader.',
        'zh-CN': '不会。2 和 3 是法定人数，客户端照常写入。单独一台服务器不能推翻领导者。',
      },
      next: {
        asks: {
          en: '2 has informed 1 that 3 leads. Can 1 follow 3 now?',
          'zh-CN': '2 已告诉 1：3 在领导。1 现在能跟随 3 吗？',
        },
        choices: [
          { en: 'Yes', 'zh-CN': '能' },
          { en: 'No', 'zh-CN': '不能' },
        ],
        right: 1,
      },
      seen: ['1 starts an election', '/x = 1 written'],
    },
    {
      at: { line: 'learnerActive', by: 1 },
      says: {
        en: 'No: 1 must hear it from 3 itself. When the link was repaired, it followed at once.',
        'zh-CN': '不能：1 必须听到 3 自己这样说。链路修复后，它立即跟随。',
      },
      seen: ['The network heals', '1 follows 3 at once'],
    },
  ],
};
