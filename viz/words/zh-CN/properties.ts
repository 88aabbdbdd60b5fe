/** Words about properties and about what broke: Chinese. */
import { grouped } from '../../../scenarios/text/format.ts';
import type { propertiesInEnglish } from '../properties.ts';

export const propertiesInChinese: typeof propertiesInEnglish = {
  now: '此刻',
  wholeRun: '整个运行',
  standings: {
    holds: '成立',
    broken: '被违反',
    notExercised: '无可检查',
    pending: '尚未到期',
    reached: '已达到',
    notReached: '未达到',
  },
  heldIn: ({ cases }) => `成立（检查 ${grouped(cases)} 次）`,
  groups: { broken: '被违反', always: '安全性质', eventually: '活性性质', reached: '覆盖目标' },
  moods: {
    always: '必须每一刻都成立',
    eventually: '必须在期限内成立',
    sometimes: '一些运行应当达到的状态；没有达到不算违反',
  },
  summary: ({ held, undecided, notExercised, broken, reached, places }) =>
    `这次运行中 ${held} 个性质成立，${undecided === 0 ? '' : `${undecided} 个未定，`}${notExercised} 个无可检查，${broken} 个被违反；${places} 个覆盖目标中达到了 ${reached} 个。`,
  jumpToBreach: '跳到被违反的时刻',
  jumpTo: ({ time }) => `跳到 ${time}`,
  withValues: ({ sentence, values }) => `${sentence.replace(/。$/, '')}（${values}）。`,
  property: '性质',

  holds: ({ property }) => `这里没有被违反：${property}`,
  notChecked: ({ property }) => `这里没有检查，因为只有你自己的测试才能检查它：${property}`,
  brokeAt: ({ time }) => `在原来的运行中，这个性质在 ${time} 被违反`,
  recorded: ({ zablab }) => `由 zablab ${zablab} 发现。这就是原来的那次运行。`,
  byMeaning: ({ zablab, percent }) =>
    `由 zablab ${zablab} 发现。这个版本的运行过程与它不同${percent === null ? '' : `，所以重放了当时的随机决定，其中 ${percent}% 仍然适用`}。这次运行不能改动。`,
  changedRun: ({ zablab }) => `由 zablab ${zablab} 发现，之后有改动：这是另一次运行。`,
  cutShort: ({ time }) => `显示到 ${time} 为止。`,
};
