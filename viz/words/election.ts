/** Words about an election and what would have changed it: English. */
import { list } from '../../scenarios/text/format.ts';
import type { Measure } from '../../scenarios/text/narration/words.ts';

export interface Losers {
  readonly leader: number;
  readonly servers: readonly number[];
}

const wins = (leader: number | null): string =>
  leader === null ? 'there would be no leader' : `${leader} would lead`;

export const electionInEnglish = {
  /** `late`: servers with a larger id that were not running. */
  answer: (p: { leader: number; voters: readonly number[]; late: readonly number[]; measure: Measure }) => {
    const { needed, total, unit } = p.measure;
    const enough = unit === 'voters' ? `${needed} of ${total} votes are enough` : 'their votes are enough';
    const late =
      p.late.length === 0
        ? ''
        : ` ${list(p.late, 'en')} ${p.late.length === 1 ? 'was' : 'were'} not running: a larger id that comes later does not count.`;
    return `${list(p.voters, 'en')} voted for ${p.leader}, and ${enough}. None of them has a newer history than ${p.leader}, and among equal histories the largest id wins.${late}`;
  },
  weightless: (p: { servers: readonly number[] }) =>
    `${list(p.servers, 'en')} cannot be elected with weight 0`,
  fates: {
    removes: (p: Losers) =>
      `${list(p.servers, 'en')} ${p.servers.length === 1 ? 'removes' : 'remove'} the entries that ${p.leader} lacks`,
    receives: (p: Losers) => `${p.leader} sends ${list(p.servers, 'en')} the missing entries`,
    keeps: (p: Losers) => `${list([...p.servers, p.leader], 'en')} already have the same log`,
  },
  firstCounted: 'First counted a quorum',
  decidedThen: 'Decided',
  comparisons: 'The comparison that decided each vote',
  comparedNothing: (p: { server: number }) => `${p.server} received no vote for another server.`,
  whatIf: 'What would have changed it?',
  whatIfRuns: 'Running the story with other start times and seeds …',
  hadStarted: (p: { server: number; time: string; leader: number | null }) =>
    `Had ${p.server} started at ${p.time}, ${wins(p.leader)}`,
  hadNotStarted: (p: { server: number; leader: number | null }) =>
    `Had ${p.server} not started, ${wins(p.leader)}`,
  otherSeeds: (p: { seeds: number; wins: readonly { leader: number | null; count: number }[] }) =>
    `With ${p.seeds} other seeds: ${list(
      p.wins.map(
        ({ leader, count }) =>
          `${leader ?? 'no server'} wins ${count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`}`,
      ),
      'en',
    )}.`,
  withSeed: (p: { seed: string; leader: number | null }) => `With seed ${p.seed}, ${wins(p.leader)}`,
  executed: 'Each alternative was run until a leader was established. Select an alternative to open its run.',
  noOtherStart: 'Other start times do not change the result.',
};
