import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const reportCommand = {
  name: 'report',
  group: 'find',
  title: ['show the results of campaigns as a page', '把随机运行的结果显示为网页'],
  argument: {
    usage: ['<results …>', '<结果 …>'],
    max: Infinity,
    takes: ['results'],
    missing: { id: 'wrong.resultsForgotten', params: {} },
  },
  options: {
    out: valued('FILE', 'report.html', [
      'the page (default: zablab-report.html): one file, without scripts',
      '网页（默认：zablab-report.html）：单个文件，没有脚本',
    ]),
    strict: flag([
      'for CI: exit 0 only if no property is violated, and one build has done all planned runs',
      '用于 CI：仅当没有性质被破坏、且同一构建完成了全部计划的运行时，退出码才为 0',
    ]),
    json,
  },
  examples: [
    ['zablab fuzz --runs 5000 --results night.ndjson', 'write results', '写出结果'],
    ['zablab report night.ndjson', 'show them', '显示结果'],
    ['zablab report part-*.ndjson --out all.html', 'merge those of several machines', '合并多台机器的结果'],
  ],
  exitCodes: [
    [
      '0',
      'the page is written; without --strict, whatever it shows',
      '已写出网页；没有 --strict 时与其内容无关',
    ],
    ['1', 'with --strict: a property is violated', '使用 --strict 时：有性质被破坏'],
    [
      '3',
      'the page is written, but there are no runs, or runs or shards are missing',
      '已写出网页，但没有任何运行，或缺少部分运行或分片',
    ],
  ],
} as const satisfies Declaration;
