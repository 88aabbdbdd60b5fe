/** An election for a component, and why it ended as it did in plain sentences. */
import { useEffect } from 'preact/hooks';
import type { Lab } from '../../app/lab.ts';
import type { Replay } from '../../trace/replay.ts';
import { measureOf } from '../../trace/tally.ts';
import type { Words } from '../../app/words/words.ts';
import { type Election, electionOf } from './election.ts';
import { configOf } from '../../trace/members.ts';

/**
 * @param row - Where the leader decided.
 * @returns Null until its rows have come.
 */
export function useElection(lab: Lab, replay: Replay, row: number): Election | null {
  void lab.arrivals.value; // Draws again when a window has come.
  const election = electionOf(replay, row);
  const missing = typeof election === 'number' ? election : null;
  useEffect(() => {
    if (missing !== null) lab.act.fetch(missing);
  }, [lab, replay, missing]);
  return typeof election === 'number' ? null : election;
}

export function reasonOf({ leader, row, voters }: Election, replay: Replay, words: Words): string {
  const { servers } = replay.store.stateAfter(row);
  const config = configOf(
    servers.find(({ id }) => id === leader),
    replay.summary.cast.config,
  );
  const late = servers
    .filter(({ id, isUp }) => id > leader && !isUp && config.quorum.voters.includes(id))
    .map(({ id }) => id);
  const measure = measureOf(config);
  return words.rooms.election.answer({ leader, voters, late, measure });
}
