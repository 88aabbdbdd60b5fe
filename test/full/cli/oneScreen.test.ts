import { expect, it } from 'vitest';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { zablab } from '../../cli/terminal.ts';

it.each(['en', 'zh-CN'])('nine teaching stories of ten fit on 40 lines of 80 columns (%s)', async (lang) => {
  const long: string[] = [];
  for (const { name } of stories)
    if ((await zablab(['run', name, '--lang', lang])).out.trimEnd().split('\n').length > 40) long.push(name);
  expect(long.length, long.join()).toBeLessThanOrEqual(stories.length / 10);
});
