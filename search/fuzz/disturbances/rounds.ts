/**
 * Disturbances that fill the whole first act with rounds, each of which begins with what the one before has left. Faults at independent
 * times seldom build on each other: between two of them, all servers have caught up again.
 */
import type { AuthoredAction, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, drawWrite, ms, others, thenAfter } from './context.ts';
import { ordinal } from '../../../scenarios/text/format.ts';

const ROUND_MS = 2_000;

/** @param draw - The steps of one round, which take at most `ROUND_MS`. */
function inRounds(
  { choices, swarm }: DisturbanceContext,
  draw: (at: string, round: number) => readonly AuthoredStep[],
): readonly AuthoredStep[] {
  const length = choices.between(3, Math.floor(swarm.busyMs / ROUND_MS) - 1);
  return Array.from({ length }, (_, round) => draw(ms(1_000 + round * ROUND_MS), round)).flat();
}

/** The smallest majority, and seldom another server. */
function drawMajority({ choices, ids, swarm }: DisturbanceContext): readonly number[] {
  const majority = choices.shuffled(ids.slice(0, swarm.servers)).slice(0, (swarm.servers >> 1) + 1);
  return [...majority, ...choices.some(others(ids, majority), 15)];
}

/** As in a rolling restart: in each round the voter that has been in the majority for the longest time makes room for another. */
function rollingMajority(voters: readonly number[], round: number): readonly number[] {
  const first = round % voters.length;
  return [...voters, ...voters].slice(first, first + (voters.length >> 1) + 1);
}

/**
 * In each round another majority elects a leader, so some servers are several epochs behind. A round may end in the middle of its recovery,
 * or with transactions that only its leader has.
 */
export function changingMajorities(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const apart: AuthoredAction = { partition: ids.map((id) => [id]) };
  const blackout: AuthoredAction = { powerOff: ids, unsynced: 'lost', for: '10ms' };
  const restartPercent = choices.pick([0, 35, 70]);
  const writePercent = choices.pick([40, 85]);
  const alonePercent = choices.pick([20, 70]);
  const blackoutPercent = choices.pick([0, 80]);
  const isCutInDiscovery = choices.chance(40);
  const order = choices.chance(50) ? choices.shuffled(ids.slice(0, swarm.servers)) : null;
  const cutPercent = choices.pick([0, 40, 60]);
  // An epoch without transactions leaves zxids that no log has. By chance alone few rounds are without any write.
  const hasIdleRounds = choices.chance(50);
  const rounds = inRounds(context, (at, round) => {
    const members = order === null ? drawMajority(context) : rollingMajority(order, round);
    const outside = others(ids, members).map((id) => [id]);
    const restarted = choices.some(members, restartPercent);
    const steps: AuthoredStep[] = [
      outside.length === 0 ? { at, heal: 'all' } : { at, partition: [members, ...outside] },
      ...restarted.map((id) => thenAfter(0, { restart: id })),
    ];
    const isBusy = !hasIdleRounds || round % 2 === 0;
    const writes = isBusy && choices.chance(writePercent);
    if (writes) steps.push(thenAfter(1_200, drawWrite(context, choices.pick(members))));
    if (isBusy && choices.chance(alonePercent))
      steps.push(thenAfter(writes ? 200 : 1_400, apart), thenAfter(1, drawWrite(context, 'leader')));
    // The others join a leader that already serves, and may have nothing in memory but a snapshot.
    if (!isBusy && choices.chance(60))
      steps.push(
        thenAfter(1_000, { restart: choices.chance(50) ? members : choices.pick(members) }),
        thenAfter(450, { heal: 'all' }),
      );
    if (choices.chance(cutPercent))
      steps.push(
        {
          after: isCutInDiscovery
            ? `${ordinal(round + 2)} epochProposed`
            : `${ordinal(round + ids.length)} syncReceived`,
          wait: `${choices.chance(isCutInDiscovery ? 70 : 30) ? 0 : choices.below(12_000)}us`,
          ...apart,
        },
        ...(choices.chance(blackoutPercent) ? [thenAfter(0, blackout)] : []),
      );
    return steps;
  });
  return [{ at: '700ms', ...drawWrite(context, 'leader') }, ...rounds];
}

/** A synchronisation stops before one of its packets, until the learner gives up. They are sent together, so other faults seldom fall between two. */
function breakOffSync(
  { choices, ids, swarm }: DisturbanceContext,
  learner: number,
  round: number,
): readonly AuthoredStep[] {
  const message = { type: choices.pick(['proposal', 'commit', 'newLeader', 'upToDate'] as const) };
  const untilTimeout = ms(swarm.initLimit * swarm.tickTime + 500);
  return others(ids, [learner]).map((id) =>
    thenAfter(0, { hold: [id, learner], message, as: `sync${round}from${id}`, for: untilTimeout }),
  );
}

