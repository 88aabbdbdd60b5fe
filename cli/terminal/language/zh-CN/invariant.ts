/** Texts about invariants in the tests of a team: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/index.ts';
import type { invariantInEnglish } from '../invariant.ts';

export const invariantInChinese: Translation<typeof invariantInEnglish> = {
  'invariant.violated': (p) =>
    `第 ${p.run} 次运行（共 ${p.runs} 次，种子 ${p.seed}）在 ${p.at} 被破坏${p.message === null ? '' : `：${p.message}`}`,
  'invariant.stuck': (p) =>
    `${p.place}：“${p.name}” 陷入从不等待的死循环（种子 ${p.seed}）；5 秒后终止该测试的进程`,
  'invariant.notViolation': () => '应当被破坏，但测试本身有误：',
  'invariant.unchecked': (p) => `在 ${p.runs} 次运行中，不变式没有可判定的内容`,
  'invariant.cutShort': (p) => `${p.runs} 次运行提前结束：事件过多`,
  'invariant.held': (p) => `应当被破坏，但在 ${p.runs} 次运行中都成立`,
  'invariant.shrinking': (p) => `被破坏；正在缩短，还剩 ${p.steps} 步`,
};
