/** When the faults of a user's story are in effect. An added restart would end one. */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { knownUs } from '../shrink/moments.ts';
import { actionIn, verbOf } from '../../scenarios/story/parts.ts';
import { endsOf } from '../../scenarios/story/verbs/faults.ts';

export interface OwnFault {
  readonly family: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** @returns What the end of a fault undoes: all cuts, all that stops a server, or faults of the same verb. */
export function familyOf(step: AuthoredStep): string {
  const verb = verbOf(step);
  if (verb === 'restart' || endsOf(verb).includes('restart')) return 'stop';
  return verb !== 'isolate' && endsOf(verb).includes('heal') ? 'cut' : verb;
}

export const lastingMsOf = (step: AuthoredStep): number =>
  'for' in step ? micros(step.for ?? '0s') / 1_000 : 0;

/** @param steps - Without `then`, except below a wait. */
export const ownFaultsIn = (steps: readonly AuthoredStep[]): readonly OwnFault[] =>
  steps.flatMap((step, index): readonly OwnFault[] => {
    if (!mayBeEnded(step)) return [];
    const family = familyOf(step);
    const us = knownUs(step);
    if (us === null) return [{ family, fromMs: 0, toMs: Number.POSITIVE_INFINITY }];
    const end = family === 'cut' ? 'heal' : family === 'stop' ? 'start' : null;
    const endsUs = steps
      .slice(index)
      .flatMap((one) => (end !== null && actionIn(one)[end] === 'all' ? (knownUs(one) ?? []) : []));
    const toUs =
      'for' in step ? us + lastingMsOf(step) * 1_000 : Math.min(...endsUs.filter((endUs) => endUs >= us));
    return [{ family, fromMs: us / 1_000, toMs: toUs / 1_000 }];
  });

/** A held message has a name of its own. */
function mayBeEnded(step: AuthoredStep): boolean {
  const verb = verbOf(step);
  if (verb === 'hold' || endsOf(verb).length === 0) return verb === 'clock';
  if (familyOf(step) !== 'stop') return true;
  // Which server is down, and when, is otherwise the same in each run, and added faults avoid it. They can only delay a step below a wait.
  const isCertain =
    ('at' in step || 'then' in step) &&
    [actionIn(step)[verb]].flat().every((one) => typeof one === 'number' || one === 'all');
  return !isCertain;
}