/** Slow disks keep a write under way while followers leave and come back. Then all may lose power, and only a majority returns. */
export function rejoinsDuringWrites(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const slowDisk = (id: number): AuthoredAction => ({
    slowDisk: id,
    latency: choices.pick(['normal', '100ms', '200ms', '500ms']),
    operations: ['sync'],
  });
  const breakPercent = choices.pick([0, 50]);
  return inRounds(context, (at, round) => {
    const leaving = choices.pick(ids);
    const steps: AuthoredStep[] = [
      { at, ...drawWrite(context, 'leader') },
      ...others(ids, [leaving]).map((id) => thenAfter(0, slowDisk(id))),
      thenAfter(choices.between(5, 100), { restart: leaving }),
      thenAfter(0, slowDisk(leaving)),
    ];
    if (choices.chance(breakPercent)) steps.push(...breakOffSync(context, leaving, round));
    else if (choices.chance(60))
      steps.push(
        thenAfter(choices.between(20, 400), {
          powerOff: ids,
          unsynced: choices.pick(['lost', 'prefix', 'torn']),
        }),
        thenAfter(1, { start: drawMajority(context) }),
      );
    return [
      ...steps,
      ...ids.map((id, index) => thenAfter(index === 0 ? 200 : 0, { slowDisk: id, latency: 'normal' })),
      thenAfter(700, { start: ids }),
    ];
  });
}

/** A client changes a few znodes again and again, while one server is cut off or writes its snapshots slowly. Then it uses that server. */
export function clientAheadOfServer(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  return inRounds(context, (at) => {
    const behind = choices.pick(ids);
    const rest = others(ids, [behind]);
    const by = choices.between(1, swarm.clients);
    const through = choices.pick(rest);
    const drawChange = (): AuthoredAction => {
      const asked = { path: choices.pick(['/c', '/c/a']), by, through };
      return choices.chance(55) ? { create: asked } : { delete: asked };
    };
    // Servers that restart elect another leader before the old one has noticed that it is alone.
    const cutOff: readonly AuthoredStep[] = [
      { at, partition: [[behind], rest] },
      ...rest.map((id) => thenAfter(0, { restart: id })),
      thenAfter(choices.between(250, 400), drawChange()),
    ];
    const slow: AuthoredStep = { at, slowDisk: behind, latency: '150ms', operations: ['save'] };
    return [
      ...(choices.chance(50) ? cutOff : [slow]),
      ...Array.from({ length: choices.between(2, 16) }, () => thenAfter(choices.below(20), drawChange())),
      thenAfter(choices.between(20, 200), { get: { path: '/c', by, through: behind } }),
      thenAfter(choices.between(20, 400), { heal: 'all' }),
      thenAfter(0, { slowDisk: behind, latency: 'normal' }),
      ...(choices.chance(60) ? [thenAfter(choices.below(300), { restart: behind })] : []),
    ];
  });
}

/** Sessions begin and end while something lags by about a session timeout: all logs, the snapshots of one server, or the links to it. */
export function shortSessions(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const drawRequest = (): AuthoredAction => {
    const by = choices.between(1, swarm.clients);
    const asked = { path: `/e${by}`, by, through: 1 + (by % ids.length), timeout: '6s' };
    const create: AuthoredAction = { create: { ...asked, ephemeral: true } };
    return choices.pick<AuthoredAction>([
      create,
      create,
      { closeSession: { by } },
      { get: { ...asked, sync: true } },
    ]);
  };
  return inRounds(context, (at) => {
    const behind = choices.pick(ids);
    const slow = { latency: ms(choices.pick([50, 200, 700])), for: '1s' };
    const lags = choices.pick<readonly AuthoredStep[]>([
      ids.map((id) => ({ at, slowDisk: id, operations: ['sync'], ...slow })),
      [{ at, slowDisk: behind, operations: ['save'], ...slow }],
      others(ids, [behind]).map((id) => ({ at, delay: [id, behind], ...slow })),
    ]);
    return [
      ...lags,
      ...Array.from({ length: choices.between(4, 16) }, () => thenAfter(choices.below(60), drawRequest())),
      ...(choices.chance(50) ? [thenAfter(choices.below(900), { restart: behind })] : []),
    ];
  });
}

/** @returns Decisions by which the threads that apply and log stall now and then, while the rest of their server continues. */
export function drawStalls({ choices, ids }: DisturbanceContext): readonly string[] {
  const places = Array.from(
    { length: choices.pick([0, 4, 12]) },
    () =>
      `queue ${choices.pick(ids)} ${choices.pick(['commit', 'commit', 'sync'])} #${choices.between(1, 20)}`,
  );
  return [...new Set(places)].map((place) => `${place}: ${ms(choices.pick([50, 200, 400]))}`);
}
