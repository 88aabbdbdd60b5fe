/** The expectations of a story in a search. They are judged in the runs that have no added faults. */
import type { Failure } from '../../run/failure.ts';
import { runScenario } from '../../run/run.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import type { Language } from '../../text/language.ts';
import { say } from '../../text/message.ts';
import { changed } from '../shrink/parts.ts';

/** Stands in place of a property's name when an expectation is not met. */
export const EXPECTED = 'expectations of the story';

export const hasExpectations = ({ expect = [], breaks = [], steps }: Scenario): boolean =>
  expect.length + breaks.length > 0 || steps.some((step) => 'expect' in step);

export const withoutExpectations = (story: Scenario): Scenario =>
  changed(story, {
    expect: undefined,
    breaks: undefined,
    steps: story.steps.filter((step) => !('expect' in step)),
  });

/** Runs the story. @returns The first expectation that is not met, and its text in each language; null if all are. */
export function unmetIn(
  story: Scenario,
): (Readonly<Record<Language, string>> & { readonly failure: Failure }) | null {
  const { expectations, events, endedAtUs } = runScenario(resolveScenario(story));
  const unmet = expectations.find(({ met }) => !met);
  if (unmet === undefined) return null;
  const { text, found } = unmet;
  const en = `not met: ${say(text, 'en')}${found === null ? '' : `; found: ${say(found, 'en')}`}`;
  return {
    en,
    'zh-CN': `未满足：${say(text, 'zh-CN')}${found === null ? '' : `；实际：${say(found, 'zh-CN')}`}`,
    failure: { property: EXPECTED, own: true, event: events, atUs: endedAtUs, message: en },
  };
}
