/** Against the belief that an even number of servers is safer. */
import type { Lesson } from './lesson.ts';

export const fourLesson: Lesson = {
  name: 'four',
  story: 'four-servers',
  title: { en: 'Four servers are not safer than three', 'zh-CN': '四台并不比三台安全' },
  minutes: 3,
  steps: [
    {
      at: { line: 'leaderActive', by: 4 },
      says: {
        en: 'Three servers survive the loss of one. Here are four, and more than half of four is three.',
        'zh-CN': '三台服务器能承受一台故障。这里有四台，而四台的过半数是三台。',
      },
      next: {
        asks: { en: 'How many of the four may fail?', 'zh-CN': '四台中可以坏几台？' },
        choices: [1, 2, 3],
        right: 0,
      },
      seen: ['4 leads epoch 1', '(3 of 4, a quorum)'],
    },
    {
      at: { line: 'leaderActive', by: 3 },
      says: {
        en: 'One has failed, and three are still a quorum: they elect a leader and continue.',
        'zh-CN': '坏了一台，剩下的三台仍是法定人数：它们选出领导者，继续工作。',
      },
      next: { press: { en: 'Crash a second server', 'zh-CN': '再让一台崩溃' } },
      seen: ['4 is killed', '3 leads epoch 2'],
    },
    {
      at: { line: 'started', by: 4 },
      says: {
        en: 'Two of four are not a quorum, so no server has led since. A fourth server enlarges the quorum but tolerates no extra failure: use three, five or seven.',
        'zh-CN':
          '四台中的两台不是法定人数，所以一直没有领导者。第四台多要一票，却不能多承受一次故障：请用三台、五台或七台。',
      },
      seen: ['3 is killed', 'has lost its leader'],
    },
  ],
};
