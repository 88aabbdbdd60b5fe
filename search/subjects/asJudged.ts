/** Shrinks the run of a row in the table of known bugs, so that its story has the bug and the harm of that row. No fault is added. */
import type { Judgement } from '../../scenarios/run/account/knownBugSeen.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { graceEndUs, withFixOf } from '../../scenarios/run/knownBug.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { EVENTS_MAX } from '../damage/mistake.ts';
import type { ShrinkOptions } from '../shrink/shrink.ts';
import type { Subject } from '../subject.ts';

type Accepts = NonNullable<ShrinkOptions['accepts']>;

export async function shrunkAsJudged(
  subject: Subject,
  { bug, harm }: Judgement,
  ...[drawn, property, { find: _find, ...options }]: Parameters<Subject['shrink']>
): Promise<Awaited<ReturnType<Subject['shrink']>>> {
  // A run without a leader is an outage by itself.
  const harms = harm === null || property === LEADERLESS ? [] : [harm];
  const [effect = property] = harms.map(propertyOfHarm);
  const hasBug: Accepts = (run, { atUs }) => {
    const untilUs = property === LEADERLESS ? run.untilUs : graceEndUs({ names: [effect], atUs }, run);
    const fixed = withFixOf({ names: [bug] }, { ...run, untilUs: Math.max(atUs, untilUs) });
    const how = { property: effect, parts: checkingOnly(effect), eventsMax: EVENTS_MAX };
    return playStory({ run: fixed }, how).failure === null;
  };
  const hasHarm = (run: RunDescription): boolean =>
    (harmsOf({ run }, { eventsMax: EVENTS_MAX })[0]?.name ?? null) === harm;
  const short = await subject.shrink(drawn, property, { ...options, harms, accepts: hasBug });
  if (short === null || drawn.program !== undefined || hasHarm(resolveScenario(short.story).run))
    return short;
  const hasBoth: Accepts = (run, failure) =>
    hasHarm({ ...run, untilUs: failure.atUs }) && hasBug(run, failure);
  return (await subject.shrink(drawn, property, { ...options, harms, accepts: hasBoth })) ?? short;
}
