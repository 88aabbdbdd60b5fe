import type { Declaration } from '../arguments/declaration.ts';
import { json, storyOptions } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../files/fileKinds.ts';

export const diffCommand = {
  name: 'diff',
  group: 'learn',
  title: [
    'find the first event in which two runs differ, and print both states after it',
    '两次运行中第一个不同的事件，以及此后双方的状态',
  ],
  argument: {
    usage: ['<A> [B]', '<A> [B]'],
    max: 2,
    takes: [...STORY_KINDS, 'trace'],
    missing: { id: 'wrong.sidesForgotten', params: {} },
  },
  options: { ...storyOptions, json },
  examples: [
    ['zablab diff fresh-five@1 fresh-five@2', 'one story with two seeds', '一个故事，两个种子'],
    [
      'zablab diff before.ndjson after.ndjson',
      'two runs that were saved with --trace',
      '用 --trace 保存的两次运行',
    ],
    [
      'zablab diff before.ndjson my-story.yaml@7',
      'a saved run and a new one',
      '保存的一次运行，与今天的一次',
    ],
    ['zablab diff fresh-five --do "6s kill leader"', 'what an intervention changes', '一项干预改变了什么'],
    ['zablab diff one-write --release 3.4.14', 'what an older release does differently', '旧版本有何不同'],
  ],
  notes: [
    {
      heading: ['Runs', '运行'],
      rows: [
        ['A, B', 'each a trace file, STORY@SEED or STORY', '各为轨迹文件、故事@种子 或 故事'],
        [
          'B',
          'options change only this run; by default it is the story of A',
          '选项只改动这次运行；默认为 A 的故事',
        ],
      ],
    },
  ],
  exitCodes: [
    ['0', 'the runs are equal', '两次运行相同'],
    ['1', 'they differ', '两次运行不同'],
  ],
} as const satisfies Declaration;
