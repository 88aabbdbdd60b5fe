/** What the outlines of a failure stand for, beside the picture and in a saved one. */
import type { Explained } from '../trace/protocol.ts';
import type { museumInEnglish } from '../words/bugs.ts';
import { countedUntil, inBoth } from './quorumMarks.ts';

export interface QuorumKeyLine {
  /** That of the outline; `none`: the two quorums share no server. */
  readonly key: 'first' | 'second' | 'shared' | 'none';
  readonly text: string;
}

export function quorumKeyAt(
  i: number,
  explained: Explained | null,
  words: Pick<typeof museumInEnglish, 'counted' | 'inBoth'>,
): readonly QuorumKeyLine[] {
  const quorums = countedUntil(i, explained);
  const counted = quorums.flatMap((quorum, place): readonly QuorumKeyLine[] =>
    quorum === null ? [] : [{ key: place === 0 ? 'first' : 'second', text: words.counted(quorum) }],
  );
  const shared = inBoth(quorums);
  if (shared === null) return counted;
  return [...counted, { key: shared.length === 0 ? 'none' : 'shared', text: words.inBoth(shared) }];
}
