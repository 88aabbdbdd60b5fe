/** Steps for the settings of `drawRareSettings`, and the verbs that no search draws as faults. */
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredAction, AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, drawServer, ms, thenAfter } from './disturbances/context.ts';
import { disturbancesOf } from './disturbances/disturbances.ts';
import { drawVisit } from './drawSessions.ts';
import { upTo } from './drawParts.ts';

const INT_MAX = 0x7fff_ffff;

/** @param drawMs - A time in the first act, which ends at `endMs`. */
export function drawRareSteps(
  context: DisturbanceContext,
  drawMs: () => number,
  endMs: number,
): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const { ensemble = {}, znodes = null, clients, idleClients = 0 } = swarm;
  const inTurn = (
    percent: number,
    draw: (by: number) => readonly AuthoredAction[],
  ): readonly AuthoredStep[] => {
    if (!choices.chance(percent)) return [];
    const at = ms(Math.min(drawMs(), endMs - 300));
    return draw(choices.between(1, clients)).map((action, index) =>
      index === 0 ? { at, ...action } : thenAfter(choices.pick([0, 20]), action),
    );
  };
  const lag = inTurn(ids.length > 1 && swarm.profile === 'all' ? 3 : 0, () => [
    { lag: drawServer(context), upTo: '80ms', for: '250ms' },
  ]);
  if (znodes === null) return lag;
  // They only ping, and share the server that reports them to the first leader.
  const follower = choices.between(1, Math.max(1, swarm.servers - 1));
  const idle = {
    path: '/a',
    through: swarm.observers > 0 ? ids.length : follower,
    timeout: ms(choices.pick([3, 4, 6]) * swarm.tickTime),
    ...(ensemble.maxClientCnxns !== undefined && { host: 'shared' }),
  };
  const large = { path: '/large', data: 'x'.repeat((ensemble.juteMaxBuffer ?? 60) - choices.pick([60, 0])) };
  return [
    ...lag,
    ...Array.from({ length: idleClients }, (_, index) => ({
      at: '400ms',
      exists: { ...idle, by: clients + 2 + index },
    })),
    ...inTurn(ensemble.servers === undefined ? 0 : 40, () => [{ restart: drawServer(context) }]),
    ...inTurn(ensemble.localSessionsEnabled === true ? 30 : 10, (by) => [
      { exists: { path: '/a', by } },
      { expire: choices.chance(30) ? by : 'all' },
    ]),
    ...inTurn(6, (client) => [{ write: { path: choices.pick(['/a/a/a', '/p/a/a']), value: 1, client } }]),
    ...inTurn(8, (by) => [{ moveClient: by, to: choices.pick(ids) }]),
    ...inTurn(ensemble.localSessionsEnabled === true ? 40 : 0, (by) => [
      { exists: { path: '/a', by, timeout: ms(2 * swarm.tickTime) } },
      { pauseClient: { by }, for: ms(4 * swarm.tickTime) },
    ]),
    ...inTurn(5, (by) => [
      { create: { path: '/full', by, nextSequence: INT_MAX - 1, firstVersion: INT_MAX - 2 } },
      ...[1, 2, 3].flatMap(() => [
        { create: { path: '/full/a', by, sequential: true } },
        { set: { path: '/full', by, data: '1' } },
      ]),
    ]),
    ...inTurn(ensemble.containerCheckIntervalMs === undefined ? 0 : 70, (by) => [
      { create: { path: '/box', by, container: true } },
      { create: { path: '/brief', by, ttl: '1ms' } },
      { create: { path: '/box/a', by } },
      { delete: { path: '/box/a', by } },
    ]),
    ...inTurn(ensemble.juteMaxBuffer === undefined ? 0 : 100, (by) => [
      choices.chance(50)
        ? { create: { ...large, by } }
        : { write: { path: large.path, value: large.data, client: by } },
    ]),
  ];
}

/** Most runs end before the reads of their second act. A stream of its own, so that the other runs stay as they are. */
export function drawPlainReads(
  { ids, swarm }: DisturbanceContext,
  endMs: number,
  seed: string,
): readonly AuthoredStep[] {
  const choices = new RandomChoices(seed, 'plain reads');
  if (swarm.search === 'phases' || !choices.chance(30)) return [];
  const client = choices.between(1, swarm.clients);
  const at = ms(choices.between(300, endMs - 300));
  const reader = { through: choices.pick(ids), client, session: 'kept' } as const;
  return [
    { at, write: { path: '/a', value: 1, through: choices.pick(ids), client } },
    ...(choices.chance(50) ? [thenAfter(choices.pick([0, 20]), { sync: reader })] : []),
    thenAfter(choices.pick([0, 20]), { read: { path: '/a', ...reader } }),
  ];
}

/** After these, a client is in a state that few requests meet by chance. */
const OF_CLIENTS = [
  '2nd sessionChanged by # with state connected',
  '2nd sessionChanged by # with state connected',
  '3rd sessionChanged by # with state connected',
  'sessionChanged by # with state disconnected',
  'sessionChanged by # with state expired',
  'requestLost by #',
  'watchFired by #',
];

/** At these, a server has just changed its disk in a way that takes several operations. */
const OF_DISKS = ['snapshotTaken', '2nd snapshotTaken', 'truncated', 'databaseReplaced', 'newLeaderAckSent'];

/** Follows a rare event with what would show a mistake in it: requests of its client, or a power failure of its server. A stream of its own. */
export function drawFollowUps({ ids, swarm }: DisturbanceContext, seed: string): readonly AuthoredStep[] {
  const choices = new RandomChoices(seed, 'follow-ups');
  const { znodes = null, clients, tickTime } = swarm;
  const requests = upTo(clients).flatMap((by) => {
    if (znodes === null || !choices.chance(25)) return [];
    const after = choices.pick(OF_CLIENTS).replace('#', String(by));
    return drawVisit({ choices, ids, clients: [by], tickTime, paths: znodes.paths }, () => ({
      after,
      wait: '0s',
    }));
  });
  if (!disturbancesOf(swarm.profile).includes('powerOff') || !choices.chance(8)) return requests;
  const server = choices.pick(ids);
  const moment = {
    after: `${choices.pick(OF_DISKS)} by ${server}`,
    wait: choices.pick(['0s', '200us', '2ms']),
  };
  return [...requests, { ...moment, powerOff: server, unsynced: 'lost' }, thenAfter(20, { start: server })];
}
