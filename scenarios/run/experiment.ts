/** "Does the story still fail with this change?" Each such question is an experiment (docs/design/reports.md). */
import type { RunDescription } from '../story/resolve/resolved.ts';
import { type Played, type PlayOptions, playStory } from './play.ts';
import type { ZabRun } from './runWith.ts';
import { isCalledOff } from '../../sim/lookout.ts';
import { LEADERLESS } from './failure.ts';
import { checkingOnly, UNWATCHED } from './checkingOnly.ts';
import { conditionsProperty } from './account/conditions.ts';

export type Answer = 'gone' | 'remains' | 'unknown';

/** Counts events and not seconds, so that each machine gives the same answers. */
export interface Budget {
  /** What is left for all replays together. */
  events: number;
  /** Keeps one replay that is in a loop from using up the events of all. */
  readonly ofOneReplay?: number;
  /** Set when a replay has no answer for lack of events. The report must say so. */
  hasRunOut?: true;
  /** The replays of blame watch all of these properties, so that one replay answers for each of them. */
  readonly shared?: {
    readonly names: readonly string[];
    readonly plays: Map<string, Played & { readonly steps: unknown }>;
  };
}

export interface Replayed {
  /** Null: the run has ended in another way, which says nothing about the failure. */
  readonly fails: boolean | null;
  readonly events: number;
  readonly isCutShort: boolean;
}

/** Plays a story for at most this many events, and looks for the failure. */
export type Replay<Story, Result = Replayed> = (story: Story, eventsMax: number) => Result;

interface Method<Story, Result> {
  readonly replay: Replay<Story, Result>;
  readonly budget: Budget;
  /** Tried after the story's own seed. A change moves all later delays, so one run may pass by chance. */
  readonly seeds?: readonly string[];
}

type Seeded = { readonly seed?: string | undefined };
type Soon<Value> = Value | Promise<Value>;

/** @returns `remains` if the changed story fails with one of the seeds; `gone` if it passes with all of them; otherwise `unknown`. */
export function experiment<Story extends Seeded>(
  story: Story,
  change: (story: Story) => Story,
  method: Method<Story, Replayed>,
): Answer;
export function experiment<Story extends Seeded>(
  story: Story,
  change: (story: Story) => Story,
  method: Method<Story, Soon<Replayed>>,
): Soon<Answer>;
export function experiment<Story extends Seeded>(
  story: Story,
  change: (story: Story) => Story,
  { replay, budget, seeds = [] }: Method<Story, Soon<Replayed>>,
): Soon<Answer> {
  const changed = change(story);
  function answerOf([next, ...rest]: readonly Story[], soFar: Answer): Soon<Answer> {
    if (next === undefined) return soFar;
    const eventsMax = Math.min(budget.events, budget.ofOneReplay ?? Infinity);
    const count = ({ fails, events, isCutShort }: Replayed): Soon<Answer> => {
      budget.events -= events;
      if (fails === true) return 'remains';
      if (isCutShort) budget.hasRunOut = true;
      return answerOf(rest, isCutShort || fails === null ? 'unknown' : soFar);
    };
    const replayed = eventsMax > 0 && !isCalledOff() ? replay(next, eventsMax) : NOT_PLAYED;
    return replayed instanceof Promise ? replayed.then(count) : count(replayed);
  }
  return answerOf([changed, ...seeds.map((seed) => ({ ...changed, seed }))], 'gone');
}

const NOT_PLAYED: Replayed = { fails: null, events: 0, isCutShort: true };

export const replayed = ({ run, isCutShort }: Omit<Played, 'failure'>, fails: boolean | null): Replayed => ({
  fails,
  events: run.world.eventCount - run.resumedAt,
  isCutShort,
});

/** A change that ends a retry loop does so in its first turns. Each of dozens of replays would take a second to watch all of them. */
export const EVENTS_AHEAD = 30_000;

/** For a replay that asks whether the ensemble stays without a leader, and checks these properties. */
export function forOutage(properties: readonly string[]): PlayOptions {
  const watched = [conditionsProperty, ...(checkingOnly(properties).properties ?? [])];
  return { property: LEADERLESS, parts: { ...UNWATCHED, properties: watched }, eventsAhead: EVENTS_AHEAD };
}

/** The failure remains if `playStory` with these options gives one. */
export const failing =
  (options: PlayOptions): Replay<RunDescription> =>
  (run, eventsMax) => {
    const played = playStory({ run }, { ...options, eventsMax, eventsAhead: EVENTS_AHEAD });
    return replayed(played, played.failure !== null);
  };

/** Unlike `playStory`, it continues after any violation. @returns Whether the run has reached that time. */
export function reaches(run: ZabRun, untilUs: number, eventsMax: number): boolean {
  while (run.step(untilUs)) if (run.world.eventCount - run.resumedAt > eventsMax) return false;
  run.advance(untilUs);
  return !run.isCutShort;
}

/** @returns Of parts that are enough together, those that cannot be left out. Earlier parts are left out first. */
export const needed = <Part>(
  parts: readonly Part[],
  areEnough: (some: readonly Part[]) => boolean,
): readonly Part[] =>
  parts.reduce((left, each) => {
    const fewer = left.filter((other) => other !== each);
    return areEnough(fewer) ? fewer : left;
  }, parts);

/** Halves a list, the likeliest last, that is enough together with `base`. @returns A part of it that is, too. Source: Junker, *QuickXplain* (2004). */
export function enough(
  names: readonly string[],
  isEnough: (names: readonly string[]) => boolean,
  base: readonly string[] = [],
): readonly string[] {
  if (names.length < 2) return names;
  const [early, late] = [names.slice(0, names.length >> 1), names.slice(names.length >> 1)];
  const half = [late, early].find((one) => isEnough([...base, ...one]));
  if (half !== undefined) return enough(half, isEnough, base);
  const first = enough(early, isEnough, [...base, ...late]);
  return [...first, ...enough(late, isEnough, [...base, ...first])];
}

/** Other seeds, and disks that take from no time to a few milliseconds. */
export const OTHER_DELAYS = Array.from(
  { length: 24 },
  (_, index) =>
    (run: RunDescription): RunDescription => ({
      ...run,
      seed: index % 2 === 0 ? run.seed : `variation ${index}`,
      disk: { ...run.disk, sync: { kind: 'uniform', minUs: 0, maxUs: 200 * index } },
    }),
);
