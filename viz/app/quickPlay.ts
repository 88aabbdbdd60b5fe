/** How the first screen plays: its election, and what follows from Kill and Write. */
import { chiefMoments } from '../trace/shortPace.ts';
import type { Replay } from '../trace/replay.ts';
import type { Leg } from '../trace/timedPace.ts';

const MOMENT_MS = 2_200;
const RESULT_MS = { write: 2_500, election: 4_500 } as const;

/** @returns Where the first screen opens: two servers have exchanged votes, and a third has just started. */
export const firstRowOf = ({ keys }: Replay): number =>
  keys.filter(({ id }) => id === 'line.started')[2]?.row ?? 0;

export const firstLegs = (run: Replay): readonly Leg[] => legsAfter(run, firstRowOf(run));

function legsAfter(run: Replay, from: number): readonly Leg[] {
  const rows = [...chiefMoments(run).filter((row) => row > from && row < run.lastRow), run.lastRow];
  return rows.map((row) => ({ row, ms: MOMENT_MS }));
}

/** @returns The way from the last intervention to its reply or to the next leader, and on to the end. */
export function legsToResult(run: Replay): readonly Leg[] {
  const from = run.summary.interventions.at(-1) ?? 0;
  const result = run.keys.find(
    ({ id, row }) => row > from && /(?:clientAnswered|clientFails|leaderActive)$/.test(id),
  );
  if (result === undefined) return legsAfter(run, from);
  const ms = RESULT_MS[result.id === 'line.leaderActive' ? 'election' : 'write'];
  return [{ row: result.row, ms }, ...legsAfter(run, result.row)];
}
