/** Branches of the model: a small ensemble with short timeouts starts, and any fault may follow. */
import { rulesOf } from '../../model/bugs/ownRules.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { applySettings } from '../../scenarios/story/settings.ts';
import { type FuzzOptions, initLimitMin, releaseOf } from '../fuzz/swarm.ts';
import { anyFaults, disturbWithAnyVerb } from './anyFaults.ts';
import { QUIET_US, startOf } from './branch.ts';
import type { SpaceOfRuns } from './guidedSearch.ts';
import { establishedLeader } from '../../scenarios/run/serverFacts.ts';
import { DEFAULT_BUGS } from '../../scenarios/story/resolve/bugMode.ts';
import { upTo } from '../fuzz/drawParts.ts';
import type { FaultLimits } from '../faultLimits.ts';

/** A guided run has few idle events, so these cost what another run does. */
export const GUIDED_EVENTS = 1_000;

const GROUPS = [
  [
    [1, 2, 3],
    [4, 5],
  ],
  [[1, 2], [3, 4], [5]],
  [[1, 2, 3], [4], [5]],
];

/** A split brain takes some fifteen steps. With random delays, the shrinker cannot remove one without shifting all that follows. */
const CONSTANT_PERCENT_FOR_SPLIT_BRAIN = 90;

function drawRoot(options: Omit<FuzzOptions, 'profile'>, seed: string, find: HarmName | undefined): Scenario {
  const choices = new RandomChoices(seed, 'root');
  const { variants = [], bugs = DEFAULT_BUGS, settings } = options;
  const release = releaseOf(options, seed);
  const changes = rulesOf(release).knowsReconfig && choices.chance(80);
  // In a small ensemble a fault hits the right server more often, and an election has fewer events. Two leaders need more servers.
  const isSmall = find === undefined && changes && choices.chance(85);
  // The open bugs harm ordinary ensembles, too, and no shrinking makes one out of a single voter.
  const isOrdinary =
    find !== undefined && bugs === 'as-released' && variants.length === 0 && (settings ?? []).length === 0;
  const voters =
    options.servers ??
    choices.pick(isSmall ? [1, 2, 2, 3, 3] : changes ? [3, 3, 3, isOrdinary ? 3 : 2] : [3, 3, 3, 5]);
  const servers = voters + (voters > 1 && choices.chance(40) ? 1 : 0);
  const spare = isSmall ? Math.max(0, choices.pick([3, 4, 4, 4]) - servers) : choices.between(1, 2);
  const ids = upTo(servers + (changes ? spare : 0));
  const absent = voters > 2 && choices.chance(30) ? choices.between(1, voters) : 0;
  const story: Scenario = {
    zablab: 3,
    name: 'fuzz',
    ensemble: {
      servers,
      ...(servers > voters && { observers: [servers] }),
      ...(ids.length > servers && { spare: ids.slice(servers) }),
      ...(changes && { reconfigEnabled: true, standaloneEnabled: isOrdinary }),
      ...(voters === 5 && !changes && choices.chance(50) && { groups: choices.pick(GROUPS) }),
      tickTime: 200,
      initLimit: Math.max(3, initLimitMin(release, 200)),
      syncLimit: 2,
      cnxTimeout: 200,
      maxNotificationInterval: 400,
      ...(choices.chance(25) && { snapCount: 6 }),
      ...(choices.chance(25) && { snapshotSizeFactor: -1 }),
      release,
      variants,
    },
    ...(find === 'split-brain' && choices.chance(CONSTANT_PERCENT_FOR_SPLIT_BRAIN)
      ? { network: { latency: '1ms' }, disk: { sync: choices.pick(isOrdinary ? ['1ms'] : ['1ms', '10ms']) } }
      : { network: { latency: '500us..2ms' }, disk: { sync: choices.pick(['1ms..5ms', '1ms..20ms']) } }),
    seed,
    bugs,
    steps: [{ at: '0s', start: ids.filter((id) => id !== absent) }],
  };
  return settings === undefined ? story : applySettings(story, settings);
}

export const modelSpace = (
  options: Omit<FuzzOptions, 'profile'> & FaultLimits,
  find?: HarmName,
): SpaceOfRuns => ({
  ...anyFaults,
  ...(find === undefined && { disturb: disturbWithAnyVerb }),
  plain: (seed) => ({ story: drawRoot(options, seed, find), kept: 0 }),
  begin: (seed) =>
    startOf(drawRoot(options, seed, find), {
      clients: 4,
      watchesHarms: find !== undefined,
      watchesLeaders: find === 'split-brain',
      limits: options,
    }),
  open(branch, choices) {
    const count = choices.chance(70) ? Number.POSITIVE_INFINITY : 1 + choices.below(40);
    branch.play({ count, quietUs: QUIET_US.election, awaitsOwed: true });
    // With open sessions, a later request is proposed at once.
    const through = establishedLeader(branch.run.world.states());
    if (through === null || choices.chance(50)) return;
    branch.add((at) =>
      branch.root.clients
        .slice(0, -1)
        .map((client) => ({ at, write: { path: '/a', value: 0, through, client, session: 'kept' } })),
    );
    branch.play({ quietUs: QUIET_US.brief });
  },
});
