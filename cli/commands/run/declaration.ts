import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { reportOptions, storyOptions } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../files/fileKinds.ts';
import { formsIn } from '../../../scenarios/story/intervention/frontEnds.ts';
import { targetWords } from '../../../scenarios/story/intervention/targets.ts';

const interventionRows: readonly (readonly [string, string])[] = [
  ...formsIn('do').map(
    ({ name, usage, syntax }) =>
      [name, `${usage}${syntax === 'zkCli' ? ' (zkCli)' : ''}`.slice(name.length + 1)] as const,
  ),
  ['SERVERS', ['3', '1,2', 'all', ...targetWords].join(' | ')],
];

export const runCommand = {
  name: 'run',
  group: 'start',
  title: ['run a story and print what happened, and why', '运行一个故事，讲述发生了什么以及为什么'],
  argument: {
    usage: ['<story or program>', '<故事或程序>'],
    max: 1,
    takes: [...STORY_KINDS, 'program'],
    missing: { id: 'wrong.storyForgotten', params: {} },
  },
  options: {
    ...storyOptions,
    until: {
      ...storyOptions.until,
      text: [
        'end of the run in virtual time: 90s, 2m. A program that still waits then has failed (default: 2m)',
        '何时结束，按虚拟时间：90s、2m。程序届时仍在等待即为失败（默认：2m）',
      ],
    },
    story: valued('FILE', 'story.yaml', [
      'programs only: use the faults of this story',
      '仅用于程序：使用这些故障',
    ]),
    record: valued('FILE', 'night.ndjson', [
      'programs only: write the run, for zablab view, run and explain',
      '仅用于程序：写出这次运行，供 zablab view、run 和 explain 使用',
    ]),
    detail: flag(['print every message and every decision', '完整讲述：每条消息和每个决定']),
    trace: valued('FILE', 'run.ndjson', [
      'write every row to a file, one JSON object per line; the first line describes the run',
      '写出每一行，每行一个 JSON 对象；第一行说明运行了什么',
    ]),
    history: valued('FILE', 'clients.ndjson', [
      'save the requests of clients and their replies, for zablab check-history',
      '写出客户端的请求和应答，供 zablab check-history 使用',
    ]),
    fuzz: valued('N', '1000', [
      'programs only: up to N runs with random faults',
      '仅用于程序：带随机故障运行至多 N 次',
    ]),
    ...reportOptions,
  },
  examples: [
    ['zablab run fresh-five', 'a built-in story', 'zablab 自带的故事'],
    ['zablab run fresh-five --seed 2', 'the same story with other delays', '同一个故事，不同的延迟'],
    [
      'zablab run fresh-five --set start.4=0.5s',
      'the same story, but server 4 starts earlier',
      '同一个故事，服务器 4 提早启动',
    ],
    [
      'zablab run fresh-five --do "6s kill leader"',
      'the same story, but its leader is killed',
      '同一个故事，领导者中途死亡',
    ],
    ['zablab run my-story.yaml --json', 'your own story (YAML or JSON)', '自己的故事（YAML 或 JSON）'],
    ['zablab run fresh-five --trace five.ndjson', 'save every row of the run', '保存运行的每一行'],
    ['zablab run lock.ts', 'in virtual time: docs/programs.md', '在虚拟时间中运行：docs/programs.md'],
    [
      'zablab run lock.ts --fuzz 1000',
      'with different faults each time, until it fails',
      '每次使用不同的故障，直到程序失败',
    ],
  ],
  notes: [
    {
      heading: ['Verbs of --do', '--do 的写法'],
      rows: interventionRows.map(([verb, usage]) => [verb, usage, usage]),
    },
  ],
  exitCodes: [
    ['0', 'all that was asked for happened, and nothing failed', '要求的都已发生，且没有失败'],
    ['1', 'an expectation, a property or the program failed', '预期未满足、性质被破坏，或程序失败'],
    [
      '3',
      'no verdict: a step never happened, or a claim had nothing to judge',
      '没有结论：某一步从未发生，或某项断言没有可判定的内容',
    ],
  ],
} as const satisfies Declaration;
