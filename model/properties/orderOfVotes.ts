import { HELD } from '../../sim/index.ts';
import type { VoteCompared } from '../server/electionObservation.ts';
import type { Vote } from '../server/vote.ts';
import { isSameVote } from './reference/standing.ts';
import { check, type PropertyRecord } from './record.ts';
import { voteGuards } from './guards/votes.ts';

/** Two votes that a server compared, linked to the pair before. */
interface Preference {
  readonly better: Vote;
  readonly worse: Vote;
  readonly row: number;
  readonly before: Preference | undefined;
}

/** At most this many pairs are kept, and as many of the time before: old votes name zxids that no server has now. */
const KEPT = 64;

interface Ghost {
  newest: Preference | undefined;
  count: number;
  /** The pairs before the present ones. */
  previous: Preference | undefined;
}

/** Otherwise each of two servers adopts the other's vote, without end (ZOOKEEPER-1419). */
export const orderOfVotes = {
  name: 'vote order is consistent',
  mood: 'always',
  sentence:
    'No vote is both better and worse than another. The better vote has the higher epoch, then zxid, then id. A server answers a voter only if that voter lags behind.',
  protects: 'progress',
  harm: 'election',
  damage: 'Server {server} reverses an earlier comparison: the votes for {votes} each beat the other',
  guards: voteGuards,
  check: check<Ghost>({
    watches: ['voteCompared'],
    init: () => ({ newest: undefined, count: 0, previous: undefined }),
    copy: ({ newest, count, previous }) => ({ newest, count, previous }),
    observe(ghost, { row, data }) {
      const { accepted, theirs: better, mine: worse } = data as VoteCompared;
      if (!accepted || worse === null) return null;
      for (const newest of [ghost.newest, ghost.previous]) {
        for (let known = newest; known !== undefined; known = known.before) {
          if (isSameVote(known.better, better) && isSameVote(known.worse, worse)) return HELD;
          if (isSameVote(known.better, worse) && isSameVote(known.worse, better))
            return { rows: [known.row, row], values: { votes: [better, worse] } };
        }
      }
      const isFull = ghost.count === KEPT;
      if (isFull) ghost.previous = ghost.newest;
      ghost.newest = { better, worse, row, before: isFull ? undefined : ghost.newest };
      ghost.count = isFull ? 1 : ghost.count + 1;
      return HELD;
    },
  }),
} as const satisfies PropertyRecord;
