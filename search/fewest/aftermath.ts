/** Whether a harm heals: its story goes on for five minutes after the added faults have ended. */
import { EVENTS_MAX } from '../damage/mistake.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Drawn } from '../subject.ts';
import { knownUs } from '../shrink/moments.ts';
import { timesOf } from './windows.ts';
import { lastingMsOf } from '../added/ownFaults.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { duration } from '../../scenarios/text/format.ts';
import { propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { servingServers } from '../../scenarios/run/outages/service.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { lacks } from '../../scenarios/run/harm/lostWrite.ts';
import { znodesOf } from '../../model/index.ts';
import { isSameHash } from '../../model/server/database/tree.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { AssertionError } from '../../sim/assert.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { continued, takePendingSteps } from '../../scenarios/run/continuation.ts';
import { throws } from '../../sim/data/thrown.ts';

export interface Aftermath {
  readonly heals: boolean;
  /** The time of the step `settle` that was added, because the faults of a generated story need not end. */
  readonly settledUs: number | null;
  readonly atUs: number;
  /** Those that can commit a write. */
  readonly leaders: readonly ProcessId[];
  /** The lost write, and the servers that serve clients without it. */
  readonly lost: { readonly path: string; readonly servers: readonly ProcessId[] } | null;
  readonly hasDifferentData: boolean;
  /** Voters that serve no clients. */
  readonly absent: readonly ProcessId[];
}

const SECOND_US = 1_000_000;
const WAIT_US = 300 * SECOND_US;

/** Whether the user has steps after the harm, without which it does not heal. */
export function lastsAlone({ story, kept }: Drawn, harmUs: number): boolean {
  const steps = story.steps.filter((step, at) => at >= kept || (knownUs(step) ?? 0) <= harmUs);
  return (
    steps.length < story.steps.length && aftermathOf({ kept, story: { ...story, steps } })?.heals === false
  );
}

/** @returns Null if the run has too many events. */
export function aftermathOf({ story, kept }: Drawn): Aftermath | null {
  const times = timesOf(story);
  const endsUs = story.steps.map((step, index) => (times[index] ?? 0) + 1_000 * lastingMsOf(step));
  const overUs = SECOND_US * Math.ceil(Math.max(resolveScenario(story).run.untilUs, ...endsUs) / SECOND_US);
  const { servers } = castOf(story);
  const steps = [...story.steps, ...(kept === 0 ? [{ at: duration(overUs), settle: servers }] : [])];
  const resolved = resolveScenario({ ...story, steps, until: duration(overUs) });
  const run = continued(beginRun(resolved, checkingOnly(propertyOfHarm('lost-write'))), EVENTS_MAX);
  const hasThrown = throws(AssertionError, () => {
    takePendingSteps(run);
    run.advance(SECOND_US * Math.ceil(Math.max(overUs, run.world.nowUs) / SECOND_US) + WAIT_US);
  });
  if (hasThrown || run.isCutShort) return null;
  const states = run.world.states();
  const serving = [...new Set(servingServers(states))]
    .toSorted((a, b) => a - b)
    .flatMap((id) => serverAt(states, id) ?? []);
  const idsOf = (some: typeof serving) => some.map(({ id }) => id);
  const leaders = serving.filter(({ role }) => role.kind === 'leading' || role.kind === 'standalone');
  const write = harmsIn(run).find((harm) => harm.name === 'lost-write')?.write;
  const lacking = idsOf(serving.filter(({ database }) => write && lacks(database.tree, write)));
  const hashes = serving.map(({ database }) => znodesOf(database.tree).hash);
  const hasDifferentData = hashes.some((one) => !isSameHash(one, hashes[0] ?? one));
  return {
    heals: leaders.length === 1 && lacking.length === 0 && !hasDifferentData,
    settledUs: kept === 0 ? overUs : null,
    atUs: run.world.nowUs,
    leaders: idsOf(leaders),
    lost: write && lacking.length > 0 ? { path: write.path, servers: lacking } : null,
    hasDifferentData,
    absent: others([...new Set(leaders.flatMap(({ config }) => config.quorum.voters))], idsOf(serving)),
  };
}
