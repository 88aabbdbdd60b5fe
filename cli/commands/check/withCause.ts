/** Adds to the first failure of a story what it needs, and the bugs to accept. */
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { bugTexts } from '../../output/report/inquiry.ts';
import type { Judged } from '../../output/report/record.ts';
import { forJudging, judgeAlone, judgeChangesOf } from '../../../scenarios/run/judge.ts';
import { TRIAL_EVENTS_MAX } from '../../../search/needs/neededParts.ts';
import { conditionOf } from '../../search/condition.ts';
import type { Context } from '../../terminal/context.ts';
import { withOtherDelays } from '../../../search/subjects/expectations.ts';
import { seedOfCase } from '../../../search/fuzz/fuzzCase.ts';
import type { Failure } from '../../../scenarios/run/failure.ts';
import { forBlame } from '../../../scenarios/run/knownBug.ts';
import type { RunDescription } from '../../../scenarios/story/resolve/resolved.ts';

interface PlayedStory {
  readonly run: RunDescription;
  readonly events: number;
  /** The first one that the story does not expect. A replay ends there. */
  readonly violation: Failure | null;
}

/** @param accepted - By the command; null if that takes no `--accept`. */
export async function withCause(
  record: Judged,
  story: Scenario,
  accepted: readonly string[] | null,
  context: Context,
  played?: PlayedStory,
): Promise<Judged> {
  const [first, ...others] = record.failures;
  if (first === undefined) return record;
  const condition = () => {
    const event = played?.violation?.event ?? played?.events ?? judgeAlone(story, TRIAL_EVENTS_MAX).events;
    // Blame has already saved the states before a violation.
    const saved = played?.violation ? forBlame(played.run, played.violation) : forJudging(story, event);
    return conditionOf(
      story,
      { event, atUs: first.atUs, saved },
      judgeChangesOf(saved, played?.violation),
      context,
    );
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
