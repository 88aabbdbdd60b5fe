/** What the searches for few faults do alike with each try. */
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { servingServers, writableLeader } from '../../scenarios/run/outages/service.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import type { AuthoredWrite } from '../../scenarios/story/authored/authoredStep.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Frame } from '../added/frame.ts';
import type { Branch, Point } from '../guided/branch.ts';
import { MODE, standingOf } from '../guided/standing.ts';

export const SECOND_US = 1_000_000;
/** The story is played with so many seeds. Some states exist only if one message overtakes another. */
export const ROOTS = 8;
const MOMENT_MS = 100;

/** After this time the servers have noticed a fault, and have elected. */
export function restUsOf({ story, timeoutsMs: [syncMs = 0] }: Frame): number {
  const { startupMs = 0 } = resolveScenario(story).run.ensemble;
  return Math.ceil(Math.max(5, (1.3 * syncMs + startupMs) / 1_000)) * SECOND_US;
}

export const lastingMsFor = (rests: number, restUs: number): number =>
  Math.ceil((rests * restUs) / SECOND_US) * 1_000 || MOMENT_MS;

/** The added fault is over, and each server that runs serves. */
export function hasRecovered({ root, run: { world }, overUs }: Branch): boolean {
  const serving = servingServers(world.states());
  return (
    world.nowUs > overUs + SECOND_US &&
    root.cast.servers.every((id) => !world.isUp(id) || serving.includes(id))
  );
}

/** An outage that has outlasted its deadline leaves nothing to play. After another harm, a second one may follow. */
export const isPastHelp = ({ run }: Branch): boolean => harmsIn(run).some(({ name }) => name === 'outage');

/** With a session that is open already, a write is proposed even if the leader has just lost its quorum. */
export const keptIn = ({ root }: Pick<Point, 'root'>) =>
  ({ client: root.clients[0] ?? 1, session: 'kept' }) as const;

/** Adds a write through each leader, if there are at least so many. @param more - Other keys of each write. */
export function writeAtLeaders(
  branch: Branch,
  leadersMin: number,
  more: Pick<AuthoredWrite, 'client' | 'session'> = {},
): boolean {
  const { root, run, depth } = branch;
  const states = run.world.states();
  const leaders = root.cast.servers.filter((id) => standingOf(states, id).mode === MODE.leading);
  if (leaders.length < leadersMin) return false;
  branch.act(() =>
    leaders.map((id, index) => ({
      write: {
        path: `/added${depth}-${id}`,
        value: 1,
        through: serverAt(states, id)?.config.leaderServes === false ? 'a follower' : id,
        client: root.clients[(depth + index) % root.clients.length] ?? 1,
        ...more,
      },
    })),
  );
  return true;
}

/**
 * The monitor sees no outage if too few servers run, for example after a `reconfig` that had no effect.
 * @returns That outage, and the events that it took to tell.
 */
export function outageAtEnd(branch: Branch, { expectedInRecovery, eventsMax }: Frame) {
  const { run, root, overUs, isOver } = branch;
  const isAtEnd = !isOver && run.world.nowUs > Math.max(root.lastUs, overUs);
  if (!isAtEnd || expectedInRecovery.includes(LEADERLESS) || writableLeader(run.world.states()) !== null)
    return { outage: null, events: 0 };
  const played = playStory(resolveScenario(branch.story()), { property: LEADERLESS, eventsMax });
  const outage: Failure | null = played.failure?.property === LEADERLESS ? played.failure : null;
  return { outage, events: played.run.world.eventCount };
}
