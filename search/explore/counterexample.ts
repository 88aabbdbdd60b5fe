/** What a search found, as a story that any other command can run. */
import { AssertionError, type Fault } from '../../sim/index.ts';
import type { AuthoredAction, AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { bugModeOf } from '../../scenarios/story/resolve/bugMode.ts';
import { decisionText } from '../../scenarios/story/syntax/decisionText.ts';
import { duration } from '../../scenarios/text/format.ts';
import type { TimedPath } from './replayPath.ts';
import type { Cast } from './moves.ts';

/** How long the story continues after its last step: the violation happens in that step. */
const REST_US = 1_000;

export function storyOfPath(
  story: Scenario,
  { faults, decisions, endUs }: TimedPath,
  cast: Pick<Cast, 'servers'>,
): Scenario {
  const { expect: _expect, breaks: _breaks, ...others } = story;
  const forced = decisions.map(({ meaning, value }) => decisionText(meaning, value, cast));
  const places = new Set(forced.map(placeOf));
  return {
    ...others,
    bugs: bugModeOf(story),
    steps: [
      ...story.steps,
      ...faults.map(({ atUs, fault }): AuthoredStep => ({ at: duration(atUs), ...authored(fault) })),
    ],
    // The story may have decisions for the time after its end.
    decisions: [...(story.decisions ?? []).filter((own) => !places.has(placeOf(own))), ...forced],
    until: duration(endUs + REST_US),
  };
}

/** @returns What a decision is about: `queue 2 sync #1`. */
const placeOf = (decision: string): string => decision.replace(/:.*/, '');

/** Only what a search does (`moves.ts`). */
function authored(fault: Fault): AuthoredAction {
  switch (fault.kind) {
    case 'start':
      return { start: Number(fault.process) };
    case 'kill':
      return { kill: fault.process as number };
    case 'powerOff':
      return { powerOff: fault.process as number };
    case 'partition':
      return { partition: fault.sides as readonly (readonly number[])[] };
    case 'heal':
      return { heal: 'all' };
    case 'command': {
      const { path, value } = fault.command as { readonly path: string; readonly value: string };
      return { write: { through: fault.about as number, path, value, session: 'kept' } };
    }
    default:
      throw new AssertionError('a search makes no other faults');
  }
}
