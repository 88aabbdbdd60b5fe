import { type Declaration, repeated, valued } from '../arguments/declaration.ts';
import { ensembleOptions, json, strict } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../files/fileKinds.ts';

export const measureCommand = {
  name: 'measure',
  group: 'operate',
  title: [
    'measure how long an ensemble takes no writes after each kind of fault',
    '测量集群在各种故障之后有多久无法写入',
  ],
  argument: {
    usage: ['[zoo.cfg… or story]', '[zoo.cfg… 或故事]'],
    max: Number.POSITIVE_INFINITY,
    takes: ENSEMBLE_KINDS,
  },
  options: {
    ...ensembleOptions,
    set: { ...ensembleOptions.set, text: ['compare with this setting; repeatable', '与此设置比较；可重复'] },
    runs: valued('N', '1000', ['runs of each fault (default: 50)', '每种故障的运行次数（默认：50）']),
    seed: {
      ...ensembleOptions.seed,
      text: [
        'seed of the first run; the others follow from it (default: 1)',
        '首次运行的种子，其余由它得出（默认：1）',
      ],
    },
    max: repeated('[KIND=]TIME', 'leader-killed=5s', [
      'the longest outage that is allowed; repeatable',
      '允许的最长中断；可重复',
    ]),
    maxRounds: valued('N', '3', ['the most rounds of election that are allowed', '允许的最多选举轮数']),
    picture: valued('FILE', 'outages.svg', [
      'draw the times as an SVG picture, two settings side by side',
      '把时间画成 SVG 图，两种设置并列',
    ]),
    out: valued('FILE', 'story.yaml', [
      'write the run with the longest outage as a story',
      '把中断最长的一次运行写成故事',
    ]),
    strict,
    json,
  },
  examples: [
    ['zablab measure', 'three servers with default settings', '三台服务器，默认设置'],
    [
      'zablab measure zoo.cfg --set tickTime=500',
      'compare your settings with a different tickTime',
      '你的设置，以及换一个 tickTime 的结果',
    ],
    [
      'zablab measure zoo.cfg --max leader-killed=1s',
      'for CI: exit code 1 if an outage lasts longer',
      '用于 CI：若中断更久，退出码为 1',
    ],
  ],
  notes: [
    {
      heading: ['Kinds of outages', '中断的情形'],
      rows: [
        ['start', 'from the start of a quorum to the first leader', '从法定人数启动到第一个领导者产生'],
        [
          'leader-killed',
          'the process of the leader ends, and its connections close',
          '领导者的进程终止，连接随之关闭',
        ],
        [
          'leader-lost',
          'the leader falls silent: its machine or network fails, or it is paused',
          '领导者没有回应：机器或网络故障，或进程暂停',
        ],
        [
          'rolling-restart',
          'each server restarts, 30 s apart, the leader last',
          '每隔 30 秒重启一台服务器，领导者最后',
        ],
      ],
    },
  ],
  exitCodes: [
    ['0', 'measured', '测量完成'],
    [
      '1',
      'a limit is exceeded; with --strict also: a quorum elects no leader, a property is violated, or the zoo.cfg fails',
      '超过了允许的限度；使用 --strict 时还包括：多数派选不出领导者、性质被破坏，或 zoo.cfg 未通过',
    ],
  ],
} as const satisfies Declaration;
