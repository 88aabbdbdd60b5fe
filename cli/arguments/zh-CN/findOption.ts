import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { alternatives } from '../../../scenarios/text/format.ts';
import { harmsInChinese } from '../../../search/damage/zh-CN/harmWords.ts';
import { harmNames } from '../../../scenarios/run/harm/harm.ts';
import type { english } from '../findOption.ts';

export const chinese: Translation<typeof english> = {
  'wrong.find': (p) =>
    p.suggestion === null
      ? `--find：应为 ${alternatives([...harmNames, '某条性质的名称'], 'zh-CN')}，实为 “${p.word}”`
      : `--find：没有 “${p.word}”：是否想写 “${p.suggestion}”？`,
  'find.notViolated': (p) => `${p.word}：这次运行没有违反 “${p.property}”`,
  'find.noHarm': (p) =>
    `${p.word}：这个故事中没有出现${harmsInChinese.names[p.harm]}；继续寻找：${p.command}`,
};
