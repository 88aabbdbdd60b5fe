/** Requests for a story of the user: writes around each added fault, and in half of the runs clients with sessions and watches. */
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { ms } from '../fuzz/disturbances/context.ts';
import { auditOf, drawVisit, PATHS, UPPER } from '../fuzz/drawSessions.ts';
import type { AddedFault, Timeline } from './faults.ts';

const WRITERS = 3;
const VISITORS = 2;

/** @param frame - `clients`: how many the story has. The next one writes at the end. */
export function drawWorkload(
  frame: Timeline & { readonly clients: number },
  faults: readonly AddedFault[],
  choices: RandomChoices,
): readonly AuthoredStep[] {
  const { ids, clients, timeoutsMs } = frame;
  const times = faults.flatMap(({ atMs, untilMs }) => [
    Math.max(1, atMs - choices.pick([1, 10, 500])),
    ...Array.from({ length: choices.between(1, 3) }, () => choices.between(atMs, untilMs)),
  ]);
  const writes = times.map((atMs, index): AuthoredStep => {
    const client = clients + 2 + (index % WRITERS);
    return { at: ms(atMs), write: { path: '/added', value: index, through: choices.pick(ids), client } };
  });
  if (times.length === 0 || choices.chance(50)) return writes;
  const visitors = Array.from({ length: VISITORS }, (_, index) => clients + 2 + WRITERS + index);
  // A session lasts some ticks, as a follower does.
  const setting = { choices, ids, clients: visitors, tickTime: Math.ceil((timeoutsMs[0] ?? 0) / 5) };
  const visits = times.flatMap((atMs) =>
    drawVisit(setting, () => ({ at: ms(Math.max(1, atMs - choices.below(500))) })),
  );
  const parents = UPPER.map(
    (path): AuthoredStep => ({ at: ms(Math.min(...times)), write: { path, value: 0, client: clients + 2 } }),
  );
  return [...writes, ...parents, ...visits, ...auditOf(visitors, PATHS, clients + 1)];
}
