import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { reportOptions } from '../arguments/sharedOptions.ts';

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
      'for CI: exit 0 only if nothing failed, nothing was missed, and one build has done all planned runs',
      '用于 CI：仅当没有失败、没有遗漏、且同一构建完成了全部计划的运行时，退出码才为 0',
    ]),
    ...reportOptions,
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
    ['1', 'with --strict: something failed', '使用 --strict 时：有失败'],
    [
      '3',
      'the page is written, but there are no runs, or runs or shards are missing; with --strict, also any other lack of a verdict',
      '已写出网页，但没有任何运行，或缺少部分运行或分片；使用 --strict 时还包括其他没有结论的情形',
    ],
  ],
} as const satisfies Declaration;
