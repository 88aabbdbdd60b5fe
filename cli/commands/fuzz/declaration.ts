import { type Declaration, flag, repeated, unlisted, valued } from '../arguments/declaration.ts';
import { ensembleOptions, page, programLimit, reportOptions, workers } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../files/fileKinds.ts';
import { bugNames } from '../../../model/index.ts';

const JIRA = 'ZOOKEEPER-';

/** Numbers of JIRA ids, ascending. */
const bugsOfZooKeeper: string = bugNames
  .filter((name) => name.startsWith(JIRA))
  .map((name) => Number(name.slice(JIRA.length)))
  .sort((a, b) => a - b)
  .join(', ');

/** Invented bugs: no one has reported them in ZooKeeper, but the properties must find them. */
const inventedBugs: string = bugNames.filter((name) => !name.startsWith(JIRA)).join(', ');

/** Only `--exec` takes these. */
export const execOptions = {
  faults: valued('KIND,…', 'loseReply,commitLate', [
    'with --exec: only these of loseReply, commitLate, staleRead, loseRequest, disconnect, isolate, lostLeader, expire and outage',
    '配合 --exec：只用这些故障，可选 loseReply、commitLate、staleRead、loseRequest、disconnect、isolate、lostLeader、expire 和 outage',
  ]),
  under: repeated('PATH', '/locks', [
    'with --exec: faults only at requests for this znode or below (repeatable)',
    '配合 --exec：只在针对该 znode 或其下节点的请求处注入故障，可重复给出',
  ]),
  client: repeated('N', '2', [
    'with --exec: faults only for the client that connects as the Nth (repeatable)',
    '配合 --exec：只对第 N 个连接的客户端注入故障，可重复给出',
  ]),
  tolerate: flag([
    'with --exec: a connection error that reaches the caller is not a failure',
    '配合 --exec：传到调用方的连接错误不算失败',
  ]),
  accept: valued('FILE', 'accepted.yaml', [
    'with --exec: the failures that this file lists are known, and do not count',
    '配合 --exec：该文件列出的失败是已知的，不计入',
  ]),
  strict: flag([
    'with --exec: failures after the expiry of a session count, too',
    '配合 --exec：会话过期之后的失败也计入',
  ]),
  timeout: valued('TIME', '30s', [
    'with --exec: time limit of a run (default: 10 s more than three times a run without faults)',
    '配合 --exec：每次运行的时限（默认：无故障运行时长的三倍再加 10 秒）',
  ]),
  do: repeated('"VERB …"', '"on 2nd create: loseReply"', [
    'with --exec: run with these faults instead of searching (repeatable)',
    '配合 --exec：不做搜索，只用这些故障运行，可重复给出',
  ]),
};

