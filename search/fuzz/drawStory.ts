/**
 * A story of two acts, drawn from one seed. The first act has all faults that the swarm allows: no safety
 * property may break. In the second act a quorum gets no more faults: it must recover.
 */
import { recoveryBoundMs } from '../../model/index.ts';
import type { AuthoredServerList } from '../../scenarios/story/authored/authoredEnsemble.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { applySettings } from '../../scenarios/story/settings.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { disturb } from './disturbances/disturbances.ts';
import { auditOf, drawZnodeSteps } from './drawSessions.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { knownUs, withoutThens } from '../shrink/moments.ts';
import { drawWrite, type DisturbanceContext, ms } from './disturbances/context.ts';
import { drawSlowSender } from './disturbances/lateJoiner.ts';
import { drawBusyClients } from './drawBusyClients.ts';
import { drawLostConnections } from './drawLostConnections.ts';
import { withPartitions } from './drawPartitions.ts';
import { drawFollowUps, drawPlainReads, drawRareSteps } from './drawRareSteps.ts';
import { priorities } from './priorities.ts';
import type { Swarm } from './swarm.ts';
import { drawStalls } from './disturbances/rounds.ts';

/** The path that only clients of the second act write to. */
export const FRESH = '/fresh';

/** @returns The story of the run with this seed: plain data, as a person would write it. */
export function drawStory(swarm: Swarm, seed: string): Scenario {
  const choices = new RandomChoices(seed, 'story');
  const ids = serversOf(swarm);
  const context: DisturbanceContext = { choices, swarm, ids, number: 0 };
  const { steps, busyClients } = drawSteps(context, swarm, seed);
  const story: Scenario = {
    zablab: 3,
    name: 'fuzz',
    ensemble: ensembleOf(swarm, ids.slice(0, swarm.servers + swarm.observers), busyClients),
    network: { latency: swarm.latency },
    disk: swarm.disk,
    handOver: swarm.handOver,
    seed,
    bugs: swarm.bugs,
    steps,
    ...(swarm.kinds.includes('rejoinsDuringWrites') ? { decisions: drawStalls(context) } : {}),
    ...(swarm.kinds.includes('lateJoiner') ? { decisions: drawSlowSender(context) } : {}),
    until: ms(swarm.busyMs + secondActMs(swarm)),
  };
  return withPartitions(swarm.settings === undefined ? story : applySettings(story, swarm.settings), seed);
}

export const serversOf = ({ servers, observers, spare = 0 }: Swarm): readonly number[] =>
  Array.from({ length: servers + observers + spare }, (_, index) => index + 1);

function ensembleOf(swarm: Swarm, ids: readonly number[], busyClients: number): AuthoredServerList {
  const { servers, groups, weights, snapCount, counterMax, snapshotSizeFactor } = swarm;
  const { tickTime, initLimit, syncLimit, cnxTimeout, maxNotificationInterval, release, variants } = swarm;
  return {
    servers: ids.length,
    ...(swarm.observers === 0 ? {} : { observers: ids.filter((id) => id > servers) }),
    ...(groups === null ? {} : { groups }),
    ...(weights === null ? {} : { weights }),
    tickTime,
    initLimit,
    syncLimit,
    cnxTimeout,
    maxNotificationInterval,
    ...(swarm.maxSessionTimeout === undefined ? {} : { maxSessionTimeout: swarm.maxSessionTimeout }),
    ...(snapCount === null ? {} : { snapCount }),
    ...(counterMax === null ? {} : { counterMax }),
    ...(snapshotSizeFactor === null ? {} : { snapshotSizeFactor }),
    release,
    ...swarm.ensemble,
    variants,
    clients: swarm.clients + 1 + (swarm.idleClients ?? 0) + busyClients,
  };
}

function starts({ choices, swarm, ids }: DisturbanceContext): readonly AuthoredStep[] {
  if (!swarm.startsApart) return [{ at: '0s', start: swarm.spare === undefined ? 'all' : ids }];
  return [{ at: '0s', start: choices.shuffled(ids), apart: ms(choices.pick([1, 50, 200, 700])) }];
}

function writes(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, swarm, ids } = context;
  const { steadyMs, bursts, busyMs } = swarm;
  const steady: readonly AuthoredStep[] =
    steadyMs === null
      ? []
      : [
          {
            every: ms(steadyMs),
            times: Math.floor(busyMs / steadyMs),
            write: {
              path: '/steady',
              value: 1,
              through: choices.pick(['leader', 'a server', choices.pick(ids)]),
              // With its own session, each write would be three transactions.
              session: 'kept',
            },
          },
        ];
  return [
    ...steady,
    ...Array.from(
      { length: bursts },
      (): AuthoredStep => ({
        at: ms(choices.below(busyMs)),
        ...drawWrite(context, choices.chance(50) ? 'leader' : choices.pick(ids)),
      }),
    ),
  ];
}

const disturbances = (
  context: DisturbanceContext,
  { disturbances: count, kinds }: Swarm,
): readonly AuthoredStep[] =>
  Array.from({ length: count }, (_, number) =>
    disturb(context.choices.pick(kinds), { ...context, number }),
  ).flat();

/** Time for the faults that follow events, where no other fault has a later time. */
const FIRST_ACT_MS_MIN = 2_000;

