import type { Help } from '../../../arguments/declaration.ts';
import { ensembleOptions, json, strict } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { measureCommand } from '../declaration.ts';

export const measureHelp: Help<typeof measureCommand> = {
  title: '测量集群在各种故障之后有多久无法写入',
  argument: { usage: '[zoo.cfg… 或故事]' },
  options: {
    ...ensembleOptions,
    set: '与此设置比较；多个取值（如 tickTime=200,500）各占一行；可重复',
    runs: '每种故障的运行次数（默认：50）',
    seed: '各次运行的种子由它得出（默认：1）',
    max: '允许的最长中断；可重复',
    maxRounds: '允许的最多选举轮数',
    picture: '把时间画成 SVG 图，各种设置并列',
    out: '把中断最长的一次运行写成故事',
    strict,
    json,
  },
  examples: {
    'zablab measure': '三台服务器，默认设置',
    'zablab measure zoo.cfg --set tickTime=200,500': '你的设置，以及另外两个 tickTime 的结果',
    'zablab measure zoo.cfg --max leader-killed=1s': '用于 CI：若中断更久，退出码为 1',
  },
  notes: [
    {
      heading: '中断的情形',
      rows: {
        start: '从法定人数启动到第一个领导者产生',
        'leader-killed': '领导者的进程终止，连接随之关闭',
        'leader-lost': '领导者没有回应：机器或网络故障，或进程暂停',
        'rolling-restart': '每隔 30 秒重启一台服务器，领导者最后',
      },
    },
  ],
  exitCodes: {
    0: '测量完成',
    1: '超过了允许的限度；使用 --strict 时还包括：多数派选不出领导者、性质被违反，或 zoo.cfg 未通过',
  },
};
