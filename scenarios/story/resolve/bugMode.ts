/**
 * Whether a story runs with the bugs that are open in every release of ZooKeeper. A story that names a release gets that release as it is; another one
 * gets the newest rules with these bugs fixed, so that a violated property is news. `docs/decisions/0005` says why.
 */
import type { BugMode } from '../../../model/index.ts';
import type { Scenario } from '../authored/scenario.ts';

type Naming = Pick<Scenario, 'bugs' | 'ensemble' | 'steps'>;

export function bugModeOf(scenario: Naming): BugMode {
  const said = scenario.ensemble.bugs ?? scenario.bugs;
  return said ?? (namesRelease(scenario) ? 'as-released' : 'fixed');
}

/** For the ensemble, for a server, or for a start. */
function namesRelease({ ensemble, steps }: Naming): boolean {
  const { servers } = ensemble;
  return (
    ensemble.release !== undefined ||
    (Array.isArray(servers) && servers.some((server) => typeof server !== 'number' && 'release' in server)) ||
    steps.some((step) => 'release' in step && ('start' in step || 'restart' in step))
  );
}
