/** `run` and `check` play each case of a story, and report one. */
import { setImmediate } from 'node:timers/promises';
import { badIn, remarkText, say } from '../../api/index.ts';
import { missedIn } from '../../scenarios/run/account/account.ts';
import type { Context } from '../terminal/context.ts';
import type { Changes } from '../files/changes.ts';
import { resultOfStory } from './prepareRun.ts';
import { casesIn, type Input } from './storySource.ts';
import { outageOf, worstCase } from '../../scenarios/run/written/worstCase.ts';

/** @returns The worst case, and lines about it and the others. */
export async function decidingCase(given: Input, changes: Changes, { language }: Context) {
  const cases = casesIn(given, changes);
  const played = [];
  for (const found of cases.filter(({ label }) => label !== undefined)) {
    await setImmediate();
    const result = resultOfStory(found, changes);
    played.push({ found, result, verdict: result.verdict, ...outageOf(result) });
  }
  const worst = worstCase(played);
  if (worst === undefined) return { input: given, found: cases[0], lines: [], cases: undefined };
  const { found, result, outageUs } = worst;
  const remark = badIn(result.account)[0] ?? missedIn(result.account)[0];
  const endless = played.flatMap((one) => (one.isEndless ? (one.found.name ?? []) : []));
  const { name = '', label = { en: name } } = found;
  const red = played.flatMap((one) => (one.verdict === 'passed' ? [] : (one.found.name ?? [])));
  return {
    input: 'case' in given ? given : { ...given, case: name, shown: `${given.shown}#${name}` },
    found,
    lines: [
      ...(remark === undefined ? [] : [remarkText({ ...remark, label }, language)]),
      say({ id: 'site.cases', params: { all: played.length, red, endless, name, outageUs } }, language),
    ],
    cases: played.map((one) => ({
      name: one.found.name,
      verdict: one.verdict,
      outageMs: one.outageUs / 1_000,
      ...(one.isEndless && { hasEndlessOutage: true }),
    })),
  };
}
