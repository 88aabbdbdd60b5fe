/** Branches of a user's story: its steps stay, and each fault that is added ends by itself. */
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { drawAddedAt, drawLastingMs } from '../added/faults.ts';
import type { Frame } from '../added/frame.ts';
import { drawAction } from './anyFaults.ts';
import { exposing } from './expose.ts';
import { interrupt } from './interrupt.ts';
import { within } from './freedom.ts';
import { QUIET_US, startOf } from './branch.ts';
import type { SpaceOfRuns } from './guidedSearch.ts';
import { drawWrite, writeLast } from './requests.ts';

const WRITE_PERCENT = 40;
/** The names of held messages continue after those of the run that is continued. */
const HELD_BEFORE = 10;

export const storySpace = (frame: Frame, watchesHarms: boolean): SpaceOfRuns => ({
  limits: frame,
  plain: (seed) => ({ story: { ...frame.story, seed }, kept: frame.story.steps.length }),
  begin: (seed) =>
    startOf(
      { ...frame.story, seed },
      {
        kept: frame.story.steps.length,
        expected: frame.expected,
        clients: 3,
        watchesHarms,
        watchesLeaders: frame.watchesLeaders,
        limits: frame,
      },
    ),
  open: (branch) => branch.playUntil(frame.endMs * 1_000, frame.eventsMax),
  disturb(branch, choices) {
    branch.add((at): readonly AuthoredStep[] => {
      const { world } = branch.run;
      const write = choices.chance(WRITE_PERCENT) ? drawWrite(branch, choices) : null;
      if (write !== null) return [{ at, ...write }];
      // Half of the faults are those of the model's own search, which look at the state.
      const [own] = choices.chance(50)
        ? within(frame).fault(branch, drawAction(branch, choices), 1_000 * drawLastingMs(frame, choices))
        : [];
      if (own !== undefined) return [{ at, ...own }];
      const aim = choices.chance(50) ? branch.actor : null;
      const [fault, ...ends] = drawAddedAt(
        frame,
        { atMs: Math.ceil((world.nowUs + 1) / 1_000), aim, number: HELD_BEFORE + branch.depth },
        choices,
      );
      return fault === undefined ? [] : [{ ...fault, at }, ...ends];
    });
  },
  interrupt: (branch, choices) => interrupt(within(frame), branch, choices),
  expose: exposing(within(frame)),
  leaveTo: within(frame).leaveTo,
  close(branch) {
    branch.playUntil(Math.max(frame.endMs * 1_000, branch.overUs), frame.eventsMax);
    branch.play({ quietUs: QUIET_US.brief, awaitsOwed: true });
    writeLast(branch);
  },
});
