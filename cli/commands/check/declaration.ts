import { type Declaration, flag, repeated, valued } from '../arguments/declaration.ts';
import { ensembleOptions, page, programLimit, reportOptions, workers } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../files/fileKinds.ts';

export const checkCommand = {
  name: 'check',
  group: 'test',
  title: [
    'run all stories, client programs and recorded failures, and report which fail',
    '运行全部故事、客户端程序和记录的失败，逐一说明是否符合预期',
  ],
  argument: {
    usage: ['[folders and files]', '[目录和文件]'],
    max: Infinity,
    takes: [...ENSEMBLE_KINDS, 'program'],
  },
  options: {
    ...ensembleOptions,
    exclude: repeated('PATTERN', "'*.draft.yaml'", [
      'skip the files and folders that match (repeatable): fixtures, *.draft.yaml, old/**',
      '跳过匹配的文件和目录，可重复给出：fixtures、*.draft.yaml、old/**',
    ]),
    noBuiltIn: flag([
      'check only your files: no built-in stories, and no random runs of the model',
      '只检查你的文件：不运行自带的故事，也不做模型的随机运行',
    ]),
    detail: flag(['list each built-in story', '逐一列出自带的故事']),
    until: programLimit,
    fuzz: valued('N|TIME', '60s', [
      'search with random faults: N runs of each story, each program and the model, or for this time',
      '用随机故障搜索：每个故事、程序和模型各运行 N 次，或运行这么久',
    ]),
    shard: valued('I/N', '2/4', [
      'check only part I of N, so that N machines share the work',
      '只检查 N 份中的第 I 份，由 N 台机器分担',
    ]),
    workers,
    page,
    ...reportOptions,
  },
  examples: [
    ['zablab check', 'the built-in stories', 'zablab 自带的故事'],
    ['zablab check stories', 'also every file in stories/', '以及 stories/ 之下的每个文件'],
    [
      'zablab check stories --fuzz 60s',
      'then search for failures with random faults',
      '随后用随机故障搜索失败',
    ],
    ['zablab check stories --junit report.xml', 'with a report for CI', '并为 CI 写出报告'],
  ],
  notes: [
    {
      heading: ['Input', '读取什么'],
      rows: [
        [
          ['folder', '目录'],
          'the files in it and its subfolders, except hidden ones and node_modules. Each file that is skipped gets a line',
          '其中及其下各级目录的文件，隐藏目录和 node_modules 除外。每个跳过的文件各占一行',
        ],
        [
          ['*.yaml, *.yml, *.json', '*.yaml、*.yml、*.json'],
          'stories: each expectation must be met',
          '故事：每条预期都必须满足',
        ],
        [
          ['*.mjs, *.ts', '*.mjs、*.ts'],
          'modules with a default export, or with story and always. A client program must finish, and an invariant must hold',
          '有默认导出、或导出 story 和 always 的模块：客户端程序必须运行结束，不变式必须成立',
        ],
        [
          'zoo.cfg',
          'its ensemble loses the machine of its leader, and no property may be violated',
          '其集群失去领导者所在的机器：不得有性质被破坏',
        ],
        ['*.zsim', 'capsules: the recorded failure must happen again', '胶囊：记录的失败必须再次发生'],
      ],
    },
    {
      heading: ['GitHub Actions', 'GitHub Actions'],
      rows: [
        [
          '',
          'failures are shown beside the lines of the files, and the job gets the summary',
          '失败显示在文件的相应行旁边，摘要写入任务',
        ],
      ],
    },
    {
      heading: ['What the options change', '选项改动什么'],
      rows: [
        [
          '--servers, --release, --bugs, --set',
          'your stories and programs, and the random runs; without any of these, the built-in stories. Capsules run as recorded',
          '你的故事、程序以及随机运行；没有这些时，改动自带的故事。胶囊按记录运行',
        ],
        [
          '--seed',
          'the same; with --fuzz, only the seed of the search',
          '同上；与 --fuzz 同用时只是搜索的种子',
        ],
      ],
    },
  ],
  exitCodes: [
    ['0', 'all passed', '全部符合预期'],
    ['1', 'at least one failed', '至少一个不符合预期'],
    ['2', 'a file is invalid; all others have run', '有文件有误：其余已全部运行'],
    [
      '3',
      'nothing failed, but at least one has no verdict, or nothing has run',
      '没有失败，但至少一个没有结论，或什么都没有运行',
    ],
    ['130', 'interrupted; no report is written', '被中断，不写出报告'],
  ],
} as const satisfies Declaration;
