/** Runs whose members change: all of the profile `reconfig`, and a part of the profile `all`. */
import { losesData } from '../../scenarios/story/verbs/faults.ts';
import { rulesOf } from '../../model/bugs/ownRules.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { DISTURBANCE_MS } from './disturbances/context.ts';
import type { DisturbanceName } from './disturbances/disturbances.ts';
import { OF_ROUNDS } from './drawParts.ts';
import type { SwarmSettings } from './swarmSettings.ts';

/** Of 100 runs of the profile `all`. */
const SHARE = 7;

/** A stream of its own, so that the other runs of the profile `all` stay as they are. */
export const changesMembers = (
  { servers, release }: Pick<SwarmSettings, 'servers' | 'release'>,
  seed: string,
): boolean =>
  servers > 2 && rulesOf(release).knowsReconfig && new RandomChoices(seed, 'changes members').chance(SHARE);

/**
 * @param drawn - A run whose latencies, limits and requests are kept.
 * @param kinds - The kinds of faults that were drawn for it.
 */
export function drawMembers<Drawn extends SwarmSettings>(
  drawn: Drawn,
  kinds: readonly DisturbanceName[],
  given: number | undefined,
  seed: string,
): Drawn {
  const choices = new RandomChoices(seed, 'members');
  const servers = given ?? choices.pick([3, 3, 3, 3, 3, 3, 2, 4, 5]);
  const way = servers < 3 ? 'rounds' : choices.pick(WAYS);
  const observers = way !== 'restarts' && choices.chance(25) ? 1 : 0;
  const spare = way === 'restarts' ? 1 : choices.pick([1, 2, 2, 3]);
  const ids = Array.from({ length: servers + observers + spare }, (_, index) => index + 1);
  // An observer may have become a voter, whose disk must not be lost.
  const timed = kinds.filter((kind) => !losesData(kind));
  const away =
    way !== 'restarts' && choices.chance(20)
      ? choices.shuffled(ids).slice(0, Math.min(choices.between(1, 2), ids.length - 1))
      : [];
  return {
    ...drawn,
    ...OF_ROUNDS,
    disk: choices.chance(70) ? OF_ROUNDS.disk : drawn.disk,
    search: 'phases',
    initLimit: choices.between(3, 5),
    servers,
    observers,
    spare,
    groups: null,
    weights: null,
    core: ids.filter((id) => !away.includes(id)),
    clients: Math.max(2, drawn.clients),
    znodes: choices.chance(30) ? (drawn.znodes ?? null) : null,
    counterMax: way === 'restarts' ? null : drawn.counterMax,
    ensemble: {
      spare: ids.slice(-spare),
      ...(way === 'restarts' ? { reconfigEnabled: false } : choices.chance(50) && { reconfigEnabled: true }),
      ...((servers === 1 || choices.chance(25)) && { standaloneEnabled: false }),
    },
    ...(way === 'rounds' && { kinds: ['reconfigurationRounds'] }),
    ...(way === 'restarts' && { kinds: ['growByRestarts'] }),
    ...(way === 'timed' && {
      kinds: ['reconfiguration', ...timed.map(() => 'reconfiguration'), ...timed],
      disturbances: choices.between(4, 10),
      busyMs: DISTURBANCE_MS + 3_000,
    }),
  };
}

/** By `reconfig` in rounds of faults, by `reconfig` among faults at drawn times, or by restarts with a longer list. */
const WAYS = [...Array<'rounds'>(6).fill('rounds'), 'timed', 'timed', 'timed', 'restarts'] as const;
