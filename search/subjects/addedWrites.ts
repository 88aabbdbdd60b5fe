/**
 * What a claim sees of the requests that a search adds. A sound claim may count writes or list znodes. Hiding the added requests would not do,
 * since zxids and versions still show them. So the faults of a run are played a second time without them.
 */
import type { ZabProcess } from '../../model/index.ts';
import { HELD, type Property } from '../../sim/index.ts';
import { isViolation } from '../../scenarios/run/ownFinding.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { clientFaultVerbs } from '../../scenarios/story/verbs/clientFaults.ts';
import { isFaultVerb } from '../../scenarios/story/verbs/faults.ts';
import { closingOf, type Frame } from '../added/frame.ts';
import { ms } from '../fuzz/disturbances/context.ts';
import { verbOf } from '../../scenarios/story/parts.ts';
import type { Drawn } from '../subject.ts';

const isOfServers = (step: AuthoredStep): boolean =>
  isFaultVerb(verbOf(step)) && !(verbOf(step) in clientFaultVerbs);

export const hasAddedRequests = ({ story, kept }: Drawn): boolean =>
  !story.steps.slice(kept).every(isOfServers);

/** @returns The story of the user with the seed and the faults of a run, until they are over. */
export function withOnly(
  what: 'faults' | 'faults and writes',
  { story, kept, branchOf }: Drawn,
  frame: Frame,
): Scenario {
  const added = story.steps
    .slice(kept)
    .filter((step) => isOfServers(step) || (what !== 'faults' && 'write' in step && 'at' in step));
  const overMs =
    branchOf === undefined ? closingOf(story) : Math.ceil(micros(story.until ?? '0s') / 1_000) + frame.waitMs;
  const steps = [...frame.story.steps, ...added];
  return { ...frame.story, seed: story.seed ?? '1', steps, until: ms(Math.max(overMs, frame.untilMs)) };
}

/** @returns The claim for a run with writes that its author does not know. It fails only if it has seen that a server lacks a write. */
export const onlyOfLoss = (claim: Property<ZabProcess>): Property<ZabProcess> => ({
  ...claim,
  observe(...seen) {
    try {
      const found = claim.observe(...seen);
      const readings = found !== null && isViolation(found) ? found.own.finding.readings : [];
      const lacks = readings.some(
        ({ name, values }) => /^has(?:OnDisk)?\(/.test(name) && values.includes('false'),
      );
      return lacks || found === HELD ? found : null;
    } catch {
      // It may parse the data of each write, for example.
      return null;
    }
  },
});
