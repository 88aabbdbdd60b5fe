/** When the faults of a user's story are in effect. The end of an added fault of the same family would end them, too. */
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { micros } from '../../story/syntax/latencyText.ts';
import { knownUs } from '../shrink/moments.ts';
import { actionIn, verbOf } from '../shrink/parts.ts';

export interface OwnFault {
  readonly family: string;
  readonly fromMs: number;
  readonly toMs: number;
}

const CUTS = ['partition', 'cut', 'bridge', 'ring', 'majoritiesRing', 'flap'];
const STOPS = ['kill', 'powerOff', 'restart', 'failDisk', 'fillDisk'];

/** @returns What the end of an added fault undoes. */
export function familiesOf(step: AuthoredStep): readonly string[] {
  const verb = verbOf(step);
  return CUTS.includes(verb) ? ['cut'] : STOPS.includes(verb) ? [verb, 'stop'] : [verb];
}

export const lastingMsOf = (step: AuthoredStep): number =>
  'for' in step ? micros(step.for ?? '0s') / 1_000 : 0;

/** @param steps - Without `then`. */
export const ownFaultsIn = (steps: readonly AuthoredStep[]): readonly OwnFault[] =>
  steps.flatMap((step, index): readonly OwnFault[] => {
    const family = familyOf(step);
    if (family === null) return [];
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

function familyOf(step: AuthoredStep): string | null {
  const verb = verbOf(step);
  if (CUTS.includes(verb)) return 'cut';
  if (['delay', 'dropPackets', 'pause', 'clock', 'slowDisk', 'failDisk', 'fillDisk'].includes(verb))
    return verb;
  if (verb !== 'kill' && verb !== 'powerOff') return null;
  // Which server is down, and when, is otherwise the same in each run, and added faults avoid it.
  const isCertain =
    'at' in step && [actionIn(step)[verb]].flat().every((one) => typeof one === 'number' || one === 'all');
  return isCertain ? null : 'stop';
}
