/**
 * Rounds without waiting: connections to the servers outside the next majority are reset, so an election begins at once. Faults follow the
 * rare steps of a synchronisation, and the server that they hit is likely to take part in the next election.
 */
import type { AuthoredAction, AuthoredStep } from '../../../story/authored/authoredStep.ts';
import { ordinal } from '../../../text/format.ts';
import { type DisturbanceContext, drawWrite, ms, others, thenAfter } from './context.ts';

/** An election takes 200 ms, and a leader notices within 100 ms that it is alone. */
const ROUND_MS = 700;
const SERVING_MS = 480;

export function successions(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const voters = ids.slice(0, swarm.servers);
  const apart: AuthoredAction = { partition: ids.map((id) => [id]) };
  const resetsOf = (some: readonly number[]): readonly AuthoredStep[] =>
    ids.flatMap((one) =>
      ids.flatMap((other) =>
        one < other && (some.includes(one) || some.includes(other)) ? [thenAfter(0, { reset: [one, other] })] : [],
      ),
    );
  const restartPercent = choices.pick([0, 20, 50]);
  const writePercent = choices.pick([40, 85]);
  const alonePercent = choices.pick([30, 70]);
  const length = choices.between(5, 12);
  let left = choices.pick(voters);
  const rounds = Array.from({ length }, (_, round): readonly AuthoredStep[] => {
    // The server that was left out comes back, and another one leaves.
    const members = [left, ...choices.shuffled(others(voters, [left])).slice(0, voters.length >> 1)];
    left = choices.pick(others(voters, members));
    const all = [...members, ...choices.some(others(ids, voters), 50)];
    const outside = others(ids, all);
    const at = (afterMs: number) => ({ at: ms(600 + round * ROUND_MS + afterMs) });
    const alone = [{ ...at(ROUND_MS - 60), ...apart }, thenAfter(1, drawWrite(context, 'leader'))];
    return [
      { ...at(0), partition: [all, ...outside.map((id) => [id])] },
      ...resetsOf(ids),
      ...choices.some(members, restartPercent).map((id) => thenAfter(0, { restart: id })),
      ...(choices.chance(writePercent) ? [{ ...at(SERVING_MS), ...drawWrite(context, 'leader') }] : []),
      ...(choices.chance(alonePercent) ? alone : []),
    ];
  });
  const events = choices.pick([['truncated'], ['databaseReplaced'], ['syncReceived'], ['newLeaderAcked', 'epochAccepted'], []]);
  const cuts = events.flatMap((event) =>
    choices.some([1, 2, 3, 4, 5, 6], 50).flatMap((nth): readonly AuthoredStep[] => {
      const number = event === 'truncated' || event === 'databaseReplaced' ? nth : nth + ids.length;
      const wait = `${choices.chance(50) ? 0 : choices.below(10_000)}us`;
      return [
        { after: `${number === 1 ? '' : `${ordinal(number)} `}${event}`, wait, ...apart },
        ...resetsOf(ids),
        ...(choices.chance(30) ? [thenAfter(0, { powerOff: ids, unsynced: 'lost', for: '10ms' })] : []),
      ];
    }),
  );
  return [{ at: '450ms', ...drawWrite(context, 'leader') }, ...rounds.flat(), ...cuts];
}
