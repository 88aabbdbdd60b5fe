/** What a motion says and draws. It is made of the events of that motion alone: nothing here can read the state of the ensemble. */
import type { Line } from '../../../scenarios/run/narration/line.ts';
import type { ProcessId } from '../../../sim/index.ts';
import { colourOf } from '../../look/palette.ts';
import type { Happening, Sent } from '../../trace/happening.ts';
import type { CaptionWords } from '../../words/captions.ts';

/** A message that the caption names. */
export interface NamedMessage extends Sent {
  /** One or two lines while it travels, and when it has arrived. */
  readonly text: readonly string[];
  readonly arrivedText?: readonly string[] | undefined;
  /** Of a vote: the last line on arrival has compared this fact of these two candidates. */
  readonly decides?: { readonly fact: string; readonly servers: readonly ProcessId[] };
  /** `vote`, `plain`, or the name of a colour. */
  readonly look: string;
}

export interface Caption {
  /** Sentences that are shown at once, and those that are added when the messages have arrived. */
  readonly action: readonly string[];
  readonly outcome: readonly string[];
  readonly messages: readonly NamedMessage[];
  /** What is wrong in this step. */
  readonly warnings?: readonly string[];
}

export interface Context {
  readonly words: CaptionWords;
  readonly tell: (line: Line) => string;
  readonly clientName: (id: ProcessId) => string;
  /** What a transaction writes, or else what it is for, as it was known at a row. */
  readonly entryName: (zxid: number, row: number) => string;
  /** Epochs and zxids have not been explained. */
  readonly isPlain: boolean;
}

export const ascending = (ids: readonly ProcessId[]): readonly ProcessId[] =>
  [...new Set(ids)].toSorted((a, b) => a - b);

export const nodesOf = (parts: readonly Happening[]): readonly ProcessId[] =>
  ascending(parts.map(({ node }) => node));

export const saying = (action: string, ...outcome: readonly string[]): Caption => ({
  action: [action],
  outcome,
  messages: [],
});

export const named = (
  { sent }: Happening,
  what: string,
  title: string | null = null,
): readonly NamedMessage[] =>
  sent.map((one) => ({
    ...one,
    look: colourOf(what) ?? 'plain',
    text: title === null ? [what] : [title, what],
  }));
