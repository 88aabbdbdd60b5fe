/** The expectations of a story in a search. They are judged in the runs that have no added faults. */
import type { Account } from '../../scenarios/run/account/account.ts';
import { conditionsProperty } from '../../scenarios/run/account/conditions.ts';
import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { say } from '../../scenarios/text/message.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { numberIn } from '../subject.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { changed } from '../../scenarios/story/parts.ts';

export const hasExpectations = ({ expect = [], breaks = [], steps }: Scenario): boolean =>
  expect.length + breaks.length > 0 ||
  steps.some((step) => 'expect' in step || 'waitFor' in step || step.error !== undefined);

export const withoutExpectations = (story: Scenario): Scenario =>
  changed(story, {
    expect: undefined,
    breaks: undefined,
    steps: story.steps
      .filter((step) => !('expect' in step))
      .map((step) => changed(step, { error: undefined })),
  });

/** Beside one run of this many, the story is played without added faults. */
const EVERY = 5;

/**
 * A story that names its seed or its decisions, or expects a violation, is about one run.
 *
 * @param seed - Of a run of a search. @returns The expectations of the story under the delays of that run; for most runs, nothing.
 */
export function withOtherDelays(own: Scenario, seed = '1'): Account {
  const isOfOneRun = own.seed !== undefined || own.decisions !== undefined || (own.breaks ?? []).length > 0;
  if (isOfOneRun || numberIn(seed) % EVERY !== 0 || !hasExpectations(own)) return [];
  const resolved = resolveScenario(migrated({ ...own, seed }));
  // Only the expectations of this run count.
  const isUnchecked = !resolved.run.steps.some(
    ({ action }) =>
      action.do === 'expect' && ['reached', 'breaks', 'holds'].includes(action.expectation.kind),
  );
  const parts = { isIncomparable: true, isUnchecked, properties: isUnchecked ? [conditionsProperty] : [] };
  return judgeStory(resolved, { parts }).account.flatMap((entry): Account => {
    if (entry.kind !== 'expectation' || entry.outcome === 'missed') return [];
    if (entry.outcome === 'seen') return [{ ...entry, runs: 1 }];
    const sentenceIn = (language: Language): string =>
      say({ id: 'account.withSeed', params: { seed, sentence: remarkText(entry, language) } }, language);
    const text = { en: sentenceIn('en'), 'zh-CN': sentenceIn('zh-CN') };
    return [
      {
        kind: 'run',
        name: `delays ${entry.name}`,
        topic: 'otherDelays',
        of: entry.name,
        outcome: 'bad',
        text,
        ...(entry.path && { path: entry.path }),
      },
      { ...entry, outcome: 'seen', runs: 1 },
    ];
  });
}
