/** Runs whose members stay: quorums of groups, and the settings that few ensembles have. */
import { rulesOf } from '../../model/bugs/ownRules.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredServerList } from '../../scenarios/story/authored/authoredEnsemble.ts';
import { drawHierarchy, drawLikeMajority } from './drawHierarchy.ts';
import { drawDisks } from './drawParts.ts';
import type { SwarmSettings } from './swarmSettings.ts';

type Settings = Partial<AuthoredServerList>;

/** These schedules count on each majority being a quorum. */
const OF_MAJORITIES = ['comeback', 'changingMajorities', 'rejoinsDuringWrites', 'neededDisk', 'lateJoiner'];

/** A stream of its own, so that the runs whose members change stay as they are. */
export function drawRareSettings<Drawn extends SwarmSettings>(drawn: Drawn, seed: string): Drawn {
  const choices = new RandomChoices(seed, 'rare settings');
  const { servers, observers, kinds } = drawn;
  const ids = Array.from({ length: servers + observers }, (_, index) => index + 1);
  const voters = ids.slice(0, servers);
  const needsMajorities = kinds.some((kind) => OF_MAJORITIES.includes(kind));
  const hasGroups = servers > 2 && choices.chance(needsMajorities ? 10 : 30);
  const hasZnodes = (drawn.znodes ?? null) !== null;
  const isOld = hasZnodes && servers > 1 && !kinds.includes('comeback') && choices.chance(25);
  // The first leader has the largest id. It stays, and another voter does not come back.
  const away = kinds.includes('neededDisk') && choices.chance(35) ? choices.between(1, servers - 1) : null;
  const rare: Drawn = {
    ...drawn,
    ...(isOld && !kinds.includes('changesDuringSnapshots') && { snapCount: null }),
    ...(hasGroups && { ...(needsMajorities ? drawLikeMajority : drawHierarchy)(choices, voters), core: ids }),
    ...(away !== null && { core: ids.filter((id) => id !== away) }),
    ...(hasZnodes && choices.chance(observers > 0 ? 40 : 15) && { idleClients: 2 }),
    ensemble: {
      ...drawn.ensemble,
      ...(isOld && { servers: drawDisks(choices, ids, servers) }),
      ...ofServers(choices, drawn),
      ...(hasZnodes && ofSessions(choices, drawn)),
    },
  };
  // One more than a server takes from their machine. That one needs another server.
  const max = rare.ensemble?.maxClientCnxns;
  return max === undefined || servers === 1 ? rare : { ...rare, idleClients: max + 1 };
}

function ofServers(choices: RandomChoices, { kinds, release, ensemble }: SwarmSettings): Settings {
  const mayLoseDisk = kinds.includes('neededDisk') && rulesOf(release).untrustedVotesIgnored;
  return {
    ...(choices.chance(kinds.includes('interruptedElections') ? 40 : 4) && {
      maxTimeToWaitForEpoch: choices.pick([0, 50, 300]),
    }),
    ...(choices.chance(3) && { connectToLearnerMasterLimit: choices.between(1, 3) }),
    ...(choices.chance(3) && { leaderConnectDelayDuringRetryMs: choices.pick([10, 300]) }),
    ...(choices.chance(3) && { minNotificationInterval: choices.pick([50, 400]) }),
    ...(choices.chance(3) && { followerLag: choices.pick(['5ms', '50ms']) }),
    ...(choices.chance(3) && { uptimeMs: choices.pick([60_000, 0xff_ffff_fc18]) }),
    ...(ensemble?.startup !== undefined && choices.chance(40) && { listening: '10ms' }),
    ...(mayLoseDisk && choices.chance(20) && { dbAutocreate: false }),
  };
}

function ofSessions(choices: RandomChoices, { kinds, tickTime, maxSessionTimeout }: SwarmSettings): Settings {
  const isCutOff = kinds.includes('readOnlyServer');
  return {
    ...((isCutOff || choices.chance(5)) && { readOnlyMode: true }),
    ...(isCutOff &&
      choices.chance(70) && {
        localSessionsEnabled: true,
        localSessionsUpgradingEnabled: choices.chance(70),
      }),
    ...(choices.chance(20) && { containerCheckIntervalMs: choices.pick([300, 700]) }),
    ...(choices.chance(4) && { skipACL: true }),
    ...(choices.chance(4) && { juteMaxBuffer: 2_048 }),
    ...(choices.chance(4) && { maxClientCnxns: 2 }),
    ...(choices.chance(10) && { clientExpiry: choices.chance(50) }),
    ...(maxSessionTimeout === undefined && choices.chance(5) && { minSessionTimeout: 5 * tickTime }),
  };
}
