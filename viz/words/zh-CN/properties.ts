/** Words about properties and about what broke: Chinese. */
import { grouped } from '../../../scenarios/text/format.ts';
import type { propertiesInEnglish } from '../properties.ts';

export const propertiesInChinese: typeof propertiesInEnglish = {
  now: '此刻',
  wholeRun: '整个运行',
  standings: {
    holds: '成立',
    broken: '被破坏',
    notExercised: '未经检验',
    pending: '尚未到期',
    reached: '遇到',
    notReached: '没有遇到',
  },
  heldIn: ({ cases }) => `成立（检验 ${grouped(cases)} 次）`,
  groups: { broken: '被破坏', always: '始终成立', eventually: '终将成立', reached: '运行可能遇到的情形' },
  moods: {
    always: '每一刻都成立',
    eventually: '在期限内成立',
    sometimes: '可能出现：从未遇到它的运行，并没有检验过它',
  },
  summary: ({ held, notExercised, broken, reached, places }) =>
    `这次运行中 ${held} 个性质成立，${notExercised} 个未经检验，${broken} 个被破坏；${places} 种情形中遇到了 ${reached} 种。`,
  jumpToBreach: '跳到被破坏的时刻',
  jumpTo: ({ time }) => `跳到 ${time}`,
  withValues: ({ sentence, values }) => `${sentence.replace(/。$/, '')}（${values}）。`,
  property: '性质',

  chain: ({ count }) => `原因，共 ${count} 步`,
  holds: ({ property }) => `这里没有被破坏：${property}`,
  notChecked: ({ property }) => `在别的运行中，只有它自己的测试才能检查：${property}`,
  brokeAt: ({ time }) => `在记录的那次运行中，它在 ${time} 被破坏`,
  recorded: ({ zablab }) => `由 zablab ${zablab} 发现。这就是记录的那次运行。`,
  byMeaning: ({ zablab, percent }) =>
    `由 zablab ${zablab} 发现。这个版本的运行过程与它不同，所以重放了当时的随机决定，其中 ${percent}% 仍然适用。这次运行不能改动。`,
  changedRun: ({ zablab }) => `由 zablab ${zablab} 发现，之后有改动：这是另一次运行。`,
  cutShort: ({ time }) => `显示到 ${time} 为止。`,
};
