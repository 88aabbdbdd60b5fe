import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped } from '../../../../scenarios/text/format.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'capsule.heading': (p) => `${p.name} · 种子 ${p.seed} · 由 zablab ${p.version} 写出`,
  'capsule.breaks': (p) => `与记录一致，被违反：${p.property}，时间 ${p.at}，第 ${grouped(p.event)} 个事件`,
  'capsule.fidelity': () => '吻合度',
  'capsule.exact': () => '完全一致：事件相同，摘要相同',
  'capsule.matched': (p) =>
    `${p.percent} %：${grouped(p.recorded)} 个决定和故障中有 ${grouped(p.matched)} 个找到了位置`,
  'capsule.difference': () => '差异',
  'capsule.otherStory': () => '故事的解读与当时不同：默认值或格式的规则已改变',
  'capsule.firstDifference': (p) =>
    `第一处：记录为 ${p.recorded ?? '（到此为止）'}，实为 ${p.came ?? '（到此为止）'}`,
  'capsule.parting': (p) => `摘要在第 ${grouped(p.first)} 到第 ${grouped(p.last)} 个事件之间开始不同`,
};
