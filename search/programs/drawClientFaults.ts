/** Faults of single clients of a program, each at one of its requests. */
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { ordinal } from '../../scenarios/text/format.ts';
import { drawables, drawFault } from '../drawFault.ts';

/** How many requests of one kind a program may make. */
const REQUESTS = [2, 5, 12, 30] as const;

const SHARES = { loseRequest: 1, loseReply: 2, commitLate: 1, disconnect: 1, isolate: 1 };

const OPERATIONS = {
  write: ['write', 'write', 'create', 'delete', 'multi'],
  request: ['write', 'read'],
  reply: ['request'],
  either: ['request'],
};

export function drawClientFaults(choices: RandomChoices, ids: readonly number[]): readonly AuthoredStep[] {
  const most = choices.pick(REQUESTS);
  const possible = drawables(SHARES, 'clients');
  // Sessions of programs last 4 s by default.
  const lasting = () => ({ for: `${choices.between(100, 9_000)}ms` });
  return Array.from({ length: choices.pick([0, 0, 1, 2, 4]) }, (): AuthoredStep => {
    const drawable = choices.pick(possible);
    const { aim = 'request' } = drawable;
    const isReply = aim === 'reply' || (aim === 'either' && choices.pick([false, true]));
    const on = `${isReply ? 'reply to ' : ''}${ordinal(choices.between(1, most))} ${choices.pick(OPERATIONS[aim])}`;
    return { at: '0s', on, ...drawFault(drawable, { choices, ids, lasting })[0] };
  });
}
