import { type Declaration, valued } from '../arguments/declaration.ts';
import { json, storyOptions, strict } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../files/fileKinds.ts';

export const diagnoseCommand = {
  name: 'diagnose',
  group: 'operate',
  title: [
    'explain outages from a story, a configuration, logs or data directories, and say what to do',
    '根据故事、配置、日志或数据目录解释中断，并给出对策',
  ],
  argument: {
    usage: ['<story, zoo.cfg…, log… or directory…>', '<故事、zoo.cfg…、日志… 或目录…>'],
    max: Number.POSITIVE_INFINITY,
    takes: [...ENSEMBLE_KINDS, 'log'],
    missing: { id: 'wrong.fileForgotten', params: { command: 'diagnose' } },
  },
  options: {
    ...storyOptions,
    out: valued('FILE', 'story.yaml', [
      'write the story with the remedy, or the story of logs or disks (.yaml, .json)',
      '写出采用对策的故事，或由日志、数据目录得出的故事（.yaml、.json）',
    ]),
    strict,
    json,
  },
  examples: [
    ['zablab diagnose paused-leader', 'a built-in story', '自带的故事'],
    ['zablab diagnose incident.yaml', 'your own story', '自己的故事'],
    [
      'zablab diagnose zoo.cfg',
      'is it sound? Also Compose files and ConfigMaps',
      '配置是否稳妥？也可以是 Compose 文件或 ConfigMap',
    ],
    [
      'zablab diagnose zk1.log zk2.log zk3.log',
      'what happened? "-" reads standard input',
      '发生了什么？“-” 表示标准输入',
    ],
    ['zablab diagnose zk1/ zk2/ zk3/', 'in which order is it safe to start them?', '按什么顺序启动才安全？'],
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
        [['cause', '原因'], 'the fault or the mistake behind them', '背后的故障或失误'],
        [
          ['remedy', '对策'],
          'a setting or an action that helps and loses nothing, with its price',
          '有效且不造成损失的设置或操作，及其代价',
        ],
      ],
    },
  ],
  exitCodes: [
    [
      '0',
      'diagnosed; with --strict: and no problem was found',
      '已作出诊断；使用 --strict 时：且没有发现问题',
    ],
    [
      '1',
      'with --strict: a problem was seen; a risk is only advice',
      '使用 --strict 时：观察到了问题；风险只是建议',
    ],
    ['3', 'with --strict: the input shows too little', '使用 --strict 时：输入提供的信息不足'],
  ],
} as const satisfies Declaration;
