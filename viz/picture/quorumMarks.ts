/** Who votes: a line around the voters, and while the members change, a second one around the proposed voters. */
import { referenceAmong } from '../trace/members.ts';
import type { ServerView } from '../trace/serverView.ts';
import { measureOf } from '../trace/tally.ts';
import type { Seats } from './ring.ts';
import { outlineOf, pathOf } from './sideMarks.ts';
import type { PictureWords } from '../words/picture.ts';

export interface QuorumMark {
  readonly key: 'active' | 'pending';
  readonly voters: readonly number[];
  readonly path: string;
  /** Drawn in the middle of the ring. */
  readonly label: string;
}

/** Both lines are inside the gap between a server and its plate. */
const MARGINS = { active: 6, pending: 12 };

export function quorumMarks(
  servers: readonly ServerView[],
  seats: Seats,
  words: PictureWords,
): readonly QuorumMark[] {
  const reference = referenceAmong(servers);
  const quorums = { active: reference.quorum, pending: reference.members?.pending?.quorum };
  return (['active', 'pending'] as const).flatMap((key) => {
    const quorum = quorums[key];
    // A change can name a server that the story does not have.
    const around =
      quorum?.voters.flatMap((id) => (servers.some((one) => one.id === id) ? (seats.get(id) ?? []) : [])) ??
      [];
    if (quorum === undefined || around.length === 0) return [];
    const label = words.quorums[key](measureOf(quorum));
    return [{ key, voters: quorum.voters, path: pathOf(outlineOf(around, MARGINS[key])), label }];
  });
}
