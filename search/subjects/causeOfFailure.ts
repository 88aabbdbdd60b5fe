/**
 * Finds out whether a known bug explains a failing run of a search, by playing the run again with fixes. A search meets such a failure in
 * every seventh run, so the likeliest bug is tried first, and one replay usually answers.
 */
import { originOf } from '../../model/bugs/affected.ts';
import { openBugs } from '../../model/index.ts';
import { bugRecords } from '../../model/bugs/lookup.ts';
import { ASSERTION, type Failure } from '../../scenarios/run/failure.ts';
import { breaksAny, breaksOf } from '../../scenarios/run/symptoms.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { withEnsemble } from '../../scenarios/story/parts.ts';
import { bugModeOf } from '../../scenarios/story/resolve/bugMode.ts';
import { fixesIn, openBugsIn, others, withFixesNamed } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { OTHER_SEEDS, withFixed } from './accepting.ts';

/** How a run has ended. */
export interface Ending {
  readonly failure: Pick<Failure, 'property'> | null;
  readonly isCutShort: boolean;
}

export interface Failing {
  readonly story: Scenario;
  /** The property that the run has violated first, and then those of the same event. */
  readonly symptoms: readonly string[];
  /** The bugs that the user asks about; by default the variants of the story. */
  readonly asked?: readonly string[] | undefined;
  /** The seed of a program is part of the command that repeats it, so no other seed is tried. */
  readonly keepsSeed?: boolean;
}

export type Cause<Replay extends Ending> =
  /** `replay` has fixes, and passes. */
  | { readonly kind: 'known'; readonly bug: string; readonly replay: Replay }
  /** `replay` shows the bug, if an open bug has hidden it in the run itself. */
  | { readonly kind: 'asked'; readonly bug: string; readonly replay?: Replay }
  /** `replay` has all fixes, and fails. */
  | { readonly kind: 'new'; readonly replay: Replay }
  /** The release has no known bug. */
  | { readonly kind: 'none' }
  /** The replay with all fixes has used up its events. */
  | { readonly kind: 'unknown' };

/** It yields each story that must be played, so that the runs of programs, which take promises, and all others can share it. */
type Replaying<Result, Replay> = Generator<Scenario, Result, Replay>;

/** So many bugs are tried alone, before the run is played with all fixes. */
const TRIED_FIRST = 3;

const passes = ({ failure, isCutShort }: Ending): boolean => failure === null && !isCutShort;

export function* causeOf<Replay extends Ending>(failing: Failing): Replaying<Cause<Replay>, Replay> {
  const { story, symptoms, keepsSeed = false } = failing;
  const { run } = resolveScenario(story);
  const known = [...fixesIn(run), ...openBugsIn(run)];
  const named = namesOf(failing.asked ?? story.ensemble.variants ?? []);
  const asked = [...new Set([...known, ...run.ensemble.variants])].filter((bug) => named.includes(bug));
  const suspects = likeliestFirst(others(known, asked), symptoms);
  if (suspects.length === 0 && !known.some((bug) => asked.includes(bug))) return { kind: 'none' };
  const fitting = suspects.filter((bug) => breaksAny(bug, symptoms));
  const isGone = (replay: Ending): boolean =>
    !replay.isCutShort && ![...symptoms, ASSERTION].some((name) => name === replay.failure?.property);
  for (const bug of asked.filter((name) => breaksAny(name, symptoms))) {
    const asLikely = fitting.filter((other) => fitOf(other, symptoms) <= fitOf(bug, symptoms));
    if (yield* isBehind(bug, { story, run, suspects, asLikely, isGone })) return { kind: 'asked', bug };
  }
  /** Its fix removes the failure, and the run goes on to another one. */
  let first: string | undefined;
  for (const bug of fitting.slice(0, TRIED_FIRST)) {
    const replay = yield withFixed(story, [bug]);
    if (passes(replay)) return { kind: 'known', bug, replay };
    if (isGone(replay)) first = bug;
    if (first !== undefined) break;
  }
  const fixed = withFixed(story, ['all']);
  const replay = yield fixed;
  if (replay.failure !== null) return { kind: 'new', replay };
  if (replay.isCutShort) return { kind: 'unknown' };
  const hidden = asked.some((bug) => known.includes(bug)) ? yield* behindOpenBugs<Replay>(failing) : null;
  if (hidden !== null) return hidden;
  for (const bug of fitting.slice(TRIED_FIRST))
    if (first === undefined && isGone(yield withFixed(story, [bug]))) first = bug;
  if (first !== undefined) return { kind: 'known', bug: first, replay };
  // No bug that breaks this property explains it alone, so the fixes may only have changed the timing.
  for (const seed of keepsSeed ? [] : OTHER_SEEDS) {
    const other = yield { ...fixed, seed };
    if (other.failure !== null && !isGone(other)) return { kind: 'new', replay: other };
  }
  const bug = yield* lastNeeded(
    story,
    [...suspects, ...asked.filter((name) => known.includes(name))],
    isGone,
  );
  return asked.includes(bug) ? { kind: 'asked', bug } : { kind: 'known', bug, replay };
}

