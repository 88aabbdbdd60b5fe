/** Servers that run at the same time with different lists, and so count different quorums. */
import { serverAt } from '../../../scenarios/run/serverFacts.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { type Measured, runAt } from './measure.ts';

/** @returns The lists at the earliest of these times at which they differ. */
export function differentLists(resolved: ResolvedScenario, measured: Measured, timesUs: readonly number[]) {
  const sortedUs = timesUs.toSorted((a, b) => a - b);
  if (sortedUs[0] === undefined) return null;
  const run = runAt(resolved, measured, sortedUs[0]);
  for (const atUs of sortedUs) {
    run.advance(atUs);
    const running = resolved.run.ensemble.servers.flatMap(({ id }) => serverAt(run.world.states(), id) ?? []);
    const lists = new Map<string, Record<'readers' | 'listed' | 'observers', readonly number[]>>();
    for (const { id, config } of running) {
      const { version, servers, observers } = config.membership;
      // A reconfiguration reaches the servers one after another, which is no mistake.
      if (version !== running[0]?.config.membership.version) continue;
      const listed = (servers.length === 0 ? [id] : servers.map((one) => one.id)).toSorted((a, b) => a - b);
      const key = listed.map((one) => [one, observers.includes(one)]).join();
      lists.set(key, { readers: [...(lists.get(key)?.readers ?? []), id], listed, observers });
    }
    if (lists.size > 1) return { id: 'found.lists', params: { groups: [...lists.values()], atUs } } as const;
  }
  return null;
}
