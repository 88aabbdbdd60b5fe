/** What a motion says and draws. What came of it is read from the state that is shown, so the text and the picture have the same numbers. */
import type { Line } from '../../../api/index.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Shown } from '../../state/lab.ts';
import type { Happening, Sent } from '../../trace/happening.ts';
import { type SideStanding, standingOfSide } from '../../trace/members.ts';
import type { CaptionWords } from '../../words/captions.ts';

/** A message that the caption names. */
export interface NamedMessage extends Sent {
  /** One or two lines while it travels, and when it has arrived. */
  readonly text: readonly string[];
  readonly arrivedText?: readonly string[];
  /** `vote`, `plain`, or the name of a colour. */
  readonly look: string;
}

export interface Caption {
  /** Sentences that are shown at once, and those that are added when the messages have arrived. */
  readonly action: readonly string[];
  readonly outcome: readonly string[];
  readonly messages: readonly NamedMessage[];
}

export interface Context extends Pick<Shown, 'replay' | 'state' | 'i'> {
  readonly words: CaptionWords;
  readonly tell: (line: Line) => string;
  readonly clientName: (id: ProcessId) => string;
  /** Epochs and zxids have not been explained. */
  readonly isPlain: boolean;
}

export const nodesOf = (parts: readonly Happening[]): readonly ProcessId[] =>
  ascending(parts.map(({ node }) => node));

export const ascending = (ids: readonly ProcessId[]): readonly ProcessId[] =>
  [...new Set(ids)].toSorted((a, b) => a - b);

export function groupedBy<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
): readonly [Key, Item[]][] {
  const groups = new Map<Key, Item[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return [...groups];
}

/** @returns How many of these servers vote, whether they run or not, and whether they are a quorum. */
export const shareOf = (ids: readonly ProcessId[], { state, replay }: Context): SideStanding =>
  standingOfSide(
    ids,
    state.servers.map((server) => ({ ...server, isUp: true })),
    replay.summary.cast.config,
  );
