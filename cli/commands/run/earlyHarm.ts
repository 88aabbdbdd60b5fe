/** What a long run has harmed. The search for its bug runs the story many times, so `run` says this first. */
import { breachesOf } from '../../../scenarios/run/failure.ts';
import type { RunResult } from '../../../scenarios/run/runResult.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { byResult } from '../../../scenarios/run/propertyResults.ts';
import { allHarmsOf, harmText } from '../../../search/damage/inquiry.ts';
import { EVENTS_MAX } from '../../../search/damage/mistake.ts';
import { fullName } from '../../output/propertyText.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';

/** Prints nothing if the story expects its violations. */
export function printHarmEarly(scenario: ResolvedScenario, result: RunResult, context: Context): void {
  const expected = breachesOf(scenario.run);
  const [first] = byResult(result.properties)
    .violated.flatMap(({ name, found }) =>
      found === null || expected.includes(name) ? [] : [{ name, ...found }],
    )
    .toSorted((a, b) => a.event - b.event);
  if (first === undefined) return;
  const [harm] = first.event > EVENTS_MAX ? [] : allHarmsOf(scenario);
  const line =
    harm === undefined
      ? context.text({ id: 'progress.violates', params: { title: fullName(first.name, context) } })
      : context.text({
          id: 'progress.harms',
          params: { text: harmText(harm)[context.language] },
        });
  context.io.stderr.write(`${oneLine(line)}\n`);
}