/**
 * The first act ends with its last fault, and requests come just before faults. In the second act a write must reach all
 * servers, and each client reads its paths.
 */
function drawSteps(context: DisturbanceContext, swarm: Swarm, seed: string) {
  const { choices, ids } = context;
  const { znodes = null, clients, core, tickTime } = swarm;
  const faults = [
    ...disturbances(context, swarm),
    ...(swarm.search === 'priorities' ? priorities(context) : []),
  ];
  const timed = withoutThens({ zablab: 3, ensemble: { servers: ids.length }, steps: faults }).steps.flatMap(
    (step) => {
      const us = knownUs(step);
      return us === null
        ? []
        : [{ atMs: Math.ceil(us / 1_000), forMs: 'for' in step ? micros(step.for ?? '0s') / 1_000 : 0 }];
    },
  );
  const lastMs = Math.max(FIRST_ACT_MS_MIN, ...timed.map(({ atMs, forMs }) => Math.ceil(atMs + forMs) + 200));
  const busyMs = Math.min(swarm.busyMs, lastMs);
  const drawMs = (): number =>
    timed.length > 0 && choices.chance(50)
      ? Math.max(300, choices.pick(timed).atMs - choices.pick([0, 1, 3, 20, 200]))
      : choices.between(300, busyMs - 100);
  const everyMs = Math.max(tickTime, 300);
  const visitors = Array.from({ length: clients }, (_, index) => index + 1);
  const firstAct = [
    ...starts(context),
    ...writes({ ...context, swarm: { ...swarm, busyMs } }),
    ...(znodes === null
      ? []
      : drawZnodeSteps({ ...znodes, choices, ids, clients: visitors, tickTime }, znodes.visits, drawMs)),
    ...(swarm.search === 'phases' ? [] : timed).flatMap(({ atMs }) => writesAround(context, atMs, busyMs)),
    ...faults,
  ];
  // A server outside the core can stay paused. It would count as a follower, and keep the last client waiting for ever.
  const mayStayPaused = core.length < ids.length && faults.some((step) => 'pause' in step);
  const faultsMs = timed.flatMap(({ atMs, forMs }) => [atMs, Math.ceil(atMs + forMs)]);
  const busy = drawBusyClients(swarm, faultsMs, busyMs, seed);
  const steps: readonly AuthoredStep[] = [
    ...firstAct,
    ...(swarm.spare === undefined
      ? [
          ...drawLostConnections(firstAct, busyMs, seed),
          ...drawRareSteps(context, drawMs, busyMs),
          ...drawPlainReads(context, busyMs, seed),
          ...drawFollowUps(context, seed),
          ...writeThroughObserver(swarm),
        ]
      : []),
    ...busy.steps,
    { at: ms(busyMs), settle: core },
    {
      every: ms(everyMs),
      from: ms(busyMs + 1),
      times: Math.ceil((2.5 * boundMs(swarm)) / everyMs),
      write: {
        path: FRESH,
        value: 1,
        through:
          swarm.servers > 1 && choices.chance(50) && swarm.spare === undefined && !mayStayPaused
            ? 'a follower'
            : lastWriterOf(swarm.ensemble ?? {}, core),
        client: clients + 1,
      },
    },
    ...(znodes === null
      ? (swarm.spare === undefined ? [choices.pick(ids)] : ids).map(
          (through): AuthoredStep => ({
            after: `clientAnswered by ${clients + 1}`,
            read: { path: '/a', through, client: 1 + (through % clients) },
          }),
        )
      : auditOf(visitors, znodes.paths, clients + 1)),
  ];
  return { steps, busyClients: busy.count };
}

/** Each role must serve its clients. Recovery does not depend on this write: an observer can stay down, as with a damaged file. */
const writeThroughObserver = ({ servers, observers, clients }: Swarm): readonly AuthoredStep[] =>
  observers === 0
    ? []
    : [
        {
          after: `clientAnswered by ${clients + 1}`,
          write: { path: FRESH, value: 1, through: servers + 1, client: clients + 1 },
        },
      ];

/** A fault often matters only to a write that is under way. */
function writesAround(context: DisturbanceContext, atMs: number, busyMs: number): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const at = ms(Math.max(1, Math.min(busyMs, atMs + choices.between(-6, 3))));
  return choices.chance(35) ? [{ at, ...drawWrite(context, choices.pick(ids)) }] : [];
}

/** @returns The server through which the last write of a run goes. */
export const lastWriterOf = (
  { standalone, leaderServes }: { readonly standalone?: boolean; readonly leaderServes?: boolean },
  [first = 1]: readonly number[],
): number | 'leader' | 'a follower' =>
  standalone === true ? first : leaderServes === false ? 'a follower' : 'leader';

/** Extra time for slow disk operations and messages that were under way when the faults ended. */
const LEFT_OVER_MS = 10_000;

/**
 * There must be a leader within the bound, and an answer to a write of that moment within twice the bound.
 */
const secondActMs = (swarm: Swarm): number => LEFT_OVER_MS + 3 * boundMs(swarm);

const boundMs = (
  swarm: Pick<Swarm, 'tickTime' | 'initLimit' | 'syncLimit' | 'cnxTimeout' | 'maxNotificationInterval'>,
): number => recoveryBoundMs({ ...swarm, startupMs: 0, connectToLearnerMasterLimit: swarm.initLimit });