export const fuzzCommand = {
  name: 'fuzz',
  group: 'find',
  title: [
    'search for bugs: many runs with random faults, each checked against all properties',
    '带随机故障的大量运行：是否有一次破坏某条性质？',
  ],
  argument: {
    usage: ['[story, zoo.cfg or program]', '[故事、zoo.cfg 或程序]'],
    max: 1,
    takes: [...ENSEMBLE_KINDS, 'program'],
  },
  options: {
    ...ensembleOptions,
    profile: valued('NAME', 'split-brain', [
      'only one kind of run: split-brain, elections, recovery, disk, network, sessions, clients, reconfig or writes (default: all)',
      '只做一类运行：split-brain、elections、recovery、disk、network、sessions、clients、reconfig 或 writes（默认：all）',
    ]),
    search: unlisted(
      valued('NAME', 'phases', [
        'how faults are drawn: swarm (the default), phases (of a recovery), priorities or random',
        '故障的抽取方式：swarm（默认）、phases（针对恢复各阶段）、priorities 或 random',
      ]),
    ),
    servers: {
      ...ensembleOptions.servers,
      text: [
        'number of voting servers, 1 to 9 (default: random in each run)',
        '有投票权的服务器台数，1 到 9；不写则每次运行各自抽取',
      ],
    },
    bug: valued('ID', 'ZOOKEEPER-4643', [
      'turn a bug on: a variant of the model, or a JIRA id such as 4643',
      '打开一个缺陷：模型的变体名，或 JIRA 编号，例如 4643',
    ]),
    release: {
      ...ensembleOptions.release,
      text: [
        'a release such as 3.5.9 (default: that of the bug, or the newest)',
        '版本，如 3.5.9；不写则为缺陷所属的版本，或最新版本',
      ],
    },
    bugs: {
      ...ensembleOptions.bugs,
      text: [
        'with the bugs that are open in every release of ZooKeeper; fixed by default',
        '包含 ZooKeeper 所有版本都未修复的缺陷；默认已修复',
      ],
    },
    runs: valued('N', '1000', ['number of runs (default: 1000)', '运行的次数；不写则为 1000']),
    for: valued('TIME', '60s', [
      'run for this time instead: 60s, 5m, 2h',
      '或在这段时间内尽量多地运行：60s、5m、2h',
    ]),
    only: valued('K', '17', ['run only the run with this number', '或只运行这个序号的一次']),
    full: flag([
      'run each story to its end, not only until all faults are over and all servers agree; not for programs',
      '每个故事都运行到底，而不是在故障全部结束且所有服务器一致时停止；不用于程序',
    ]),
    until: programLimit,
    shard: valued('I/N', '2/4', [
      'run only part I of N; together the parts are the same runs',
      '只运行 N 份中的第 I 份；各份合起来就是同样的运行',
    ]),
    seed: {
      ...ensembleOptions.seed,
      text: [
        'seed of the search (default: 1); run K uses the seed S/K',
        '整批运行的种子，不写则为 1；第 K 次运行的种子为 S/K',
      ],
    },
    queue: valued('URL', 'redis://localhost:6379', [
      'let "zablab worker" on other machines do the runs; URL of Redis (default: ZABLAB_QUEUE)',
      '由其他机器上的 “zablab worker” 执行运行；URL 为 Redis 的地址（默认取 ZABLAB_QUEUE）',
    ]),
    out: valued('FOLDER', 'failures', [
      'folder for capsules (default: zablab-failures); existing files are kept',
      '存放胶囊的目录：不写则为 zablab-failures。不覆盖已有文件',
    ]),
    results: valued('FILE', 'results.ndjson', [
      'append all results to this file, and continue if it has some already',
      '把全部结果追加到该文件；若其中已有结果，则继续',
    ]),
    detail: flag(['list each property, and how many cases it has judged', '列出每条性质及其判定过的次数']),
    exec: valued('COMMAND', '"pytest test_lock.py"', [
      'test a command in any language, which finds its servers in the variable ZOOKEEPER: each single fault at each request, then combinations for --runs or --for; one run at a time unless --workers is given',
      '测试任何语言的命令，它从环境变量 ZOOKEEPER 得到服务器：先在每个请求处尝试每种单一故障，再按 --runs 或 --for 尝试组合；不给 --workers 时逐个运行',
    ]),
    ...execOptions,
    workers,
    page,
    ...reportOptions,
  },
  examples: [
    ['zablab fuzz', '1000 runs with all kinds of faults', '一千次运行，包含各种故障'],
    ['zablab fuzz zoo.cfg', 'is your ensemble safe?', '你的集群安全吗？'],
    ['zablab fuzz upgrade.yaml', 'your steps, with faults between them', '你的步骤，其间加入故障'],
    ['zablab fuzz lock.ts', 'your client program or invariant', '你的客户端程序或不变式'],
    [
      'zablab fuzz --exec "pytest test_lock.py"',
      'your client code, in any language',
      '你的客户端代码，任何语言均可',
    ],
    ['zablab fuzz --profile split-brain --for 60s', 'one minute of partitions', '一分钟的网络分区'],
    [
      'zablab fuzz --bug ZOOKEEPER-4643',
      'a known bug of ZooKeeper, in a release that has it',
      'ZooKeeper 的一个缺陷，在它自己的版本中',
    ],
    ['zablab fuzz --release 3.5.9', 'search an old release', '旧版本中尚未修复的问题'],
    ['zablab fuzz --seed nightly --only 17', 'repeat one run', '再现其中的一次运行'],
  ],
  notes: [
    {
      heading: ['How it works', '一次运行的过程'],
      rows: [
        [
          ['first part', '第一幕'],
          'random faults and writes; no safety property may be violated',
          '为本次运行抽取的几种故障，加上写入：不得有任何自相矛盾',
        ],
        [
          ['second part', '第二幕'],
          'the faults of a quorum end; it must recover in time',
          '让一个法定人数不再受扰：应按时恢复，否则要有原因',
        ],
        [
          ['a failure', '失败'],
          'the first one of each property is minimised, explained and saved as a capsule',
          '每条性质的第一次失败会被缩短、解释并存为胶囊',
        ],
        [
          ['probes', '路标'],
          'situations a good search reaches; if it misses them, it proves little',
          '搜索应当到过的地方：没有到过，说明不了什么',
        ],
      ],
    },
    {
      heading: ['Bugs for --bug', '--bug 认得的缺陷'],
      rows: [
        ['ZOOKEEPER-', bugsOfZooKeeper, bugsOfZooKeeper],
        [['variants', '变体'], inventedBugs, inventedBugs],
      ],
    },
  ],
  exitCodes: [
    ['0', 'something was checked, and nothing failed', '做了检查，且没有失败'],
    [
      '1',
      'a property was violated, or the command of --exec failed under a fault',
      '有性质被破坏，或 --exec 的命令在故障下失败',
    ],
    [
      '2',
      'invalid input, or the command of --exec fails without faults',
      '输入有误，或 --exec 的命令在没有故障时失败',
    ],
    [
      '3',
      'no verdict: something that was asked for happened in no run, or nothing was judged',
      '没有结论：要求的某件事在所有运行中都没有发生，或没有可判定的内容',
    ],
    [
      '130',
      'interrupted; results so far are reported and capsules kept. Interrupt again to stop at once',
      '被中断：讲述已完成的部分，保留其胶囊；再次中断则立即结束',
    ],
  ],
} as const satisfies Declaration;
