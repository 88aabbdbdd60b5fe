/** What keeps ZAB's safety argument from ruling out a split brain in a story, with the faults that a search adds to it. */
import { isChecked, originOf } from '../../model/bugs/affected.ts';
import { bugsLeftOutOf } from '../../model/bugs/differences.ts';
import { bugRecords } from '../../model/bugs/lookup.ts';
import { unmodelledLosses } from '../../model/bugs/unmodelled.ts';
import type { ListedMember, StartArgument } from '../../model/configuration/configuration.ts';
import { leadershipUniqueness } from '../../model/properties/leadershipUniqueness.ts';
import { safetySteps } from '../../model/safetySteps.ts';
import { reconfigsIn } from '../../scenarios/run/account/askedMembers.ts';
import { breaksAny } from '../../scenarios/run/symptoms.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { allReleasesOf, fixesIn, variantsIn } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { ResolvedScenario, RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { faultsBehind } from '../../scenarios/story/resolve/resolveSteps.ts';
import { hindranceOf } from '../../sim/faults/fault.ts';
import { addedVerbs } from '../added/faults.ts';

/** How a story itself can give two quorums without a common server, or make that server forget. */
export type SetupGap = 'lists' | 'reconfig' | 'oracle' | 'disk';

/** The premises that do not hold. If all lists are empty, the protocol allows no split brain. */
export interface Gaps {
  readonly setup: readonly SetupGap[];
  /** Bugs that miscount a quorum or break a promise, so that two leaders can get one epoch. */
  readonly epochBugs: readonly string[];
  /** Bugs that lose an acknowledged transaction. Its leader can still commit it, when a later one has begun without it. The likeliest first. */
  readonly lossBugs: readonly string[];
  /** Releases whose bugs are not known. */
  readonly uncheckedReleases: readonly string[];
}

const OF_EPOCHS = ['quorum', 'overlap', 'once', 'promise', leadershipUniqueness.name];
/** A split brain is about histories, and not about the trees that they give. */
const OF_HISTORIES = safetySteps.filter((step) => step !== 'replay');

const losesCommits = (bug: string): boolean => breaksAny(bug, ['leader completeness']);

/** @param verbs - Of the faults that are added. */
export function gapsIn(story: Scenario, verbs = addedVerbs): Gaps {
  const resolved = resolveScenario(story);
  const { run, standIns = [] } = resolved;
  const releases = [...new Set([...allReleasesOf(run), ...standIns.map(({ own }) => own)])];
  const named = [...variantsIn(run), ...fixesIn(run), ...releases.flatMap(bugsLeftOutOf)];
  const causes = [...new Set(named.map((name) => originOf(name)?.name ?? name))]
    .filter(mayOccurIn(run, verbs))
    .filter((name) => breaksAny(name, [...OF_EPOCHS, ...OF_HISTORIES]) || unmodelledLosses.includes(name))
    .toSorted((a, b) => Number(losesCommits(b)) - Number(losesCommits(a)));
  // The other rules of an old release tell a reader little, and are named only if no bug is left.
  const proper = causes.filter((name) => originOf(name)?.kind !== 'rule');
  const bugs = proper.length > 0 ? proper : causes;
  return {
    setup: setupGapsIn(resolved),
    epochBugs: bugs.filter((bug) => breaksAny(bug, OF_EPOCHS)),
    lossBugs: bugs.filter((bug) => !breaksAny(bug, OF_EPOCHS)),
    uncheckedReleases: standIns.flatMap(({ own }) => (isChecked(own) ? [] : own)),
  };
}

export const rulesOutSplitBrain = ({ setup, epochBugs, lossBugs, uncheckedReleases }: Gaps): boolean =>
  setup.length + epochBugs.length + lossBugs.length + uncheckedReleases.length === 0;

const faultsOf = ({ steps }: RunDescription) =>
  steps.flatMap(({ action }) => (action.do === 'fault' ? faultsBehind(action.fault) : []));

/** Each `zoo.cfg` with which a server starts. */
const filesOf = (run: RunDescription) => [
  ...run.ensemble.servers.map(({ zooCfg }) => zooCfg),
  ...faultsOf(run).flatMap((fault) =>
    'argument' in fault ? ((fault.argument as StartArgument).zooCfg ?? []) : [],
  ),
];

/** Any two quorums of one list of members have a server in common, which remembers its promise unless its disk loses it. */
function setupGapsIn({ run, warnings }: ResolvedScenario): readonly SetupGap[] {
  const { servers, forceSync } = run.ensemble;
  const files = filesOf(run);
  const listOf = (members: readonly ListedMember[]): string =>
    members.map(({ id, role, weight, group }) => [id, role, weight, group].join()).join(' ');
  const has: Readonly<Record<SetupGap, boolean>> = {
    lists:
      new Set(files.map((file) => listOf(file?.servers ?? servers))).size > 1 ||
      files.some((file) => file?.standalone === true),
    reconfig: reconfigsIn(run).length > 0,
    oracle: warnings.some(
      ({ problem: { id, params } }) => id === 'zooCfg.keyIgnored' && params.key === 'oraclePath',
    ),
    disk:
      [forceSync, ...files.map((file) => file?.forceSync)].includes(false) ||
      faultsOf(run).some((fault) => hindranceOf(fault) === 'data'),
  };
  return (Object.keys(has) as SetupGap[]).filter((gap) => has[gap]);
}

/** A bug is left out only if its record names something that no run has. */
function mayOccurIn(run: RunDescription, verbs: readonly string[]): (bug: string) => boolean {
  const { servers, reconfigEnabled, isDynamic } = run.ensemble;
  const members = filesOf(run).flatMap((file) => file?.servers ?? servers);
  // The clients around an overlap change the members, if the ensemble allows that.
  const hasChanges = reconfigsIn(run).length > 0 || (reconfigEnabled ?? isDynamic) === true;
  const hasObservers = hasChanges || members.some(({ role }) => role === 'observer');
  const hasDiskErrors =
    verbs.some((verb) => verb === 'failDisk' || verb === 'fillDisk') ||
    faultsOf(run).some((fault) => ['writes', 'data'].includes(hindranceOf(fault)));
  return (bug) => {
    const { profile, needsObservers } = bugRecords.find(({ name }) => name === originOf(bug)?.name) ?? {};
    if (needsObservers === true && !hasObservers) return false;
    return profile === 'reconfig' ? hasChanges : profile !== 'disk' || hasDiskErrors;
  };
}
