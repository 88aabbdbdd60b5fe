/** After changes of the members only the run knows which servers a quorum needs. A `settle` without one of them checks no recovery. */
import { containsQuorum, pendingOf } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { settledIn } from './convergence.ts';
import type { Swarm } from './swarm.ts';

export interface DrawnCase {
  readonly swarm: Swarm;
  readonly story: Scenario;
}

/** By then the servers that `settle` starts have read their configurations. */
const BOOT_US = 100_000;
const EVENTS_MAX = 200_000;

/**
 * Plays the first act, if the members change and some servers are not settled.
 *
 * @returns The same case, in which the voters that a settled server needs are settled, too; null if none is missing.
 */
export function withLiveCore({ swarm, story }: DrawnCase): DrawnCase | null {
  const { servers, observers, spare } = swarm;
  if (spare === undefined || swarm.core.length === servers + observers + spare) return null;
  const { run: description } = resolveScenario(story);
  const untilUs = settledIn(story, swarm).busyMs * 1_000 + BOOT_US;
  const { run } = playStory(
    { run: { ...description, untilUs } },
    { eventsMax: EVENTS_MAX, parts: { isUnchecked: true, isIncomparable: true, skipsOutages: true } },
  );
  const running = swarm.core.flatMap((id) => serverAt(run.world.states(), id) ?? []);
  const ids = running.map(({ id }) => id);
  const needed = running
    .flatMap((server) => [server.config.membership, pendingOf(server) ?? server.config.membership])
    .flatMap(({ quorum }): readonly ProcessId[] => (containsQuorum(quorum, ids) ? [] : quorum.voters));
  const core = [...new Set([...swarm.core, ...needed])].toSorted((a, b) => a - b);
  if (core.length === swarm.core.length) return null;
  const steps = story.steps.map((step) => ('settle' in step ? { ...step, settle: core } : step));
  const wider = { swarm: Object.freeze({ ...swarm, core }), story: { ...story, steps } };
  // Those that were added may know another configuration.
  return withLiveCore(wider) ?? wider;
}
