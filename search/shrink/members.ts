/** An ensemble as operators have it: three or more voters, ids from 1, and no needless server. */
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { castOf } from '../../scenarios/story/resolve/resolve.ts';
import { others } from '../fuzz/disturbances/context.ts';
import { changed, type Fields, replaced, withEnsemble, withSteps } from '../../scenarios/story/parts.ts';
import { withServers } from './configuration.ts';
import { idsIn, missingVoters } from './complexity.ts';

const LISTS = ['add', 'remove', 'observers', 'members', 'spare'];

function renamedLists<Value extends object>(
  value: Value,
  rename: (id: number) => number | null,
  keys = LISTS,
): Value {
  const lists = keys.map(
    (key) => [key, idsIn((value as Fields)[key]).flatMap((id) => rename(id) ?? [])] as const,
  );
  return changed(
    value,
    Object.fromEntries(lists.map(([key, ids]) => [key, ids.length > 0 ? ids : undefined])),
  );
}

/** The story without one server or two, spare ones included, and with changes that name fewer. */
export function* plainerMembers(story: Scenario): Iterable<Scenario> {
  const { servers: ids } = castOf(story);
  if (missingVoters(story) > 0) yield withEnsemble(story, { servers: 3, observers: undefined });
  for (const gone of [[], ...ids.flatMap((id, index) => ids.slice(index).map((other) => [id, other]))]) {
    const rename = (id: number): number | null => others(ids, gone).indexOf(id) + 1 || null;
    const fewer = withServers(story, rename);
    const steps = fewer.steps.map((step) => {
      if (!('reconfig' in step)) return step;
      const through = idsIn(step.reconfig.through).map(rename)[0] ?? 'leader';
      return changed(step, { reconfig: { ...renamedLists(step.reconfig, rename), through } });
    });
    yield withSteps({ ...fewer, ensemble: renamedLists(fewer.ensemble, rename, ['spare']) }, steps);
  }
  for (const [index, step] of story.steps.entries())
    if ('reconfig' in step)
      for (const gone of ids)
        yield replaced(story, index, {
          ...step,
          reconfig: renamedLists(step.reconfig, (id) => (id === gone ? null : id)),
        });
}
