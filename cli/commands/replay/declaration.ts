import type { Declaration } from '../arguments/declaration.ts';
import { json, strict } from '../arguments/sharedOptions.ts';

export const replayCommand = {
  name: 'replay',
  group: 'find',
  title: [
    'repeat a recorded failure and compare it with the recording',
    '再次运行一次失败：是否仍被破坏，且与记录一致？',
  ],
  argument: {
    usage: ['<capsule>', '<胶囊>'],
    max: 1,
    takes: ['capsule'],
    missing: { id: 'wrong.fileForgotten', params: { command: 'replay' } },
  },
  options: { strict, json },
  examples: [
    [
      'zablab replay failure.zsim',
      'a capsule written by "fuzz" or "shrink"',
      '由 “fuzz” 或 “shrink” 写出的胶囊',
    ],
    ['zablab replay failure.zsim --json', 'the same as JSON', '同上，供脚本使用'],
  ],
  notes: [
    {
      heading: ['Output', '结果的含义'],
      rows: [
        [
          ['fidelity', '吻合度'],
          'share of the recorded decisions (delays, losses in a crash) that could be repeated',
          '记录的决定（延迟、崩溃所丢失的内容）有多少仍找到位置',
        ],
        [
          ['differs', '差异'],
          'the first event that differs from the recording, if zablab has changed since',
          '代码改变之后，第一个与记录不同的事件',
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
    ['0', 'the same property is violated', '同一条性质被破坏'],
    ['1', 'it is not', '没有被破坏'],
  ],
} as const satisfies Declaration;
