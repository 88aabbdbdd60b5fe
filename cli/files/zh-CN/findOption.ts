import { alternatives, type Translation } from '../../../scenarios/index.ts';
import { harmNames } from '../../../scenarios/run/harm/harm.ts';
import type { english } from '../findOption.ts';

export const chinese: Translation<typeof english> = {
  'wrong.find': (p) =>
    p.suggestion === null
      ? `--find：应为 ${alternatives([...harmNames, ...(p.takesProperty ? ['某条性质的名称'] : [])], 'zh-CN')}，实为 “${p.word}”`
      : `--find：没有 “${p.word}”：是否想写 “${p.suggestion}”？`,
};