/** A known bug that the user asks about must not hide behind an open one, either. */
function* behindOpenBugs<Replay extends Ending>(failing: Failing): Replaying<Cause<Replay> | null, Replay> {
  if (bugModeOf(failing.story) === 'fixed') return null;
  const story = withEnsemble({ ...failing.story, bugs: 'fixed' }, { bugs: undefined });
  const replay = yield story;
  if (replay.failure === null) return null;
  const cause = yield* causeOf<Replay>({ ...failing, story, symptoms: [replay.failure.property] });
  return cause.kind === 'asked' ? { ...cause, replay } : null;
}

/** For runs that need no promise. */
export function causeWith<Replay extends Ending>(
  failing: Failing,
  play: (story: Scenario) => Replay,
): Cause<Replay> {
  const replays = causeOf<Replay>(failing);
  let next = replays.next();
  while (next.done !== true) next = replays.next(play(next.value));
  return next.value;
}

/** A bug can be a variant under one name, and part of a release under another. */
const namesOf = (bugs: readonly string[]): readonly string[] =>
  bugs.flatMap((bug) => [bug, ...(originOf(bug)?.jiraIds ?? []), originOf(bug)?.name ?? bug]);

/** Random runs meet these more often than the other bugs that break the same properties. */
const COMMONEST = [
  'trunc-keeps-next',
  'ZOOKEEPER-1549',
  'ZOOKEEPER-4882',
  'joiner-round-ignored',
  'ZOOKEEPER-4394',
];

/**
 * First those that break one of these properties, then those that break a related one. Among equals the open bugs come first. Their fixes act
 * only in rare situations, whereas those of later releases shift the timing of most runs, and so remove other failures by chance.
 */
function likeliestFirst(bugs: readonly string[], symptoms: readonly string[]): readonly string[] {
  const isOld = (bug: string): number => Number(!openBugs.some((open) => open === bug));
  const byFrequency = [...COMMONEST.filter((bug) => bugs.includes(bug)), ...others(bugs, COMMONEST)];
  return byFrequency.sort((a, b) => fitOf(a, symptoms) - fitOf(b, symptoms) || isOld(a) - isOld(b));
}

const fitOf = (bug: string, symptoms: readonly string[]): number =>
  breaksOf(bug).some((name) => symptoms.includes(name)) ? 0 : breaksAny(bug, symptoms) ? 1 : 2;

interface Suspicion {
  readonly story: Scenario;
  readonly run: RunDescription;
  readonly suspects: readonly string[];
  /** Those of the suspects that fit the violation at least as well as the bug in question. */
  readonly asLikely: readonly string[];
  readonly isGone: (replay: Ending) => boolean;
}

const needsRelease = (bug: string): boolean =>
  bugRecords.some((record) => record.name === bug && record.needsRelease === true);

/** The fix of a bug changes the timing, and may so remove the failure of another bug by chance. */
function* isBehind<Replay extends Ending>(
  bug: string,
  { story, run, suspects, asLikely, isGone }: Suspicion,
): Replaying<boolean, Replay> {
  if (!isGone(yield withFixed(story, [bug]))) return false;
  // A later fix of the same rule includes the fix of this bug, or removes what it needs of its release.
  const leavesIt = (other: string): boolean =>
    fixesIn(run).includes(bug)
      ? fixesIn(withFixesNamed(run, [other])).includes(bug)
      : !(needsRelease(bug) && fixesIn(run).includes(other));
  const rivals = asLikely.filter(leavesIt);
  if (rivals.length === 0 || !isGone(yield withFixed(story, suspects.filter(leavesIt)))) return true;
  for (const rival of rivals) if (isGone(yield withFixed(story, [rival]))) return false;
  return true;
}

/** @param bugs - With all their fixes the failure is gone. @returns The last bug of a short beginning of the list for which that holds. */
function* lastNeeded<Replay extends Ending>(
  story: Scenario,
  bugs: readonly string[],
  isGone: (replay: Ending) => boolean,
): Replaying<string, Replay> {
  let [tooFew, enough] = [0, bugs.length];
  while (enough - tooFew > 1) {
    const count = (tooFew + enough) >> 1;
    if (isGone(yield withFixed(story, bugs.slice(0, count)))) enough = count;
    else tooFew = count;
  }
  return bugs[enough - 1] ?? 'all';
}
