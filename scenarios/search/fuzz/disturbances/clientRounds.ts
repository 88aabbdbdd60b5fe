/** Short rounds of a few clients on a tree of three znodes, while the leader stays the same. */
import type { AuthoredAction, AuthoredStep } from '../../../story/authored/authoredStep.ts';
import { type DisturbanceContext, ms, others, thenAfter } from './context.ts';

const PATHS = ['/c', '/c/a', '/c/b'] as const;

function inRounds(
  { choices }: DisturbanceContext,
  roundMs: number,
  draw: (at: string) => readonly AuthoredStep[],
): readonly AuthoredStep[] {
  return [
    { at: '450ms', create: { path: PATHS[0], by: 1 } },
    ...Array.from({ length: choices.between(2, 5) }, (_, round) => draw(ms(600 + round * roundMs))).flat(),
  ];
}

function drawChange(
  { choices }: DisturbanceContext,
  asked: { by: number; through?: number },
): AuthoredAction {
  const path = choices.pick(PATHS);
  return choices.pick<AuthoredAction>([
    { create: { path, ...asked } },
    { create: { path, ...asked } },
    { create: { path, ...asked, ephemeral: path !== PATHS[0] } },
    { delete: { path, ...asked } },
    { delete: { path, ...asked } },
    { set: { path, ...asked, data: `${choices.below(10)}` } },
  ]);
}

/** A client with watches and writes under way moves to another server, which may lag, while another client changes what it watches. */
export function movingClients(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  return inRounds(context, 500, (at) => {
    const by = choices.between(1, swarm.clients);
    const other = 1 + (by % swarm.clients);
    const [from = 1, to = 1] = choices.shuffled(ids);
    const read = (through: number, watch: boolean): AuthoredAction => {
      const asked = { path: choices.pick(PATHS), by, through, watch, sync: choices.chance(40) };
      return choices.pick<AuthoredAction>([{ get: asked }, { exists: asked }, { children: asked }]);
    };
    const slow = choices.pick([from, to]);
    // With a short session, the client gives up on a server that still has its request.
    const isLong = swarm.maxSessionTimeout !== undefined && slow === from;
    const lags = others(ids, [slow]).map((id) =>
      thenAfter(
        0,
        isLong
          ? { delay: [slow, id], ways: 'one', latency: '1100ms', for: '20ms' }
          : { delay: [id, slow], latency: '60ms', for: '200ms' },
      ),
    );
    return [
      { at, ...read(from, true) },
      ...Array.from({ length: 3 }, () => thenAfter(0, read(from, true))),
      thenAfter(40, drawChange(context, { by: other })),
      ...(choices.chance(60) ? lags : []),
      thenAfter(choices.below(10), drawChange(context, { by: choices.pick([by, other]) })),
      thenAfter(choices.below(10), drawChange(context, { by: other })),
      ...(choices.chance(30) ? [thenAfter(choices.below(3), { restart: from })] : []),
      ...Array.from({ length: 3 }, () => thenAfter(choices.below(20), read(to, choices.chance(30)))),
    ];
  });
}

/** Znodes and sessions come and go while servers write their snapshots slowly. Then servers start from these snapshots. */
export function changesDuringSnapshots(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  return inRounds(context, 800, (at) => {
    const slow = choices.shuffled(ids).slice(0, choices.between(1, 2));
    const through = choices.pick(others(ids, slow));
    const latency = choices.pick([10, 30, 80]);
    const changes = Array.from({ length: choices.between(4, 12) }, (): AuthoredAction => {
      const by = choices.between(1, swarm.clients);
      return choices.chance(15) ? { closeSession: { by } } : drawChange(context, { by, through });
    });
    return [
      ...slow.map(
        (id): AuthoredStep => ({
          at,
          slowDisk: id,
          latency: ms(latency),
          operations: ['save'],
          for: '300ms',
        }),
      ),
      ...changes.map((change) => thenAfter(choices.below(15), change)),
      thenAfter(2 * latency + choices.below(100), { restart: choices.chance(50) ? slow : ids }),
    ];
  });
}
