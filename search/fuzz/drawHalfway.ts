/** Runs of the profile `all` in which a recovery or a change of members stops halfway: their ensembles and disks. */
import { rulesOf } from '../../model/bugs/ownRules.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { OF_ROUNDS, upTo } from './drawParts.ts';
import type { SwarmSettings } from './swarmSettings.ts';

/** Of all runs, so many stop halfway, and so many of all do that in a synchronisation. */
const PERCENT = { all: 10, ofSync: 2 } as const;

/** A stream of its own, so that the other runs stay as they are. @returns Null for those. */
export function drawHalfway<Drawn extends SwarmSettings>(
  drawn: Drawn,
  given: number | undefined,
  seed: string,
): Drawn | null {
  const choices = new RandomChoices(seed, 'halfway');
  const place = choices.below(100);
  if (place >= PERCENT.all) return null;
  const { knowsReconfig, untrustedVotesIgnored } = rulesOf(drawn.release);
  const own = choices.pick([
    { zxid: '1.4' },
    { zxid: '1.3', currentEpoch: 2 },
    untrustedVotesIgnored ? { zxid: -1 } : {},
  ]);
  const diskOf = (id: number, zxid = '1.3') => ({ id, zxid, acceptedEpoch: 2 });
  const slow = {
    servers: [{ id: 1, ...own }, diskOf(2), diskOf(3)],
    ...(knowsReconfig && choices.chance(50) && { reconfigEnabled: true }),
  };
  const ofSync = ['unfinishedSync', 3, { servers: [1, diskOf(2), diskOf(3)] }] as const;
  const usual = choices.pick([
    ['slowRecovery', 3, slow],
    [
      'unfinishedLeader',
      5,
      { servers: [choices.pick([1, 1, diskOf(1)]), diskOf(2), diskOf(3), diskOf(4), diskOf(5, '1.4')] },
    ],
    choices.chance(50)
      ? (['unfinishedChange', 4, { reconfigEnabled: true }] as const)
      : (['unfinishedGrowth', 2, { reconfigEnabled: true, spare: [3, 4] }] as const),
  ] as const);
  const [kind, servers, ensemble] = place < PERCENT.all - PERCENT.ofSync ? usual : ofSync;
  const isChange = kind === 'unfinishedChange' || kind === 'unfinishedGrowth';
  if ((given ?? servers) !== servers || (isChange && !knowsReconfig)) return null;
  return {
    ...drawn,
    ...OF_ROUNDS,
    search: 'phases',
    kinds: [kind],
    initLimit: 4,
    syncLimit: 2,
    servers,
    observers: 0,
    ...(isChange && { spare: 0, tickTime: 500 }),
    groups: null,
    weights: null,
    core: upTo(servers),
    clients: 2,
    znodes: null,
    counterMax: null,
    snapshotSizeFactor: choices.pick([null, 0]),
    ensemble,
    // The servers that the change removes never come back, so only the new members can end the write.
    ...(kind === 'unfinishedChange' && choices.chance(50) && { core: [3, 4] }),
    ...(kind === 'unfinishedGrowth' && { spare: 2, core: [1, 2, choices.pick([3, 4])] }),
  };
}
