/** Stage one: fewer servers and clients, and default settings. */
import type { AuthoredServer, AuthoredServerList } from '../../scenarios/story/authored/authoredEnsemble.ts';
import { listServers } from '../../scenarios/story/resolve/listServers.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { duration } from '../../scenarios/text/format.ts';
import {
  actionIn,
  changed,
  type Fields,
  isServerList,
  momentIn,
  stepOf,
  withEnsemble,
} from '../../scenarios/story/parts.ts';
import { isConstant } from './deliveries.ts';
import { smaller } from './roundNumbers.ts';
import { type Renaming, renameInStep } from './renameServers.ts';
import type { Search, Trying } from './search.ts';
import { DEFAULT_RELEASE } from '../../model/index.ts';

export function* simplifyConfiguration(search: Search): Trying {
  yield* dropTexts(search);
  if (!search.isRealistic) {
    yield* dropServers(search);
    yield* renumber(search);
  }
  yield* dropSettings(search);
  yield* dropVariants(search);
  yield* plainDisks(search);
}

/** Fields that describe the original story. They do not affect the run. */
function* dropTexts(search: Search): Trying {
  const { expect, ...story } = search.story;
  if ((expect ?? []).length > 0) yield* search.take(story);
}

const idsOf = (story: Scenario): readonly number[] => listServers(story.ensemble).map(({ id }) => id);

/** Removes two voters first: an even number of voters behaves differently. */
function* dropServers(search: Search): Trying {
  if (!isServerList(search.story.ensemble)) return;
  const pairs = (): readonly (readonly number[])[] => {
    const ids = idsOf(search.story);
    return ids.flatMap((one, index) => ids.slice(index + 1).map((other) => [one, other]));
  };
  const single = (): readonly (readonly number[])[] => idsOf(search.story).map((one) => [one]);
  while (idsOf(search.story).length > 2 && (yield* takeFewer(search, pairs())));
  while (idsOf(search.story).length > 1 && (yield* takeFewer(search, single())));
}

function* takeFewer(search: Search, sets: readonly (readonly number[])[]): Trying<boolean> {
  const { story } = search;
  for (const gone of sets) {
    const left = idsOf(story).filter((id) => !gone.includes(id));
    // With new ids the servers draw other delays, so the story may break with either.
    const fewer = withServers(story, (id) => (gone.includes(id) ? null : id));
    if ((yield* search.take(withServers(fewer, (id) => left.indexOf(id) + 1))) || (yield* search.take(fewer)))
      return true;
    // With random delays every change shifts all delays. Another seed may break the property when this one no
    // longer does.
    for (const seed of isConstant(story) ? [] : ['2', '3', '4'])
      if (yield* search.take({ ...withServers(fewer, (id) => left.indexOf(id) + 1), seed })) return true;
    for (const instead of left)
      if (yield* search.take(withServers(story, (id) => (gone.includes(id) ? null : id), instead)))
        return true;
  }
  return false;
}

/** Ids without gaps, from 1. */
function* renumber(search: Search): Trying {
  if (!isServerList(search.story.ensemble)) return;
  const ids = idsOf(search.story);
  yield* search.take(withServers(search.story, (id) => ids.indexOf(id) + 1));
}

/**
 * @param instead - The server that clients ask when theirs is removed; without it those requests are removed.
 */
export function withServers(story: Scenario, rename: Renaming, instead?: number): Scenario {
  const { ensemble } = story;
  if (!isServerList(ensemble)) return story;
  const renamed = (ids: readonly number[]): readonly number[] =>
    ids.flatMap((id) => {
      const other = rename(id);
      return other === null ? [] : [other];
    });
  const servers = listServers(ensemble).flatMap((server): readonly AuthoredServer[] => {
    const id = rename(server.id);
    return id === null ? [] : [{ ...server, id }];
  });
  const groups = ensemble.groups?.map(renamed).filter((group) => group.length > 0);
  const observers = renamed(ensemble.observers ?? []);
  const weights = Object.entries(ensemble.weights ?? {}).flatMap(([id, weight]) => {
    const other = rename(Number(id));
    return other === null ? [] : [[String(other), weight] as const];
  });
  const ofClients: Renaming = (id) => rename(id) ?? instead ?? null;
  const steps = story.steps.flatMap((step) => {
    const isRequest = ['write', 'read', 'sync', 'open', 'close'].some((verb) => verb in step);
    const other = renameInStep(step, isRequest ? ofClients : rename);
    return other === null ? [] : [other];
  });
  const changes = {
    servers: shortest(servers),
    groups: groups === undefined || groups.length === 0 ? undefined : groups,
    observers: observers.length === 0 ? undefined : observers,
    weights: weights.length === 0 ? undefined : Object.fromEntries(weights),
  };
  return { ...withEnsemble(story, changes), steps };
}

