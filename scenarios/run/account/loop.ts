/** What the servers of a run repeat when it has used up its events. */
import type { Loop } from '../../text/account.ts';
import type { ZabRun } from '../runWith.ts';
import { serverAt } from '../serverFacts.ts';
import { lastCall } from '../../../sim/replay/lastCall.ts';
import type { ZabVocabulary } from '../../../model/index.ts';
import { TIDY_EVENTS } from '../../../sim/run.ts';
import { servingServers } from '../outages/service.ts';
import type { Server } from '../../../model/server/server.ts';
import { znodesOf } from '../../../model/server/database/tree.ts';

/** Many turns of any loop. */
const EVENTS = 2_000;
/** An ensemble that only pings has a tenth of this. */
const EVENTS_PER_SECOND_MIN = 1_000;
/** What has happened less often in those events is no part of the loop. */
const TIMES_MIN = 4;

/** Continues a copy of the run. @returns Null if its servers repeat nothing without a pause. */
export function loopIn(run: ZabRun): Loop | null {
  const world = run.world.fork();
  const servers = world.ids.filter((id) => serverAt(world.states(), id) !== null);
  const roles = new Map<number, string | undefined>();
  const changing: number[] = [];
  const senders = new Map<string, number[]>();
  let events = 0;
  for (; events < EVENTS && world.step(); events++) {
    for (const id of servers) {
      const role = serverAt(world.states(), id)?.role.kind;
      if (roles.has(id) && roles.get(id) !== role) changing.push(id);
      roles.set(id, role);
    }
    // In a storm, far more messages are under way than could be listed at each event.
    const input = lastCall<ZabVocabulary>(world)?.input;
    if (input?.kind === 'message' && servers.includes(input.peer) && servers.includes(input.process))
      senders.set(input.message.type, [...(senders.get(input.message.type) ?? []), input.peer]);
  }
  const rate = Math.floor((events * 1_000_000) / Math.max(1, world.nowUs - run.world.nowUs));
  if (rate < EVENTS_PER_SECOND_MIN) return null;
  const eventsPerSecond = Number(String(rate).replace(/(?<=.)./g, '0'));
  const among = (ids: readonly number[]): readonly number[] =>
    servers.filter((id) => ids.filter((one) => one === id).length >= TIMES_MIN);
  if (among(changing).length > 0) return { servers: among(changing), message: null, eventsPerSecond };
  const [message, ids] = [...senders].toSorted((a, b) => b[1].length - a[1].length)[0] ?? [null, []];
  return among(ids).length === 0 ? null : { servers: among(ids), message, eventsPerSecond };
}

/** A server with a full disk retries for up to half a minute with these. A step that is still to come may end the loop. */
const loopEventsMax = (run: ZabRun): number => (run.isFaultDue ? 400_000 : 100_000);

/** The votes of 99 servers look like a loop, but come to an end. */
export const eventsOfElection = (servers: number): number => 100 * servers * servers;

const sizeOf = (server: Readonly<Server> | null): number =>
  server === null ? 0 : znodesOf(server.database.tree).nodes.size;

/** Whether servers change their roles or votes without a pause. Many writes are no loop, however many events they take. */
export function isRetrying(run: ZabRun): boolean {
  const loop = loopIn(run);
  return loop !== null && (loop.message === null || loop.message === 'notification');
}

/** Ends a run whose servers have retried without a pause for too long. */
export function stopInLoop(run: ZabRun): void {
  const states = run.world.states();
  const serving = servingServers(states);
  if (states.servers.every((id) => serving.includes(id) || serverAt(states, id) === null)) return;
  const znodes = Math.max(...states.servers.map((id) => sizeOf(serverAt(states, id))));
  // Each turn may send or load all data, so its events count for more.
  run.loopEvents = isRetrying(run) ? run.loopEvents + TIDY_EVENTS * (1 + Math.floor(znodes / 500)) : 0;
  if (run.loopEvents > loopEventsMax(run) + eventsOfElection(states.servers.length))
    run.eventsMax = run.world.eventCount;
}
