/** A lesson: one or more runs, and the events at which it stops to explain and ask something. Plain data. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { LayerName } from '../../scenarios/story/words/show.ts';
import type { TextsOf } from '../../scenarios/text/catalogue.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { RunRequest } from '../trace/protocol.ts';
import { firstRowAt, lastRowOfEvent } from '../trace/instants.ts';
import type { Replay } from '../trace/replay.ts';

type NameOf<Id> = Id extends `${string}.${infer Name}` ? Name : never;

/** The type of the translation of a lesson, or of the exercises. */
export type CourseTexts<Data> = TextsOf<
  Data,
  'title' | 'about' | 'task' | 'headline' | 'says' | 'press' | 'asks' | 'text' | 'reply'
>;

export interface Lesson {
  /** In the address, as `lesson=NAME`. */
  readonly name: string;
  readonly title: string;
  /** One sentence, for the list of lessons. */
  readonly about: string;
  readonly minutes: number;
  readonly parts: readonly Part[];
}

/** What a lesson shows of one run. */
export interface Part extends Partial<Pick<RunRequest, 'settings' | 'interventions'>> {
  /** In the address, as `lesson=NAME.STEP`. */
  readonly name: string;
  readonly story: string;
  /** For the steps that choose none. */
  readonly layers: readonly LayerName[];
  readonly steps: readonly Step[];
}

/** The first such key moment after the one before, or one of the ends of the run. */
type Moment =
  | 'start'
  | 'end'
  | {
      readonly line: NameOf<Line['id']>;
      readonly by?: ProcessId;
      /** This many such moments are passed over. */
      readonly skip?: number;
      /** The last event before its instant. */
      readonly isJustBefore?: true;
    };

export interface Step {
  readonly at: Moment;
  readonly headline: string;
  /** In all texts, `#3` is server 3, drawn as in the picture. */
  readonly says: string;
  readonly layers?: readonly LayerName[];
  /** Shows the table of the servers' starting values, until the next stop. */
  readonly hasValues?: true;
  /** Shows the ladder of the election. */
  readonly hasLadder?: true;
  /** What the picture shows here, in the words of `test/viz/sceneFacts.ts`. A test checks it, and that the picture has what the text names. */
  readonly scene: readonly string[];
  /** A button leads to the next step of this part, or a question: the learner says what will happen, then sees it. */
  readonly press?: string;
  readonly asks?: string;
  readonly choices?: readonly Choice[];
}

export interface Choice {
  readonly text: string | ProcessId;
  readonly isRight: boolean;
  /** Shown after the run has answered. */
  readonly reply: string;
}

export const right = <Text extends Choice['text']>(text: Text, reply: string) => ({
  text,
  isRight: true,
  reply,
});
export const wrong = <Text extends Choice['text']>(text: Text, reply: string) => ({
  text,
  isRight: false,
  reply,
});

/** By then the followers of a new leader serve, too. */
const FOLLOWERS_US = 4_000;

type Run = Pick<Replay, 'keys' | 'columns' | 'lastRow'>;

/** @returns Null if the run has no such moment after row `before`. */
function rowOf(moment: Moment, before: number, { keys, columns, lastRow }: Run): number | null {
  if (moment === 'start' || moment === 'end') return moment === 'start' ? 0 : lastRow;
  const { line, by, skip = 0, isJustBefore } = moment;
  const found = keys.filter(
    ({ id, node, row }) => row > before && id.endsWith(`.${line}`) && (by === undefined || node === by),
  )[skip];
  if (found === undefined) return null;
  if (line === 'leaderEstablished') return firstRowAt(columns.times, found.atUs + FOLLOWERS_US) - 1;
  // All that belongs to that event is shown, too.
  return isJustBefore === true
    ? firstRowAt(columns.times, found.atUs) - 1
    : lastRowOfEvent(columns, found.row);
}

/** @returns For each step the row at which the run stops; null: this run does not come so far. */
export function stopsOf({ steps }: Pick<Part, 'steps'>, run: Run): readonly (number | null)[] {
  const stops: (number | null)[] = [];
  for (const { at } of steps)
    stops.push(rowOf(at, stops.length === 0 ? -1 : (stops.at(-1) ?? run.lastRow), run));
  return stops;
}
