/** Texts about invariants in the tests of a team: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/index.ts';
import type { invariantInEnglish } from '../invariant.ts';

export const invariantInChinese: Translation<typeof invariantInEnglish> = {
  'invariant.violated': (p) =>
    `第 ${p.run} 次运行（共 ${p.runs} 次，种子 ${p.seed}）在 ${p.at} 被破坏${p.message === null ? '' : `：${p.message}`}`,
  'invariant.wrongRuns': (p) => `runs：应为不小于 1 的整数，实为 ${p.found}`,
  'invariant.wrongAsync': () => 'always：应为非 async 函数',
  'invariant.held': (p) => `应当被破坏，但在 ${p.runs} 次运行中都成立`,
  'invariant.shrinking': (p) => `被破坏；正在缩短，还剩 ${p.steps} 步`,
};
