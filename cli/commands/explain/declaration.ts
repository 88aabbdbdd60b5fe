import type { Declaration } from '../arguments/declaration.ts';
import { json, storyOptions, strict } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../files/fileKinds.ts';

export const explainCommand = {
  name: 'explain',
  group: 'find',
  title: ['print the shortest chain of causes from a fault to a failure', '从故障到性质被破坏的最短因果链'],
  argument: {
    usage: ['<capsule or story>', '<胶囊或故事>'],
    max: 1,
    takes: STORY_KINDS,
    missing: { id: 'wrong.fileForgotten', params: { command: 'explain' } },
  },
  options: { ...storyOptions, strict, json },
  examples: [
    ['zablab explain ack-outlives-log', 'a built-in story with a failure', '自带的、会破坏性质的故事'],
    ['zablab explain failure.zsim', 'a capsule written by "fuzz"', '由 “fuzz” 写出的胶囊'],
    ['zablab explain my-story.yaml', 'your own story', '您自己的故事'],
  ],
  notes: [
    {
      heading: ['How to read it', '如何阅读'],
      rows: [
        [
          ['a chain', '因果链'],
          'each line caused the next, or prevented something expected',
          '每一行导致下一行，或使本应发生的没有发生',
        ],
        [
          ['a transaction', '旁边'],
          'if the failure is about one, its lines are included',
          '若与某个事务有关，则是该事务的经过',
        ],
        [
          ['the last line', '最后一行'],
          'the violated property, and the values that violate it',
          '性质的内容，以及表明它被破坏的数值',
        ],
      ],
    },
  ],
  exitCodes: [
    [
      '0, 1, 3',
      'with --strict: the run has passed, has failed, or has no verdict',
      '使用 --strict 时：该运行通过、失败或没有结论',
    ],
    ['0', 'the failure is explained', '已经解释'],
    ['2', 'invalid input, or the run has no failure', '文件有误，或其中没有性质被破坏'],
  ],
} as const satisfies Declaration;
