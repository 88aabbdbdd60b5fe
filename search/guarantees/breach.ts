/** Turns the failures that a search has shrunk into the entries of its table. */
import { electedLeader } from '../../model/index.ts';
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { whatOf } from '../added/answer.ts';
import { lastingMsOf } from '../added/ownFaults.ts';
import type { Found } from '../driver.ts';
import { addedKinds, kindsIn } from '../faultLimits.ts';
import { timesOf } from '../fewest/windows.ts';
import type { Drawn } from '../subject.ts';
import type { Counterexample } from '../tally.ts';
import { type Broken, type GuaranteeName, isClientGuarantee } from './guarantee.ts';
import type { Breach } from './table.ts';
import { guaranteeWords, type Target } from './words.ts';

const FAILING_DISK = ['failDisk', 'fillDisk'];

/** @returns What the shortest story of a failure breaks: the guarantee for which the search has kept it, and each other harm that it does. */
export function brokenBy({ group, drawn, story, examined }: Found): readonly Broken[] {
  const { broken, harm } = group.first;
  const verbs = addedKinds(story, drawn.kept);
  const own = broken?.name ?? harm;
  // An excuse is about one harm. A story with `breaks` may have an excuse for each.
  const isExcusable =
    broken?.excuse !== undefined || isClientGuarantee(own) || drawn.story.breaks !== undefined;
  const others = isExcusable ? [] : (examined?.harms ?? []).map(({ name }) => name);
  return [...new Set<GuaranteeName>([...(own === undefined ? [] : [own]), ...others])].map((name) => ({
    name,
    faults: verbs.length,
    needsFailingDisk: verbs.some((verb) => FAILING_DISK.includes(verb)),
    ...(broken?.excuse && { excuse: broken.excuse }),
  }));
}

/** Needs no run, so it also works for merged results and after an interruption. */
export function unshrunkBreach({
  index,
  broken,
  drawn,
}: Pick<Counterexample, 'index' | 'broken' | 'drawn'>): Breach {
  const verbs = kindsIn(drawn.story.steps.slice(drawn.kept), []);
  return {
    ...broken,
    run: index,
    verbs,
    faultsText: guaranteeWords('faults', { verbs }),
    cause: null,
    capsule: null,
  };
}

/** @returns The added faults in the order in which they happen. A single one has room for its servers and its length. */
export function faultsOf({ story, kept }: Drawn): Pick<Breach, 'verbs' | 'faultsText'> {
  const [times, { servers }] = [timesOf(story), castOf(story)];
  const faults = story.steps
    .flatMap((step, index) => {
      const [verb] = index < kept ? [] : kindsIn([step], servers);
      return verb === undefined ? [] : { verb, step, atUs: times[index] ?? Number.MAX_SAFE_INTEGER };
    })
    .toSorted((a, b) => a.atUs - b.atUs);
  const verbs = faults.map(({ verb }) => verb);
  const [only] = faults;
  if (only === undefined || faults.length > 1)
    return { verbs, faultsText: guaranteeWords('faults', { verbs }) };
  const { verb, step, atUs } = only;
  const fault = { verb, target: targetOf(story, step, atUs), forUs: 1_000 * lastingMsOf(step) };
  return { verbs, faultsText: guaranteeWords('fault', fault) };
}

/** @returns Null if the step names a link, a message or a client. */
function targetOf(story: Scenario, step: AuthoredStep, atUs: number): Target | null {
  const { verb, servers } = whatOf(step);
  if (
    !['kill', 'powerOff', 'restart', 'pause', 'clock', 'slowDisk', 'partition', ...FAILING_DISK].includes(
      verb,
    )
  )
    return null;
  const [first = ''] = servers;
  if (first === 'all' || (servers.length > 1 && servers.length === castOf(story).servers.length))
    return 'all';
  if (servers.length === 1 && (first === 'leader' || first === String(leaderBefore(story, atUs))))
    return 'leader';
  return servers.every((server) => /^\d+$/.test(server)) ? servers.map(Number) : null;
}

function leaderBefore(story: Scenario, atUs: number): number | null {
  const { run } = resolveScenario(story);
  const untilUs = Math.min(run.untilUs, atUs - 1);
  return electedLeader(playStory({ run: { ...run, untilUs } }, { parts: UNWATCHED }).run.world.states());
}
