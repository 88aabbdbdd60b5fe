/** Whether the protocol rules out a split brain in a story, whatever faults a search adds. */
import type { ListedMember, StartArgument } from '../../model/configuration/configuration.ts';
import { fixesAfter } from '../../model/index.ts';
import { leadershipUniqueness } from '../../model/properties/leadershipUniqueness.ts';
import { breaksAny } from '../../scenarios/run/symptoms.ts';
import { diskHindranceOf } from '../../sim/faults/fault.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { faultsBehind } from '../../scenarios/story/resolve/resolveSteps.ts';
import { reconfigsIn } from '../../scenarios/run/account/askedMembers.ts';
import { allReleasesOf } from '../../scenarios/story/resolve/fixes.ts';

/** Any two quorums of one list of members have a server in common, which remembers its promise unless its disk loses it. */
export function allQuorumsMeet(story: Scenario): boolean {
  const { run, warnings } = resolveScenario(story);
  const { servers, forceSync, variants } = run.ensemble;
  const bugs = allReleasesOf(run).flatMap(fixesAfter);
  // A bug that is switched on, or that gives an old release two leaders, is no part of the protocol, and with an oracle one of two servers is a quorum.
  if (
    variants.length > 0 ||
    bugs.some((name) => breaksAny(name, [leadershipUniqueness.name])) ||
    warnings.some(({ problem: { id, params } }) => id === 'zooCfg.keyIgnored' && params.key === 'oraclePath')
  )
    return false;
  const faults = run.steps.flatMap(({ action }) => (action.do === 'fault' ? faultsBehind(action.fault) : []));
  const files = [
    ...servers.map(({ zooCfg }) => zooCfg),
    ...faults.flatMap((fault) =>
      'argument' in fault ? ((fault.argument as StartArgument).zooCfg ?? []) : [],
    ),
  ];
  const listOf = (members: readonly ListedMember[]): string =>
    members.map(({ id, role, weight, group }) => [id, role, weight, group].join()).join(' ');
  return (
    new Set(files.map((file) => listOf(file?.servers ?? servers))).size === 1 &&
    [forceSync, ...files.map((file) => file?.forceSync)].every((one) => one !== false) &&
    files.every((file) => file?.standalone !== true) &&
    reconfigsIn(run).length === 0 &&
    !faults.some((fault) => fault.kind === 'disk' && diskHindranceOf(fault.disk) === 'data')
  );
}
