/** Every search: it counts the runs, continues and shrinks their failures, and finds the bug behind each (docs/design/search.md). */
import type { Account } from '../scenarios/run/account/account.ts';
import { ADDED_SEEN } from '../scenarios/run/account/steps.ts';
import type { HarmName } from '../scenarios/run/harm/harm.ts';
import { beginRun } from '../scenarios/run/run.ts';
import type { Scenario } from '../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../scenarios/story/resolve/resolve.ts';
import { inquire, type Inquiry } from './damage/inquiry.ts';
import { seedOfCase } from './fuzz/fuzzCase.ts';
import { fuzzLoop, hasFewest, type Runs } from './fuzzLoop.ts';
import { isClientGuarantee } from './guarantees/guarantee.ts';
import type { Progress } from './shrink/search.ts';
import type { Shrunk } from './shrink/shrink.ts';
import { type Drawn, type Exhibit, type Listed, SHRINK_ATTEMPTS_MAX, type Subject } from './subject.ts';
import {
  accountOfTally,
  counterexamplesToShow,
  type FailureGroup,
  groupOf,
  NO_RUNS,
  type Tally,
  tallyOf,
} from './tally.ts';

export interface SearchPlan extends Pick<Runs, 'endsAtFailure'> {
  readonly seed: string;
  /** Number of the first run. */
  readonly first: number;
  /** Infinity: the host ends the search. */
  readonly runs: number;
  /** The user has named the run, so it needs no random fault and no harm. */
  readonly isChosen?: boolean;
  /** Only the failure that leads to this harm is reported. */
  readonly find?: HarmName | null;
  /** Of a story or a `zoo.cfg`. Without `find`, its search gives the table of guarantees. */
  readonly listed?: Listed | undefined;
  /** The search ends after the last single fault. */
  readonly isEachFault?: boolean;
  /** How far a failure is examined; by default it is shrunk. */
  readonly failures?: 'counted' | 'explained' | 'shrunk';
}

/** What the caller supplies: threads, a clock, and listeners. By default a failure is shrunk in this thread, without a time limit. */
export interface Host<Played extends Tally> {
  /** Does the runs of the plan; `inThisThread` is the simplest way. */
  readonly play: () => Promise<Played>;
  readonly shrink?: Subject['shrink'] | undefined;
  readonly nowMs?: () => number;
  readonly isInterrupted?: () => boolean;
  readonly onCounted?: (counted: Counted<Played>) => void | Promise<void>;
  /** @param groups - All that are shrunk, possibly at the same time. */
  readonly onShrinking?: (progress: Progress, group: FailureGroup, groups: readonly FailureGroup[]) => void;
  readonly onShrunk?: () => void;
  readonly onFailure?: (found: Found) => void | Promise<void>;
}

export type Counted<Played extends Tally> = Played & { readonly account: Account };

export interface Found {
  readonly group: FailureGroup;
  /** The first run that failed. */
  readonly drawn: Drawn;
  /** Null if it was not shrunk. */
  readonly shrunk: Shrunk | null;
  /** The shortest story found. */
  readonly story: Scenario;
  /** What has ended the shrinking, or the examination, early. After `late`, the result depends on the machine. */
  readonly stopped: 'interrupted' | 'late' | 'fault' | null;
  /** What the shrinker has thrown, if `stopped` is `fault`. */
  readonly fault?: unknown;
  /** Null if the run does not fail again, as when code of the user keeps variables between runs; or if it was interrupted. */
  readonly examined: Examined | null;
}

export interface Examined extends Inquiry {
  /** The shortest story, as one that needs no program. */
  readonly exhibit: Exhibit;
}

/** The limit for one failure on slow machines, or with long stories. */
const SHRINK_MS_MAX = 60_000;

/** @returns The tally, its account, and one failure of each property in the order of their first runs. */
export async function drive<Played extends Tally>(
  subject: Subject,
  plan: SearchPlan,
  host: Host<Played>,
): Promise<Counted<Played> & { readonly failures: readonly Found[] }> {
  const played = await host.play();
  // Remarks about the limits and the added faults are beside the point for a single run, and after the harm.
  const account = accountOfTally(played).filter(({ name, topic, outcome }) =>
    topic === 'limits'
      ? outcome === 'seen' || !(plan.isChosen || played.harmed)
      : name !== ADDED_SEEN.name || (plan.isChosen !== true && (outcome === 'seen' || !played.harmed)),
  );
  await host.onCounted?.({ ...played, account });
  const shrinkings = groupsToShow(plan, played).map((group, _, all) => {
    const drawn = group.first.drawn ?? subject.draw(seedOfCase(plan.seed, group.first.index));
    const shrink = plan.failures === 'explained' ? () => null : (host.shrink ?? subject.shrink);
    return shorten({ group, drawn }, shrink, host, (progress) => host.onShrinking?.(progress, group, all));
  });
  const failures: Found[] = [];
  for (const shrinking of shrinkings) {
    const shortened = await shrinking;
    host.onShrunk?.();
    const found = await examineInTime(subject, shortened, failures, host);
    failures.push(found);
    await host.onFailure?.(found);
  }
  return { ...played, account, failures };
}

