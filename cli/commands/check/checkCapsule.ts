/** Repeats a recorded failure. As with `zablab replay`, it is as expected if the same property is violated. */
import { moment, replayCapsule } from '../../../scenarios/index.ts';
import type { Context } from '../../terminal/context.ts';
import type { CheckedFile } from './checkedFiles.ts';
import { capsuleIn } from '../../files/storySource.ts';
import { fullName } from '../../output/propertyText.ts';
import { withKnownBugText } from '../../output/releaseText.ts';
import { knownBugOfReplay } from '../../files/brokenRun.ts';
import { type Candidate, plain, unplaced } from './checkResult.ts';
import { checkMessage } from './texts.ts';

export const capsuleCandidate = (
  { shown, open }: CheckedFile,
  folder: string,
  context: Context,
): Candidate => ({
  subject: 'capsule',
  shown,
  folder,
  run: async () => {
    const capsule = capsuleIn(open());
    const replayed = replayCapsule(capsule);
    const { breaks, isExact, fidelity, failure } = replayed;
    const knownBug = knownBugOfReplay(capsule, replayed);
    const { digest, seed, events } = capsule;
    const property = fullName(capsule.failure.property, context);
    const { percent } = fidelity;
    const endedAtUs = failure?.atUs ?? capsule.failure.atUs;
    const summary = isExact
      ? checkMessage('check.capsule', { property, at: moment(endedAtUs) })
      : checkMessage('check.capsuleMatched', { property, percent });
    return {
      ...plain,
      kind: breaks ? 'passed' : 'failed',
      failures: breaks
        ? []
        : [
            unplaced(
              capsule.failure.own === true
                ? context.text({ id: 'capsule.ownChanged', params: { property } })
                : context.text({
                    id: 'capsule.holds',
                    params: { property, objection: failure?.message ?? null },
                  }),
            ),
          ],
      summary: withKnownBugText(context.text(summary), knownBug, context),
      knownBug,
      details: context.text(checkMessage('check.output', { seed, digest, events })),
      endedAtUs,
      command: ['replay', shown],
    };
  },
});
