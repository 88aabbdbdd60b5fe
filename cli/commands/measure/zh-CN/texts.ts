import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'measure.heading': (p) => `无法写入的时间，每种情形运行 ${p.runs} 次`,
  'measure.progress': (p) => `已运行 ${p.done} / ${p.runs}`,
  'measure.start': () => '所有服务器启动',
  'measure.leader-killed': () => '领导者进程被终止',
  'measure.leader-lost': () => '领导者没有回应',
  'measure.rolling-restart': () => '逐台重启服务器',
  'measure.median': () => '中位数',
  'measure.p95': () => '95 %',
  'measure.longest': () => '最长',
  'measure.rounds': () => '轮数',
  'measure.never': () => '未结束',
  'measure.tooFew': (p) => `只有 ${p.voters} 台服务器，无法接替：中断会持续到领导者恢复。请运行三台服务器。`,
  'measure.tooLong': (p) =>
    `${p.what}${p.change === null ? '' : `（${p.change}）`}：${
      p.longest === null ? '有一次中断未结束' : `有一次中断持续 ${p.longest}`
    }${p.limit === null ? '' : `，--max 只允许 ${p.limit}`}`,
  'measure.tooManyRounds': (p) =>
    `${p.what}${p.change === null ? '' : `（${p.change}）`}：选举进行了 ${p.rounds} 轮，--max-rounds 只允许 ${p.roundsMax} 轮`,
  'measure.tooManyRows': (p) => `--set：这些取值共有 ${p.count} 种组合，一次最多只能测量 ${p.max} 种`,
  'measure.unused': (p) =>
    `--set ${p.setting} 不会起作用：measure 自己启动和停止服务器。要在故事上试验它，请使用 zablab run`,
  'measure.asItIs': () => '未改动',
  'measure.max': (p) =>
    `--max ${p.found}：应为 5s 这样的时间，或某种情形的时间：leader-killed=5s（可用：${p.known.join('、')}）`,
};