/** @param goesOn - Asked after each run. */
export async function inThisThread(
  subject: Subject,
  { seed, first, runs, endsAtFailure }: SearchPlan,
  goesOn: (soFar: Tally) => boolean | Promise<boolean> = () => true,
): Promise<Tally> {
  let tally = NO_RUNS;
  for await (const chunk of fuzzLoop(subject, { campaign: seed, from: first, count: runs, endsAtFailure })) {
    tally = tallyOf(chunk);
    if (!(await goesOn(tally)) || hasFewest(tally, first + tally.runs, subject.listed)) break;
  }
  return tally;
}

/** A search for a harm or a bug shows only what it has ended at, unless the user has chosen a run without it. */
function groupsToShow(
  { find = null, isChosen, failures }: SearchPlan,
  tally: Tally,
): readonly FailureGroup[] {
  if (failures === 'counted') return [];
  const last = tally.harmed ?? tally.last;
  if (last !== undefined) return [groupOf(last)];
  const rows = counterexamplesToShow(tally).map((found) =>
    groupOf(isClientGuarantee(found.broken.name) ? found : { ...found, harm: found.broken.name }),
  );
  return find === null || isChosen === true ? [...tally.groups, ...rows] : [];
}

type Shortened = Omit<Found, 'story' | 'examined'>;

/** Continues a failure to a harm, and shrinks it. The failure is kept even if that throws. */
async function shorten(
  { group, drawn }: Pick<Found, 'group' | 'drawn'>,
  shrink: Subject['shrink'],
  { nowMs = () => 0, isInterrupted = () => false }: Pick<Host<Tally>, 'nowMs' | 'isInterrupted'>,
  onProgress: (progress: Progress) => void,
): Promise<Shortened> {
  if (isInterrupted()) return { group, drawn, shrunk: null, stopped: 'interrupted' };
  let stopped: Found['stopped'] = null;
  // The time in which it waits for a thread does not count.
  let endMs = Infinity;
  try {
    const shrunk = await shrink(drawn, group.property, {
      attemptsMax: SHRINK_ATTEMPTS_MAX,
      find: group.first.harm ?? 'any',
      isOver: () => (stopped ??= isInterrupted() ? 'interrupted' : nowMs() > endMs ? 'late' : null) !== null,
      onProgress(progress) {
        endMs = Math.min(endMs, nowMs() + SHRINK_MS_MAX);
        onProgress(progress);
      },
    });
    return { group, drawn, shrunk, stopped };
  } catch (fault) {
    return { group, drawn, shrunk: null, stopped: isInterrupted() ? 'interrupted' : 'fault', fault };
  }
}

/** After an interruption there is no time to play a longer run several times. */
const EVENTS_IN_HASTE_MAX = 8_000;

/** @returns The failure as the search knows it without playing it again. */
export const unexamined = ({ group, drawn, shrunk }: Shortened): Found => ({
  group,
  drawn,
  shrunk,
  story: (shrunk ?? drawn).story,
  stopped: 'interrupted',
  examined: null,
});

/** An interruption may end the examination, but never loses the failure. @param earlier - Of the same search. */
async function examineInTime(
  subject: Subject,
  found: Shortened,
  earlier: readonly Found[],
  { isInterrupted = () => false }: Pick<Host<Tally>, 'isInterrupted'>,
): Promise<Found> {
  const events = found.shrunk?.eventsAfter ?? found.group.first.failure.event;
  const isTimeOver = earlier.some(({ stopped, examined }) => stopped === 'interrupted' && examined === null);
  if (isInterrupted() && (isTimeOver || events > EVENTS_IN_HASTE_MAX)) return unexamined(found);
  try {
    return await examine(subject, found);
  } catch (error) {
    if (isInterrupted()) return unexamined(found);
    throw error;
  }
}

/** Plays the short story, or else the whole run, for its harm, its bug and its causes. */
async function examine(subject: Subject, found: Shortened): Promise<Found> {
  const { group, drawn } = found;
  const short =
    found.shrunk && (await subject.exhibit({ ...drawn, story: found.shrunk.story }, group.property));
  const exhibit = short ?? (await subject.exhibit(drawn, group.property));
  const shrunk = short && found.shrunk;
  const { story } = shrunk ?? drawn;
  if (exhibit === null) return { ...found, shrunk, story, examined: null };
  const { failure, parts } = exhibit;
  const resolved = resolveScenario(exhibit.story);
  const inquiry = inquire(resolved, failure, {
    begin: parts && (() => beginRun(resolved, parts)),
    harm: group.first.harm,
    story: exhibit.story,
    judgement: drawn.judgement,
    knownBug: exhibit.knownBug,
    depth: shrunk === null ? 'causes' : 'all',
    isBrief: true,
  });
  return { ...found, shrunk, story, examined: { ...inquiry, exhibit } };
}
