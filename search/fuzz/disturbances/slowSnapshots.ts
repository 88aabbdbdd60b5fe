/**
 * Znodes and sessions come and go while servers write their snapshots slowly. Then servers start from these snapshots. A snapshot is old up
 * to some znode and new from there on, and the next change of a znode repairs it. So each round has several small trees of its own.
 */
import type { AuthoredPart } from '../../../scenarios/story/authored/authoredService.ts';
import type { AuthoredAction, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, ms, others, thenAfter } from './context.ts';

const ROUND_MS = 900;

export function changesDuringSnapshots(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const through = choices.pick(ids);
  const rounds = Array.from({ length: choices.between(2, 3) }, (_, round): readonly AuthoredStep[] => {
    const slow = choices.shuffled(others(ids, [through])).slice(0, choices.between(1, 2));
    const latency = choices.pick([20, 80, 80]);
    const parents = ['a', 'b', 'c'].slice(0, choices.between(1, 3)).map((name) => `/${name}${round}`);
    const [first, ...changes] = drawChanges(context, parents, through);
    return [
      { at: ms(450 + round * ROUND_MS), ...first },
      thenAfter(60, { slowDisk: slow, latency: ms(latency), operations: ['save'], for: '250ms' }),
      ...changes.map((change) => thenAfter(choices.between(4, 12), change)),
      thenAfter(2 * latency + choices.below(60), { restart: choices.chance(60) ? slow : ids }),
    ];
  });
  // Its ephemerals are then known only from a snapshot.
  return [...rounds.flat(), ...(choices.chance(60) ? [thenAfter(600, { closeSession: { by: 1 } })] : [])];
}

/** Each change succeeds if those before it have, and does the same to all trees. The first creates them. */
function drawChanges(
  { choices, swarm }: DisturbanceContext,
  parents: readonly string[],
  through: number,
): readonly [AuthoredAction, ...AuthoredAction[]] {
  /** How many levels exist, and the client whose session owns the second. */
  let depth = 0;
  let owner: number | null = null;
  const ephemeralPercent = choices.pick([30, 90]);
  const pathOf = (parent: string): string => (depth === 2 ? `${parent}/a` : parent);
  const drawParts = (by: number, isUp: boolean): readonly AuthoredPart[] => {
    if (!isUp) {
      const parts = parents.map((parent) => ({ delete: { path: pathOf(parent) } }));
      depth--;
      owner = null;
      return parts;
    }
    depth++;
    owner = depth === 2 && choices.chance(ephemeralPercent) ? by : null;
    return parents.map((parent) => ({ create: { path: pathOf(parent), ephemeral: owner !== null } }));
  };
  const drawAction = (levels: number): AuthoredAction => {
    const by = choices.between(1, swarm.clients);
    const parts = Array.from({ length: levels }, (): readonly AuthoredPart[] =>
      depth > 0 && choices.chance(15)
        ? parents.map((parent) => ({ set: { path: pathOf(parent), data: `${by}` } }))
        : drawParts(by, depth === 0 || (depth === 1 && choices.chance(45))),
    );
    return { multi: { by, through, parts: parts.flat() } };
  };
  const created = Array.from({ length: choices.between(1, 2) }, () => drawParts(1, true));
  const first = { multi: { by: 1, through, parts: created.flat() } };
  // Snapshots begin after some transactions.
  const other = (): AuthoredAction => ({ write: { path: '/a', value: 1, through, session: 'kept' } });
  // The same paths, and other znodes.
  const again = (): AuthoredAction => ({
    multi: { by: 1, through, parts: [false, true, true].flatMap((isUp) => drawParts(1, isUp)) },
  });
  const changes = Array.from({ length: choices.between(1, 4) }, (): AuthoredAction => {
    if (depth === 1 && choices.chance(50)) return again();
    if (owner === null || choices.chance(25)) return drawAction(choices.pick([1, 1, 2, 3]));
    const by = owner;
    depth--;
    owner = null;
    return { closeSession: { by } };
  });
  return [first, ...Array.from({ length: choices.between(1, 3) }, other), ...changes];
}
