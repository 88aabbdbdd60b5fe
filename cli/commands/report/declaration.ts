import { type Declaration, valued } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const reportCommand = {
  name: 'report',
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
    json,
  },
  examples: [
    ['zablab fuzz --runs 5000 --results night.ndjson', 'write results', '写出结果'],
    ['zablab report night.ndjson', 'show them', '显示结果'],
    ['zablab report part-*.ndjson --out all.html', 'merge those of several machines', '合并多台机器的结果'],
  ],
} as const satisfies Declaration;
