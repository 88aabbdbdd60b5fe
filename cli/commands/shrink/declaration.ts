import { type Declaration, valued } from '../arguments/declaration.ts';
import { json, storyOptions, strict } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../files/fileKinds.ts';

export const shrinkCommand = {
  name: 'shrink',
  group: 'find',
  title: [
    'find the shortest story that still has the same failure',
    '把会破坏性质的故事缩到最短，而仍被破坏',
  ],
  argument: {
    usage: ['<capsule or story>', '<胶囊或故事>'],
    max: 1,
    takes: STORY_KINDS,
    missing: { id: 'wrong.fileForgotten', params: { command: 'shrink' } },
  },
  options: {
    ...storyOptions,
    out: valued('FILE', 'story.yaml', [
      'output file: a capsule (.zsim) or a story (.yaml, .json)',
      '胶囊（.zsim）或故事（.yaml、.json）',
    ]),
    strict,
    json,
  },
  examples: [
    ['zablab shrink failure.zsim', 'writes failure.short.zsim', '写出 failure.short.zsim'],
    ['zablab shrink my-story.yaml --out short.yaml', 'write a story that you can edit', '写成可以编辑的故事'],
  ],
  notes: [
    {
      heading: ['How it works', '如何缩短'],
      rows: [
        [
          ['each step', '每一步'],
          'tries fewer servers, fewer steps, simpler faults and constant delays, and keeps each change with which the same property is still violated',
          '更少的服务器、更少的步骤、更简单的故障、固定的延迟：只要仍破坏同一条性质，每次都实际执行',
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
    ['0', 'the short story is written', '已经缩短'],
    ['2', 'invalid input, or the run has no failure', '文件有误，或其中没有性质被破坏'],
    ['130', 'interrupted; the shortest story so far is written', '被中断：写出目前最短的结果'],
  ],
} as const satisfies Declaration;
