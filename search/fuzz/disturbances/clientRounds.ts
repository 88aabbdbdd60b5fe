/** Short rounds of a few clients on a tree of three znodes, while the leader stays the same. */
import type { AuthoredAction, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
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
    const [from = 1, next = 1] = choices.shuffled(ids);
    const to = choices.chance(30) ? from : next;
    const read = (through: number, watch: boolean): AuthoredAction => {
      const asked = {
        path: choices.pick(PATHS),
        by,
        through,
        watch,
        sync: choices.chance(to === from ? 80 : 40),
      };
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
      ...(choices.chance(to === from ? 0 : 30) ? [thenAfter(choices.below(3), { restart: from })] : []),
      // It leaves a write behind, and sends the next one elsewhere.
      ...(choices.chance(to === from ? 0 : 40)
        ? [
            thenAfter(0, { set: { path: PATHS[0], data: 'first', by } }),
            thenAfter(3, { moveClient: by, to }),
            thenAfter(3, { set: { path: PATHS[0], data: 'second', by } }),
          ]
        : []),
      ...(to === from
        ? [thenAfter(0, { set: { path: PATHS[0], data: 'other', by: other, through: next } })]
        : []),
      ...Array.from({ length: 3 }, () => thenAfter(choices.below(20), read(to, choices.chance(30)))),
    ];
  });
}

/** A server without a leader answers reads after two seconds. */
const READ_ONLY_MS = 2_800;

/** A server is cut off until it is read-only. Clients of before and new ones use it, and some are still there when it joins the others. */
export function readOnlyServer(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const alone = choices.pick(ids);
  const drawRequest = (): AuthoredAction => {
    const by = choices.between(1, swarm.clients);
    const asked = { path: choices.pick(PATHS), by, through: alone };
    return choices.pick<AuthoredAction>([
      { get: { ...asked, watch: true, readOnly: choices.chance(80) } },
      { children: { ...asked, sync: choices.chance(30) } },
      drawChange(context, { by, through: alone }),
      { closeSession: { by } },
    ]);
  };
  return [
    { at: '450ms', create: { path: PATHS[0], by: 1, through: alone } },
    thenAfter(20, { create: { path: PATHS[1], by: 1, ephemeral: true } }),
    thenAfter(100, { partition: [[alone], others(ids, [alone])] }),
    thenAfter(1, drawChange(context, { by: 1 })),
    thenAfter(READ_ONLY_MS, drawRequest()),
    ...Array.from({ length: choices.between(6, 12) }, () => thenAfter(choices.below(60), drawRequest())),
    thenAfter(choices.pick([50, 600]), { heal: 'all' }),
  ];
}
