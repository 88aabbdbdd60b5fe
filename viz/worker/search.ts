/** Searches for a failure. It never gives way: the page starts a worker for it, and ends that worker to stop it. */
import { bugNamed } from '../../model/bugs/lookup.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { drive, type Found, inThisThread } from '../../search/driver.ts';
import { optionsOfBug } from '../../search/fuzz/swarm.ts';
import { withGuidedRuns } from '../../search/guided/guidedRuns.ts';
import { GUIDED_EVENTS, modelSpace } from '../../search/guided/modelSpace.ts';
import { smallEnsemble } from '../../search/guided/smallEnsemble.ts';
import { withoutClaims } from '../../search/shrink/shrink.ts';
import type { Subject } from '../../search/subject.ts';
import { asking, namesOfBug } from '../../search/subjects/asking.ts';
import { modelSubject } from '../../search/subjects/stories.ts';
import { type FoundStory, rules, type SearchRequest, type SearchState } from '../trace/searching.ts';

/** About two seconds of shrinking. A limit on time would give each machine another story. */
const SHRINK_EVENTS = 250_000;

/** @param report - Called after each run, and after each candidate of the shrinker. */
export async function search(
  { bug, seed, runs: runsMax }: SearchRequest,
  report: (state: SearchState) => void,
): Promise<SearchState> {
  const rule = rules.find((one) => one.bug === bug);
  const subject = rule ? smallEnsemble(rule.servers, [bug], rule.find) : subjectOf(bug);
  const plan = { seed, first: 0, runs: runsMax, endsAtFailure: rule === undefined };
  let state: SearchState = { runs: 0, faults: 0, failed: 0 };
  let spent = 0;
  const { failures } = await drive(subject, plan, {
    play: () =>
      inThisThread(subject, plan, ({ runs, faults, groups }) => {
        report((state = { runs, faults, failed: groups.reduce((sum, group) => sum + group.runs, 0) }));
        return true;
      }),
    shrink: (drawn, property, options) =>
      subject.shrink(drawn, property, {
        ...options,
        isOver: () => spent > SHRINK_EVENTS,
        onProgress: ({ steps, events, attempts: played }) => {
          spent = played * events;
          const attempts = (state.shrinking?.attempts ?? 0) + 1;
          report((state = { ...state, shrinking: { from: drawn.story.steps.length, steps, attempts } }));
        },
      }),
  });
  const [first] = failures;
  if (first === undefined) return { ...state, found: null };
  const shrinking = state.shrinking && { ...state.shrinking, steps: first.story.steps.length };
  return { ...state, ...(shrinking && { shrinking }), found: storyOf(first, bug) };
}

/** Any other bug may need sessions, snapshots or a reconfiguration, so it gets the runs of `zablab fuzz`, except for the programs. */
function subjectOf(name: string): Subject {
  const bug = bugNamed(name);
  if (bug === null) return smallEnsemble(3, []);
  // A newcomer should see this bug alone, so the open bugs are fixed, and an old release runs only if the bug needs it.
  const { variants = [] } = optionsOfBug(bug);
  const release = bug.needsRelease && { release: bug.release };
  const options = { profile: 'all', bugs: 'fixed', variants, ...release } as const;
  const guide = {
    space: modelSpace(options),
    events: GUIDED_EVENTS,
    find: undefined,
    share: 'some',
  } as const;
  return asking(withGuidedRuns(modelSubject(options), guide), { about: 'model', asked: namesOfBug(bug) });
}

function storyOf({ story, examined }: Found, bug: string): FoundStory {
  if (examined === null) throw new Error('the run that has failed does not fail again');
  return {
    link: storyToLink({ ...withoutClaims(story), name: 'fuzz' }),
    fix: { variants: (story.ensemble.variants ?? []).filter((name) => name !== bug).join() },
  };
}
