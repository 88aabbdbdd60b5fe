/** Branches of a user's story: its steps stay, and what is added is what any search adds to it. */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { drawAddedAt } from '../added/faults.ts';
import type { Frame } from '../added/frame.ts';
import { startOf } from './branch.ts';
import { QUIET_US, type SpaceOfRuns } from './guidedSearch.ts';
import { drawWrite, writeLast } from './requests.ts';

const WRITE_PERCENT = 40;

export const storySpace = (frame: Frame, watchesHarms: boolean): SpaceOfRuns => ({
  plain: (seed) => ({ story: { ...frame.story, seed }, kept: frame.story.steps.length }),
  begin: (seed) =>
    startOf(
      { ...frame.story, seed },
      { kept: frame.story.steps.length, expected: frame.expected, clients: 3, watchesHarms },
    ),
  open: (branch) => branch.playUntil(frame.endMs * 1_000, frame.eventsMax),
  disturb(branch, choices) {
    branch.add((at): readonly AuthoredStep[] => {
      const { world } = branch.run;
      const write = choices.chance(WRITE_PERCENT) ? drawWrite(branch, choices) : null;
      if (write !== null) return [{ at, ...write }];
      const aim = choices.chance(50) ? branch.actor : null;
      const [fault, ...ends] = drawAddedAt(
        frame,
        { atMs: Math.ceil((world.nowUs + 1) / 1_000), aim },
        choices,
      );
      return fault === undefined ? [] : [{ ...fault, at }, ...ends];
    });
  },
  close(branch) {
    branch.playUntil(Math.max(frame.endMs * 1_000, branch.overUs), frame.eventsMax);
    branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
    writeLast(branch);
  },
});
