/** Steps that name the error which they expect. Each is an expectation about the replies to its request. */
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import type { ZabRun } from '../runWith.ts';
import type { Entry } from './account.ts';
import { repliesTo } from './effects.ts';
import { inOneLine, plannedOf } from './steps.ts';
import { writtenPath } from '../../story/origin.ts';

/** @param faults - `added`: a search has added some. They may change any reply, so another one is left to a run without them. */
export function expectedErrorEntries(
  scenario: ResolvedScenario,
  run: ZabRun,
  faults: 'own' | 'added',
): readonly Entry[] {
  const { asked } = scenario;
  if (asked?.steps.some((step) => step.error !== undefined) !== true) return [];
  const planned = plannedOf(asked);
  return asked.steps.flatMap(({ error, ...step }, index): readonly Entry[] => {
    const actions = (planned.get(index) ?? []).flatMap((place) => scenario.run.steps[place]?.action ?? []);
    const replies = actions.flatMap((action) => (action.do === 'fault' ? repliesTo(action.fault, run) : []));
    // Without a reply, the entry of the step says why.
    if (error === undefined || replies.length === 0) return [];
    const errors = [error].flat();
    const text = { id: 'account.expectedError', params: { step: inOneLine(step), errors } } as const;
    const path = writtenPath(asked, ['steps', index]);
    const about = { kind: 'expectation', name: path.join(' '), path, text } as const;
    const other = replies.find((reply) => !errors.includes(reply));
    if (other === undefined) return [{ ...about, outcome: 'seen', ...(faults === 'added' && { runs: 0 }) }];
    const because = { id: 'account.otherReply', params: { error: other } } as const;
    return [{ ...about, outcome: faults === 'own' ? 'bad' : 'missed', because }];
  });
}
