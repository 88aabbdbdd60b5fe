/** What a long run has harmed. The search for its bug runs the story many times, so `run` says this first. */
import { breachesOf, failureOf } from '../../../scenarios/run/failure.ts';
import { forBlame } from '../../../scenarios/run/knownBug.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { allHarmsOf, toldHarm } from '../../../search/damage/inquiry.ts';
import { isWithinReach } from '../../../search/damage/mistake.ts';
import { noteHarms } from '../../stories/early.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';

/** Prints nothing if the story expects its violations. */
export function printHarmEarly(
  shown: string,
  scenario: ResolvedScenario,
  ended: ZabRun,
  context: Context,
): void {
  const first = failureOf(ended, undefined, breachesOf(scenario.run));
  if (first === null || !isWithinReach(scenario.run, first)) return;
  const harms = allHarmsOf({ ...scenario, run: forBlame(scenario.run, first) }).map(toldHarm);
  const [harm] = harms;
  if (harm === undefined) return;
  noteHarms(shown, harms, context);
  const params = { text: harm.text[context.language] };
  context.io.stderr.write(`${oneLine(context.text({ id: 'progress.harms', params }))}\n`);
}
