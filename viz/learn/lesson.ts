/** A lesson: a built-in story, and the events of it at which it explains and asks something. Plain data. */
import type { LocalText } from '../../scenarios/text/language.ts';
import type { Line } from '../../scenarios/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { Columns } from '../trace/columns.ts';
import { lastRowOfEvent } from '../trace/instants.ts';

type Both = Required<LocalText>;
type NameOf<Id> = Id extends `${string}.${infer Name}` ? Name : never;
type LineName = NameOf<Line['id']>;

export interface Lesson {
  /** In the address, as `lesson=NAME`. */
  readonly name: string;
  /** The name of its story. */
  readonly story: string;
  readonly title: Both;
  /** How long it takes. */
  readonly minutes: number;
  /** The last one ends the lesson. */
  readonly steps: readonly Step[];
}

interface Step {
  /** The run stops at the first such key moment after the step before, or at one of its ends. */
  readonly at: { readonly line: LineName; readonly by?: ProcessId } | 'start' | 'end';
  /** A sentence or two about what has just happened. */
  readonly says: Both;
  /** What leads to the next step; absent in the last one. */
  readonly next?: Guess | { readonly press: Both };
  /** Sentences of the run, in English, between the step before and this one. They confirm what this step says. */
  readonly seen: readonly string[];
}

/** The learner says what will happen, then sees it. */
export interface Guess {
  readonly asks: Both;
  readonly choices: readonly (Both | ProcessId)[];
  /** The place of the right one. */
  readonly right: number;
}

/** @returns For each step the row at which the run stops; null: this run does not come so far. */
export function stopsOf(
  { steps }: Pick<Lesson, 'steps'>,
  keys: readonly Line[],
  columns: Columns,
): readonly (number | null)[] {
  const lastRow = columns.length - 1;
  const stops: (number | null)[] = [];
  for (const { at } of steps) {
    const before = stops.length === 0 ? -1 : (stops.at(-1) ?? lastRow);
    const found =
      at === 'start' || at === 'end'
        ? at === 'start'
          ? 0
          : lastRow
        : keys.find(
            ({ id, node, row }) =>
              row > before && id.endsWith(`.${at.line}`) && (at.by === undefined || node === at.by),
          )?.row;
    // What belongs to that moment is shown, too.
    stops.push(found === undefined ? null : lastRowOfEvent(columns, found));
  }
  return stops;
}
