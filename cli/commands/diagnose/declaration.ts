import { type Declaration, valued } from '../arguments/declaration.ts';
import { json, storyOptions } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../files/fileKinds.ts';

export const diagnoseCommand = {
  name: 'diagnose',
  title: [
    'explain the outages of a run, and find the setting that shortens them',
    '解释一次运行中的中断，并找出能缩短它的设置项',
  ],
  argument: {
    usage: ['<story, capsule or zoo.cfg>', '<故事、胶囊或 zoo.cfg>'],
    max: 1,
    takes: ENSEMBLE_KINDS,
    missing: { id: 'wrong.fileForgotten', params: { command: 'diagnose' } },
  },
  options: {
    ...storyOptions,
    out: valued('FILE', 'story.yaml', [
      'write the story with the remedy to this file (.yaml, .json)',
      '把采用对策的故事写入该文件（.yaml、.json）',
    ]),
    json,
  },
  examples: [
    ['zablab diagnose paused-leader', 'a built-in story', '自带的故事'],
    ['zablab diagnose incident.yaml', 'your own story', '自己的故事'],
    [
      'zablab diagnose zoo.cfg',
      'your own configuration: the machine of the leader is lost',
      '自己的配置：领导者所在的机器停机',
    ],
    [
      'zablab diagnose incident.yaml --out fixed.yaml',
      'write the story with the remedy',
      '写出采用对策的故事',
    ],
  ],
  notes: [
    {
      heading: ['Output', '输出'],
      rows: [
        [
          ['outages', '中断'],
          'when no write could succeed, and servers that served late',
          '何时无法写入，以及哪些服务器迟迟不提供服务',
        ],
        [['cause', '原因'], 'the event that prolonged the longest one', '使最长的一次延续下去的事件'],
        [
          ['remedy', '对策'],
          'the change that shortens it, found by running the story with other values',
          '能缩短它的改动，由改变数值后实际运行得出',
        ],
      ],
    },
  ],
  exitCodes: [['0', 'the run is diagnosed', '已作出诊断']],
} as const satisfies Declaration;
