/** Texts about invariants in the tests of a team: Simplified Chinese. */
import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { invariantInEnglish } from '../invariant.ts';

const expectation = (expected: string | null): string =>
  expected === null ? '应当被违反' : `应当出现失败“${expected}”`;

export const invariantInChinese: Translation<typeof invariantInEnglish> = {
  'invariant.violated': (p) =>
    `第 ${p.run} 次运行（共 ${p.runs} 次，种子 ${p.seed}）在 ${p.at} 被违反${p.message === null ? '' : `：${p.message}`}`,
  'invariant.violatedAlone': (p) =>
    `在 ${p.at} 被违反（种子 ${p.seed}）${p.message === null ? '' : `：${p.message}`}`,
  'invariant.builtIn': (p) => `自带的性质“${p.property}”`,
  'invariant.notAgain': (p) =>
    `${p.sentence}；但重复同一次运行时却通过了。测试不能在运行之间保留变量，也不能使用真实时钟；声明可以使用 \`memory\``,
  'invariant.noFastCheck': () =>
    'anyStory 和 anyFaultPlan 需要 fast-check：npm install --save-dev fast-check',
  'invariant.stuck': (p) =>
    `${p.place}：“${p.name}” 陷入从不等待的死循环（种子 ${p.seed}）；5 秒后终止该测试的进程`,
  'invariant.notViolation': () => '应当被违反，但测试本身有误：',
  'invariant.cutShort': (p) => `${p.runs} 次运行提前结束：事件过多`,
  'invariant.notFound': (p) => `${expectation(p.expected)}，但在 ${p.runs} 次运行中没有发现`,
  'invariant.onlyBuiltIn': (p) =>
    `${expectation(p.expected)}，但在 ${p.runs} 次运行中只发现了别的失败。${p.isDrawn ? '请增加 `runs`，或注入一个能造成它的缺陷' : '请在故事中加入该缺陷需要的故障，或用 `anyStory` 生成故事'}。第一个别的失败是：`,
  'invariant.otherFailure': (p) =>
    `${expectation(p.expected)}，但在 ${p.runs} 次运行中只发现了别的失败。如果第一个就是预期的失败，请写 \`violated: ${p.value}\`。它是：`,
  'invariant.tooEarly': () => '应当被违反，但不变式在任何服务器提供服务之前就不成立，这不能说明搜索有效：',
  'invariant.oneRun': () => '没有添加任何故障，因为第一次运行不含故障：请增大 `runs`，或设置 `faults: false`',
  'invariant.runsOfOne': () =>
    'assertHolds：单个故事不接受选项 "runs"；要搜索它，请用 await assertInvariant(name, { story, claim, runs })',
  'invariant.arguments': () => 'assertHolds：应有两个参数，例如 assertHolds(story, { claim })',
  'invariant.planIds': (p) =>
    `${p.sentence}；如果这一步由 anyFaultPlan 生成，请把故事中的服务器告诉它，例如 anyFaultPlan({ ids: [${p.ids.join(', ')}] })`,
  'invariant.arbitrary': () =>
    'story：应为一个故事，实为 arbitrary：请在测试中把它交给 assertHolds 或 invariant',
  'invariant.leftOver': (p) =>
    `${p.path}：导出项 “${p.name}” 不会被检查；请把它加入默认导出的 “claims”，或放进单独的文件`,
  'invariant.judged': (p) => [`${p.runs} 次运行`, ...p.judged].join('；'),
  'invariant.dropped': (p) => `生成的 ${p.stories} 个故事中有 ${p.dropped} 个没有结论；第一个：${p.reason}`,
  'invariant.found': (p) => `如预期在第 ${p.runs} 次运行中被违反；最短的故事有 ${p.steps} 步`,
  'invariant.notProgram': (p) =>
    `${p.path} 是不变式，不是程序：请使用 “zablab check ${p.path}” 或 “zablab fuzz ${p.path}”`,
  'invariant.shrinking': (p) => `被违反；正在缩短，还剩 ${p.steps} 步`,
};