/** The number of servers, if nothing else has to be said about them. */
function shortest(servers: readonly AuthoredServer[]): Fields[string] {
  const inOrder = servers.toSorted((a, b) => a.id - b.id);
  const arePlain = inOrder.every((server) => Object.keys(server).length === 1);
  if (arePlain && inOrder.every(({ id }, index) => id === index + 1)) return inOrder.length;
  return inOrder.map((server) => (Object.keys(server).length === 1 ? server.id : server));
}

/** These are kept: without them it is another story. */
const KEPT: readonly string[] = ['servers', 'zooCfg', 'myid', 'variants', 'release'];
/** Settings that count transactions: with a lower limit the same happens earlier. */
const COUNTS: readonly string[] = ['counterMax', 'snapCount', 'commitLogCount', 'clients'];
const LIMITS: readonly string[] = ['initLimit', 'syncLimit', 'cnxTimeout', 'maxNotificationInterval'];
/** The time-outs of an ensemble. If one of them gets longer, all steps must come later. */
const TICK_MS = 2_000;

function* dropSettings(search: Search): Trying {
  const settings = Object.keys(search.story.ensemble).filter((key) => !KEPT.includes(key));
  const none = Object.fromEntries(settings.map((key) => [key, undefined]));
  const { tickTime } = search.story.ensemble as AuthoredServerList;
  if (tickTime !== undefined && tickTime !== TICK_MS) {
    const times = TICK_MS / tickTime;
    // The default limits are up to three times as many ticks as the drawn ones.
    const limits = Object.fromEntries(['tickTime', ...LIMITS].map((key) => [key, undefined]));
    for (const more of search.isRealistic ? [times, 2 * times, 3 * times] : [])
      if (yield* search.take(withEnsemble(slower(search.story, more), limits), 3 * times))
        return yield* dropSettings(search);
    for (const changes of [none, { tickTime: undefined }])
      yield* search.take(withEnsemble(slower(search.story, times), changes), Math.max(times, 1));
  }
  yield* search.take(withEnsemble(search.story, none), 2);
  for (const key of settings) {
    yield* search.take(withEnsemble(search.story, { [key]: undefined }), 2);
    // With longer default time-outs the faults must last longer.
    if (LIMITS.includes(key))
      yield* search.take(withEnsemble(slower(search.story, 2), { [key]: undefined }), 4);
    // A voter in the place of an observer.
    if (key === 'observers') yield* dropObservers(search);
    const value = ({ ...search.story.ensemble } as Fields)[key];
    if (typeof value === 'number' && COUNTS.includes(key))
      for (const less of smaller(value))
        if (yield* search.take(withEnsemble(search.story, { [key]: less }), 2)) break;
  }
  yield* search.take(withEnsemble(search.story, { groups: undefined, weights: undefined }));
  // Another release stays: what is shortened without it may not fail in it.
  if (search.story.ensemble.release === DEFAULT_RELEASE)
    yield* search.take(withEnsemble(search.story, { release: undefined }));
}

function* dropObservers(search: Search): Trying {
  const { observers = [] } = search.story.ensemble as { readonly observers?: readonly number[] };
  for (const one of observers) {
    const left = observers.filter((other) => other !== one);
    yield* search.take(withEnsemble(search.story, { observers: left.length === 0 ? undefined : left }));
  }
}

/** The story with all its times stretched. */
function slower(story: Scenario, times: number): Scenario {
  const longer = (fields: Fields): Fields =>
    Object.fromEntries(
      Object.entries(fields).map(([key, value]) =>
        TIMES.includes(key) && typeof value === 'string'
          ? [key, duration(Math.round(micros(value) * times))]
          : [key, value],
      ),
    );
  const steps = story.steps.map(
    (step): AuthoredStep => stepOf(longer(momentIn(step)), longer(actionIn(step))),
  );
  return { ...story, steps };
}

const TIMES: readonly string[] = ['at', 'wait', 'for', 'apart', 'every', 'from', 'down', 'up'];

function* dropVariants(search: Search): Trying {
  for (const one of search.story.ensemble.variants ?? []) {
    const left = (search.story.ensemble.variants ?? []).filter((other) => other !== one);
    yield* search.take(withEnsemble(search.story, { variants: left.length === 0 ? undefined : left }));
  }
}

/** Servers with an empty disk and the release of the ensemble. */
function* plainDisks(search: Search): Trying {
  const { ensemble } = search.story;
  if (!isServerList(ensemble)) return;
  const servers = listServers(ensemble);
  yield* search.take(
    withEnsemble(search.story, {
      servers: shortest(servers.map(({ id, role }) => changed({ id }, { role }))),
    }),
  );
  for (const [index, server] of servers.entries()) {
    for (const key of Object.keys(server).filter((one) => one !== 'id'))
      yield* search.take(
        withEnsemble(search.story, {
          servers: shortest(servers.with(index, changed(server, { [key]: undefined }))),
        }),
      );
  }
}
