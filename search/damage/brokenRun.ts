/**
 * Finds the failing run that a capsule, a story file or a built-in story describes, and what breaks in it.
 */
import { breachesOf, EXPECTED, type Failure, STOPPED } from '../../scenarios/run/failure.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { STUCK } from '../subject.ts';
import { budgetOfBlame, forBlame, knownBugWithin } from '../../scenarios/run/knownBug.ts';
import type { Capsule } from '../capsule/capsule.ts';
import type { KnownBug } from '../../scenarios/run/runResult.ts';
import { beginReplay, type Replay, replayCapsule } from '../capsule/replay.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { decisionLine } from '../capsule/lines.ts';
import { duration } from '../../scenarios/text/format.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';

interface FoundStory {
  readonly scenario: Scenario;
  readonly fallbackName: string;
  readonly path: string | null;
  readonly capsule?: Capsule;
}

export interface BrokenRun {
  readonly story: Scenario;
  /**
   * A story that fails on its own and can be shrunk; null if it fails only with the recorded places of its
   * faults.
   */
  readonly shrinkable: () => Scenario | null;
  readonly resolved: ResolvedScenario;
  readonly failure: Failure;
  /** Begins the run again, at time 0. */
  readonly begin: () => ZabRun;
  /** The file it was read from; null for a built-in story. */
  readonly path: string | null;
}

/** @param property - By default, that of the capsule, or the first that is violated. @returns Null if it is not violated. */
export function brokenRunOf(found: FoundStory, property?: string): BrokenRun | null {
  const { capsule } = found;
  return capsule !== undefined && (property ?? capsule.failure.property) === capsule.failure.property
    ? brokenRunOfCapsule(capsule, found)
    : ofStory(found, property);
}

/** @returns The bug of its release that makes the run fail, or null. */
export function knownBugOf(
  broken: Pick<BrokenRun, 'shrinkable' | 'failure'> & Partial<Pick<BrokenRun, 'story' | 'resolved'>>,
  budget = budgetOfBlame(),
): KnownBug | null {
  const { failure } = broken;
  const story = failure.own === true ? null : broken.shrinkable();
  if (story === null) return null;
  // The report shares the saved states of the same run.
  const { run } = (story === broken.story ? broken.resolved : undefined) ?? resolveScenario(story);
  return knownBugWithin(budget, forBlame(run, failure), failure.property);
}

/** @returns The same for a capsule that has been replayed; null if it no longer fails. */
export function knownBugOfReplay(capsule: Capsule, replay: Replay): KnownBug | null {
  const { breaks: isViolated, isExact, failure } = replay;
  if (!isViolated || failure === null || failure.property === STUCK) return null;
  return knownBugOf({
    failure,
    shrinkable: () => (isExact ? capsule.story : breakingStory(capsule, failure)),
  });
}

/** If the code has changed since, a capsule may fail only with its recorded decisions. */
export function brokenRunOfCapsule(
  capsule: Capsule,
  { fallbackName, path }: Pick<FoundStory, 'fallbackName' | 'path'>,
  { failure, isExact }: Replay = replayCapsule(capsule),
): BrokenRun | null {
  const { story } = capsule;
  if (failure === null) return null;
  const resolved = resolveScenario(story, fallbackName);
  const begin = isExact ? () => beginRun(resolved) : () => beginReplay(capsule);
  return {
    story,
    shrinkable: () => (isExact ? story : breakingStory(capsule, failure)),
    resolved,
    failure,
    begin,
    path,
  };
}

/**
 * Tries the story on its own, then with the recorded decisions; with extra time, as events may come later
 * now.
 */
function breakingStory(capsule: Capsule, { property, atUs }: Failure): Scenario | null {
  const { story } = capsule;
  const untilUs = Math.max(resolveScenario(story).run.untilUs, atUs);
  const decided = capsule.decisions.map((decision) => decisionLine(decision, capsule).replace(/ @\S+$/u, ''));
  const lines = new Map([...(story.decisions ?? []), ...decided].map((line) => [subjectOf(line), line]));
  const candidates = [story, { ...story, until: duration(untilUs), decisions: [...lines.values()] }];
  return candidates.find((candidate) => breaks(candidate, property)) ?? null;
}

/** `1→3 PROPOSAL #2` of `1→3 PROPOSAL #2: 40ms`. */
const subjectOf = (line: string): string => line.slice(0, line.lastIndexOf(':')).replace('->', '→');

const breaks = (story: Scenario, property: string): boolean =>
  playStory(resolveScenario(story), { property }).failure?.property === property;

function ofStory({ scenario: story, fallbackName, path }: FoundStory, property?: string): BrokenRun | null {
  const resolved = resolveScenario(story, fallbackName);
  // The property that the story names comes first; others that break before it do not matter.
  const failure =
    property === undefined
      ? (firstOf(resolved, breachesOf(resolved.run)) ?? firstIn(resolved))
      : firstOf(resolved, [property]);
  if (failure === null) return null;
  return { story, shrinkable: () => story, resolved, failure, begin: () => beginRun(resolved), path };
}

/** An expectation that is not met has no cause to explain, unless it is a wait. */
function firstIn(resolved: ResolvedScenario): Failure | null {
  const { failure } = judgeStory(resolved);
  return failure?.property === EXPECTED ? firstOf(resolved, [STOPPED]) : failure;
}

function firstOf(resolved: ResolvedScenario, properties: readonly string[]): Failure | null {
  for (const property of properties) {
    const { failure } = playStory(resolved, { property });
    if (failure !== null) return failure;
  }
  return null;
}
