/** What a long run has harmed. The search for its bug runs the story many times, so `run` says this first. */
import { breachesOf, failureOf } from '../../../scenarios/run/failure.ts';
import { forBlame } from '../../../scenarios/run/knownBug.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { allHarmsOf, harmText } from '../../../search/damage/inquiry.ts';
import { EVENTS_MAX } from '../../../search/damage/mistake.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';

/** Prints nothing if the story expects its violations. */
export function printHarmEarly(scenario: ResolvedScenario, ended: ZabRun, context: Context): void {
  const first = failureOf(ended, undefined, breachesOf(scenario.run));
  if (first === null || first.event > EVENTS_MAX) return;
  const [harm] = allHarmsOf({ ...scenario, run: forBlame(scenario.run, first) });
  if (harm === undefined) return;
  const params = { text: harmText(harm)[context.language] };
  context.io.stderr.write(`${oneLine(context.text({ id: 'progress.harms', params }))}\n`);
}
