/** Short stories, and their verdicts as one line. */
import { expect } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { remarkText } from '../../api/message.ts';
import { badIn, missedIn } from '../../scenarios/run/account/account.ts';

/** @param steps - Those after the start of three servers. */
export const storyOf = (steps: string, rest = 'until: 8s') =>
  resolveScenario(
    readStory(`{ zablab: 3, ensemble: { servers: 3 }, steps: [{ at: 0s, start: all }, ${steps}], ${rest} }`)
      .scenario,
  );

export function said(story: ReturnType<typeof storyOf>): string {
  const { account, verdict, isOk } = runScenario(story);
  expect(isOk).toBe(verdict === 'passed');
  const remarks = [...badIn(account), ...missedIn(account)];
  for (const remark of remarks) expect(remarkText(remark, 'zh-CN')).toMatch(/\p{Script=Han}/u);
  return [verdict, ...remarks.map((remark) => remarkText(remark, 'en'))].join(': ');
}

export const SESSION = '{ at: 1s, create: { path: /a } }';
