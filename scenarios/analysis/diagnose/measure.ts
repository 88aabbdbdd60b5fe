/** Runs a story without a trace and measures how long its clients had to wait. */
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { type Outage, outagesOf, type RivalLeaders } from '../../run/outages/outages.ts';
import { beginRun } from '../../run/run.ts';
import { electingUs, type LateServer, lateServersOf, lateServersProperty } from './serviceRecord.ts';

/** Waits shorter than this are part of every election. */
export const NOTICEABLE_US = 3_000_000;

export interface Measured {
  readonly outages: readonly Outage[];
  readonly rivalLeaders: readonly RivalLeaders[];
  readonly lateServers: readonly LateServer[];
  readonly endedAtUs: number;
  readonly events: number;
  /** Time in outages. */
  readonly outageUs: number;
  /** The part of it in which no quorum of servers ran and was connected. */
  readonly withoutQuorumUs: number;
  /** The rest of it, and the time in which servers had a leader and did not serve: settings can shorten both. */
  readonly avoidableUs: number;
}

/** Events that may still be executed: the alternatives of a long run would take minutes. */
export interface Budget {
  events: number;
}

const EVENTS_BETWEEN_LOOKS = 1_000;

/** @returns Null if the story is invalid, or needs more events than the budget has. */
export function measure(story: Scenario, budget: Budget): Measured | null {
  const resolved = resolvedOrNull(story);
  if (resolved === null) return null;
  const run = beginRun(resolved, { properties: [lateServersProperty], isUnchecked: true });
  const { untilUs } = resolved.run;
  let isWithin = true;
  for (let events = 1; isWithin && run.step(untilUs); events++)
    if (events % EVENTS_BETWEEN_LOOKS === 0) isWithin = run.world.eventCount <= budget.events;
  if (!isWithin || run.world.eventCount > budget.events) {
    budget.events = 0;
    return null;
  }
  run.advance(untilUs);
  const endedAtUs = run.world.nowUs;
  budget.events -= run.world.eventCount;
  const { outages, rivalLeaders } = outagesOf(run);
  const lateServers = lateServersOf(run, NOTICEABLE_US);
  const sum = (times: readonly number[]): number => times.reduce((total, us) => total + us, 0);
  const outageUs = sum(outages.map((outage) => (outage.untilUs ?? endedAtUs) - outage.fromUs));
  const withoutQuorumUs = sum(outages.map((outage) => outage.withoutQuorumUs));
  const avoidableUs =
    sum(outages.map((outage) => electingUs(outage, endedAtUs))) +
    sum(lateServers.map(({ fromUs, untilUs: lateUntilUs }) => lateUntilUs - fromUs));
  return {
    outages,
    rivalLeaders,
    lateServers,
    endedAtUs,
    events: run.world.eventCount,
    outageUs,
    withoutQuorumUs,
    avoidableUs,
  };
}

function resolvedOrNull(story: Scenario) {
  try {
    return resolveScenario(story);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}
