import type { Help } from '../../../arguments/declaration.ts';
import { reportOptions } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { reportCommand } from '../declaration.ts';

export const reportHelp: Help<typeof reportCommand> = {
  title: '把 “zablab fuzz” 保存的结果写成 HTML 报告',
  argument: { usage: '<结果 …>' },
  options: {
    out: '网页（默认：zablab-report.html）：单个文件，没有脚本',
    strict: '用于 CI：仅当没有失败、没有遗漏、且同一构建完成了全部计划的运行时，退出码才为 0',
    ...reportOptions,
  },
  examples: {
    'zablab fuzz --runs 5000 --results night.ndjson': '写出结果',
    'zablab report night.ndjson': '显示结果',
    'zablab report part-*.ndjson --out all.html': '合并多台机器的结果',
  },
  exitCodes: {
    0: '已写出网页；没有 --strict 时与其内容无关',
    1: '使用 --strict 时：有失败',
    3: '已写出网页，但没有任何运行，或缺少部分运行或分片；使用 --strict 时还包括其他没有结论的情形',
  },
};
