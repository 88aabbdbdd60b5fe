/** How many votes a server has counted, and how many make a quorum. */
import { countTowardsQuorum, isSameVote, neededForQuorum, totalOfQuorum } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import { ballotCastBy, type ServerView } from './serverView.ts';
import { decidingQuorum } from './members.ts';
import type { Measure } from '../../scenarios/text/narration/words.ts';

export interface Tally {
  readonly voters: readonly ProcessId[];
  readonly count: number;
  readonly needed: number;
  readonly quorum: ServerView['quorum'];
}

/** @returns Null for a server that counts nothing: it is down, observes, or has just begun. */
export function tallyOf(server: ServerView): Tally | null {
  const { isUp, isObserver, state, vote, heard, voters } = server;
  if (!isUp || isObserver || state === null || vote === null) return null;
  const agreeing = voters ?? heard.filter((other) => isSameVote(other.vote, vote)).map(({ from }) => from);
  const quorum = voters === null ? decidingQuorum(server, agreeing) : (server.decidedBy ?? server.quorum);
  const needed = neededForQuorum(quorum);
  return { voters: agreeing, count: countTowardsQuorum(quorum, agreeing), needed, quorum };
}

export const measureOf = (quorum: ServerView['quorum']): Measure => ({
  needed: neededForQuorum(quorum),
  total: totalOfQuorum(quorum),
  unit: quorum.kind === 'hierarchical' ? 'groups' : 'voters',
});

/** Votes of different rounds do not add up. @returns Those of the round that has most; the first such round if there are several. */
export const ofOneRound = (voters: readonly ServerView[]): readonly ServerView[] =>
  voters
    .map(({ round }) => voters.filter((one) => one.round === round))
    .reduce((most, next) => (next.length > most.length ? next : most), []);

/** @returns Those that vote for a candidate, or have elected it, until it is established. Its own vote comes first. */
export function votersFor(candidate: ProcessId, servers: readonly ServerView[]): readonly ProcessId[] {
  const own = servers.find(({ id }) => id === candidate);
  const isElecting = own?.isUp === true && own.supporters === null && !own.isLeaving;
  const votes = (one: ServerView): boolean =>
    one.state === 'LOOKING'
      ? ballotCastBy(one)?.leader === candidate
      : isElecting &&
        one.leader === candidate &&
        one.phase !== 'broadcast' &&
        !one.isObserver &&
        !one.isLeaving;
  const voters = servers
    .filter((one) => one.isUp && !one.isStandalone && votes(one))
    .toSorted((a, b) => Number(b === own) - Number(a === own));
  return ofOneRound(voters).map(({ id }) => id);
}
