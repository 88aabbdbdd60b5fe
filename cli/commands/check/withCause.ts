/** Adds to the first failure of a story what it needs, and the bugs to accept. */
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { bugTexts } from '../../output/report/inquiry.ts';
import type { Judged } from '../../output/report/record.ts';
import { judgeAlone, judgeChangesOf } from '../../../scenarios/run/judge.ts';
import { TRIAL_EVENTS_MAX } from '../../../search/needs/neededParts.ts';
import { conditionOf } from '../../search/condition.ts';
import type { Context } from '../../terminal/context.ts';
import { withOtherDelays } from '../../../search/subjects/expectations.ts';
import { seedOfCase } from '../../../search/fuzz/fuzzCase.ts';

/** @param accepted - By the command; null if that takes no `--accept`. @param known - The events of its run, if it has been played. */
export async function withCause(
  record: Judged,
  story: Scenario,
  accepted: readonly string[] | null,
  context: Context,
  known?: number,
): Promise<Judged> {
  const [first, ...others] = record.failures;
  if (first === undefined) return record;
  const condition = () => {
    const event = known ?? judgeAlone(story, TRIAL_EVENTS_MAX).events;
    return conditionOf(story, { event, atUs: first.atUs }, judgeChangesOf(story, event), context);
  };
  const { toAccept, ...needs } = bugTexts(first, context).length > 0 ? {} : await condition();
  const bugs = toAccept?.bugs ?? first.inquiry?.mistake?.known?.names;
  const told = {
    ...first,
    ...needs,
    ...(accepted && bugs && { toAccept: { bugs, before: accepted, needsNoFault: true } }),
  };
  return { ...record, failures: [told, ...others] };
}

/** The same for a search whose first failure is an expectation that is not met with other delays. */
export async function withCauseOfDelays(
  record: Judged,
  story: Scenario,
  {
    seed,
    runs,
    accept,
  }: { readonly seed: string; readonly runs: number; readonly accept: readonly string[] },
  context: Context,
): Promise<Judged> {
  const name = record.failures[0]?.name;
  const isOfDelays = record.account.some((entry) => entry.name === name && entry.topic === 'otherDelays');
  for (let run = 0; isOfDelays && run < runs; run++)
    if (withOtherDelays(story, seedOfCase(seed, run)).some((entry) => entry.name === name))
      return await withCause(record, { ...story, seed: seedOfCase(seed, run) }, accept, context);
  return record;
}
