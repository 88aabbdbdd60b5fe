/** Servers that begin stopped. Their ports are chosen, and closed until `start`. */
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { applySettings } from '../../../scenarios/story/settings.ts';
import { listServers } from '../../../scenarios/story/resolve/listServers.ts';
import { requireServer } from '../../../scenarios/story/resolve/servers.ts';

/** @param option - For errors. @throws ScenarioError if the story has no such server. */
export function withStopped(story: Scenario, stopped: readonly number[] | 'all', option: string): Scenario {
  const servers = listServers(story.ensemble).map(({ id }) => id);
  const ids = stopped === 'all' ? servers : stopped;
  for (const id of ids) requireServer(id, { servers }, [option]);
  return ids.length === 0
    ? story
    : applySettings(
        story,
        ids.map((id) => `start.${id}=never`),
      );
}
