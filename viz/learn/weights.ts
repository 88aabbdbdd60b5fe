/** That votes are counted by weight, not by server. */
import type { Lesson } from './lesson.ts';

export const weightsLesson: Lesson = {
  name: 'weights',
  story: 'weights',
  title: { en: 'Votes that weigh nothing', 'zh-CN': '没有分量的选票' },
  minutes: 3,
  steps: [
    {
      at: { line: 'voteChanged', by: 2 },
      says: {
        en: 'Five servers start. The votes of 4 and 5, in a far data centre, weigh nothing; those of 1, 2 and 3 weigh one each.',
        'zh-CN': '五台服务器启动。4 和 5 在远处的机房，它们的选票没有分量；1、2、3 的各算一票。',
      },
      next: { asks: { en: 'Who will lead?', 'zh-CN': '谁会领导？' }, choices: [1, 2, 3, 4, 5], right: 2 },
      seen: ['2 now votes for 3'],
    },
    {
      at: { line: 'clientAnswered' },
      says: {
        en: '3: a server without weight cannot lead. 4 and 5 follow, answer reads, and cost no time: two of 1, 2 and 3 are a quorum.',
        'zh-CN':
          '3：没有分量的服务器不能领导。4 和 5 跟随并应答读取，而且不耗费时间：1、2、3 中的两台就是法定人数。',
      },
      next: {
        asks: {
          en: '1 and 2 crash. 3, 4 and 5 are three of five. Can they save a write?',
          'zh-CN': '1 和 2 崩溃。3、4、5 是五台中的三台。它们能保存写入吗？',
        },
        choices: [
          { en: 'Yes', 'zh-CN': '能' },
          { en: 'No', 'zh-CN': '不能' },
        ],
        right: 1,
      },
      seen: ['3 leads epoch 1', '/x = 1 written'],
    },
    {
      at: { line: 'steppedDown', by: 3 },
      says: {
        en: 'No: together they have one vote of three. Weights keep decisions in one place, and that place must not fail.',
        'zh-CN': '不能：它们加起来只有三票中的一票。权重让决定留在一处，而那一处不能出故障。',
      },
      seen: ['1 is killed', '2 is killed', '3 steps down as leader of epoch 1'],
    },
  ],
};
