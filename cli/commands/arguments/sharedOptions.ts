/** Options of several commands. `changes.ts` applies those that change a story. */
import { flag, repeated, valued } from './declaration.ts';

export const globalOptions = {
  lang: valued('en|zh-CN', 'zh-CN', [
    'language (default: ZABLAB_LANG, then the locale)',
    '语言（默认取 ZABLAB_LANG，再取终端的语言）',
  ]),
};

/** Of every command that simulates an ensemble. */
export const ensembleOptions = {
  servers: valued('N', '7', [
    'number of servers (default: as in the story, or 3)',
    '服务器的数量（默认与故事相同，或 3）',
  ]),
  release: valued('R', '3.8.0', [
    'release of ZooKeeper (default: as in the story, or the newest)',
    'ZooKeeper 的版本（默认与故事相同，或最新版本）',
  ]),
  bugs: valued('MODE', 'as-released', [
    'as-released: with the bugs that are open in every release; fixed: without them',
    'as-released：包含所有版本都未修复的缺陷；fixed：不包含',
  ]),
  seed: valued('S', '2', [
    'seed of all random decisions (1 to 64 characters)',
    '所有随机决定的种子（1 到 64 个字符）',
  ]),
  set: repeated('KEY=VALUE', 'tickTime=500', [
    'change a setting (repeatable): tickTime=500, syncLimit=2, latency=1ms..20ms, variants=NAME …',
    '改动设置项，可重复给出：tickTime=500、syncLimit=2、latency=1ms..20ms、variants=NAME 等',
  ]),
};

/** Of commands that run one story to its end. */
export const storyOptions = {
  ...ensembleOptions,
  until: valued('TIME', '90s', ['end of the run in virtual time: 90s, 2m', '何时结束，按虚拟时间：90s、2m']),
  do: repeated('"TIME VERB …"', '"1.24s kill 3"', [
    'inject a fault or a request at this time (repeatable); TIME/N means after N events of that time',
    '在该时刻增加一个故障或请求，可重复给出；TIME/N：在该瞬间的 N 个事件之后',
  ]),
};

/** Of commands whose ensemble runs until it is stopped. */
export const liveOptions = {
  ...ensembleOptions,
  story: valued('FILE', 'story.yaml', [
    'run this story meanwhile, or use this zoo.cfg',
    '同时运行这个故事，或使用这个 zoo.cfg',
  ]),
  record: valued('FILE', 'night.ndjson', [
    'write a recording for zablab run, view and explain',
    '写出录制文件，供 zablab run、view 和 explain 使用',
  ]),
};

export const json = flag([
  'print only one JSON document on standard output',
  '在标准输出上只给出一个 JSON 文档',
]);

/** Of every command that only informs. */
export const strict = flag([
  'for CI: exit 1 if something bad was seen, and 3 if there is no verdict',
  '用于 CI：发现问题时退出码为 1，没有结论时为 3',
]);

/** Of every command that checks something. `Reports` writes them. */
export const reportOptions = {
  junit: valued('FILE', 'report.xml', [
    'write a JUnit report; its times are virtual',
    '按 JUnit 的格式写出报告，其中的时间都是虚拟时间',
  ]),
  sarif: valued('FILE', 'report.sarif', [
    'write a SARIF report, for code hosts',
    '写出 SARIF 报告，供代码托管平台使用',
  ]),
  summary: valued('FILE', 'summary.md', ['write a summary in Markdown', '写出 Markdown 格式的摘要']),
  json,
};

export const page = valued('URL', 'https://example.org/zablab/', [
  'address of the page for links (default: ZABLAB_PAGE)',
  '链接所用页面的地址（默认取 ZABLAB_PAGE）',
]);

export const programLimit = valued('TIME', '10m', [
  'programs only: a program that still waits at this virtual time has failed (default: 2m)',
  '仅用于程序：到这一虚拟时间仍在等待即为失败（默认：2m）',
]);

export const workers = valued('N', '2', [
  'worker threads (default: one per core); results do not depend on it',
  '工作线程数（默认每个核心一个）；结果与此无关',
]);

/** The story that `npm start` runs and `zablab view` shows by default. */
export const DEFAULT_STORY = 'fresh-five';
