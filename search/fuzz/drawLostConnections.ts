/** Faults of single clients of a story, each at one of its requests. A late commit is left to programs: it stalls all disks beyond `settle`. */
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { clientIn, isService } from '../../scenarios/story/resolve/clients.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { ms } from './disturbances/context.ts';
import { faultRecords } from '../../scenarios/story/verbs/faults.ts';
import { drawables, drawFault } from '../drawFault.ts';

/** Of 100 runs whose clients have sessions. */
const SHARE = 20;

const all = drawables({ loseReply: 7, loseRequest: 3, disconnect: 1, isolate: 1, commitLate: 0 }, 'clients');
const atAnyTime = all.filter(({ aim }) => aim === 'reply' || aim === 'either');
const atWrites = all.filter((drawable) => !atAnyTime.includes(drawable));

/** A stream of its own, so that the other runs stay as they are. @param endMs - All faults are over by then. */
export function drawLostConnections(
  steps: readonly AuthoredStep[],
  endMs: number,
  seed: string,
): readonly AuthoredStep[] {
  const choices = new RandomChoices(seed, 'client faults');
  const asking = steps.flatMap((step) => {
    const atMs = 'at' in step && isService(step) ? Math.floor(micros(step.at) / 1_000) : 0;
    const isWrite = ['create', 'set', 'delete', 'multi'].some((verb) => verb in step);
    return atMs > 0 && atMs + 10 < endMs ? [{ client: clientIn(step) ?? 1, atMs, isWrite }] : [];
  });
  if (asking.length === 0 || !choices.chance(SHARE)) return [];
  return Array.from({ length: choices.between(1, 4) }, (): AuthoredStep => {
    const { client, atMs, isWrite } = choices.pick(asking);
    const [before, during] = [ms(atMs - 1), ms(atMs + choices.below(10))];
    const isAtWrite = isWrite && choices.chance(70);
    const drawable = choices.pick(isAtWrite ? atWrites : atAnyTime);
    const forMs =
      faultRecords[drawable.verb].end === null
        ? 0
        : choices.between(1, Math.min(endMs - atMs - 10, choices.pick([300, 3_000, 12_000])));
    const [fault] = drawFault(drawable, { choices, ids: [], client, lasting: () => ({ for: ms(forMs) }) });
    return { at: isAtWrite ? before : during, ...fault };
  });
}
